package dev.earshot.verifier.bytecode.guards;

import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.engine.loading.SpecificationLookup;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.classes.ClassFiles.Code;
import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Instruction;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Outcome;
import dev.earshot.verifier.bytecode.flow.Flow;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The class files of an algorithm, parsed for one copy. The instructions of a trace are looked up before the first
 * change, so they are found after any.
 */
@NullMarked
final class EditableCode {
    private final Map<Instruction, Code> owners = new LinkedHashMap<>();
    private final Map<Instruction, AbstractInsnNode> instructions = new HashMap<>();

    /** Of each jump, the targets that it had at first. */
    private final Map<Instruction, List<LabelNode>> targets = new HashMap<>();

    private final Set<Code> changeable = new LinkedHashSet<>();

    EditableCode(Protocol<?> protocol, ReadingTrace trace) {
        CalledMethods called = new CalledMethods(protocol.type());
        Stream.concat(
                        trace.outcomes().stream().map(Outcome::at),
                        trace.numbers().stream().map(ReadingTrace.LargeNumber::at))
                .distinct()
                .forEach(at -> lookUp(at, called.declared(at.owner(), at.method())));
        findChangeable(protocol, called);
    }

    private void lookUp(Instruction at, Code code) {
        AbstractInsnNode instruction = Stream.of(code.method().instructions.toArray())
                .filter(each -> each.getOpcode() >= 0)
                .skip(at.index())
                .findFirst()
                .orElseThrow();
        owners.put(at, code);
        instructions.put(at, instruction);
        targets.put(at, Objects.requireNonNullElse(Flow.jumps(instruction), List.of()));
    }

    /**
     * The code of steps, claims and constructors. Static initialisers stay as they are, since they may do anything. So does
     * the code of a construction or a specification with a loop: any of its constants may be a bound, and it runs before the reader could
     * refuse an endless loop.
     */
    private void findChangeable(Protocol<?> protocol, CalledMethods called) {
        List<Class<?>> process = List.of(protocol.type());
        changeable.addAll(called.from(process, Set.of("init", "output")));
        protocol.rounds()
                .forEach(round -> changeable.addAll(called.from(List.of(round), Set.of("send", "update", "enough"))));
        changeable.addAll(owners.values());
        Set<Code> stating = called.from(SpecificationLookup.all(protocol.type()), Set.of("specify"));
        stating.stream().filter(code -> code.method().desc.endsWith(")Z")).forEach(changeable::add);
        Set<Code> constructing = called.from(process, Set.of("<init>", "rounds"));
        if (constructing.stream().anyMatch(EditableCode::hasLoop)) {
            changeable.removeAll(constructing);
        } else {
            changeable.addAll(constructing);
        }
        if (stating.stream().anyMatch(code -> code.method().desc.endsWith(")V") && hasLoop(code))) {
            changeable.removeIf(
                    code -> stating.contains(code) && !code.method().name.startsWith("lambda$"));
        }
        List<Class<?>> types =
                changeable.stream().<Class<?>>map(Code::owner).distinct().toList();
        changeable.removeAll(called.from(types, Set.of("<clinit>")));
    }

    private static boolean hasLoop(Code code) {
        return !jumpsBack(code.method()).isEmpty();
    }

    static List<AbstractInsnNode> jumpsBack(MethodNode method) {
        InsnList code = method.instructions;
        return Stream.of(code.toArray())
                .filter(it -> it instanceof JumpInsnNode jump && code.indexOf(jump.label) < code.indexOf(jump))
                .toList();
    }

    /** The methods whose numbers and tests a copy may change. */
    Set<Code> changeable() {
        return changeable;
    }

    boolean isChangeable(Instruction at) {
        return changeable.contains(methodOf(at));
    }

    Code methodOf(Instruction at) {
        return Objects.requireNonNull(owners.get(at));
    }

    AbstractInsnNode instruction(Instruction at) {
        return Objects.requireNonNull(instructions.get(at));
    }

    void replace(Instruction at, AbstractInsnNode instruction) {
        methodOf(at).method().instructions.set(instruction(at), instruction);
        instructions.put(at, instruction);
    }

    /** The label that a switch had for this way at first. */
    LabelNode labelOf(Instruction jump, int way) {
        return Objects.requireNonNull(targets.get(jump)).get(way);
    }

    /** The way by which a switch went to this label at first. */
    int wayOf(Instruction jump, LabelNode label) {
        return Objects.requireNonNull(targets.get(jump)).indexOf(label);
    }

    /** Where the code goes on after the outcome. */
    AbstractInsnNode targetOf(Outcome outcome) {
        if (outcome.way() == Outcome.ENTRY) {
            return methodOf(outcome.at()).method().instructions.getFirst();
        }
        AbstractInsnNode jump = instruction(outcome.at());
        return jump instanceof JumpInsnNode && outcome.way() == 1
                ? jump.getNext()
                : labelOf(outcome.at(), outcome.way());
    }

    private List<ClassNode> files() {
        return Stream.concat(changeable.stream(), owners.values().stream())
                .map(Code::file)
                .distinct()
                .toList();
    }

    /** The files as they are now, by {@link ClassCopies#fileOf}. */
    Map<String, byte[]> written() {
        Map<String, byte[]> written = new HashMap<>();
        for (ClassNode file : files()) {
            ClassWriter writer = new ClassWriter(0);
            file.accept(writer);
            written.put(ClassCopies.fileOf(file.name), writer.toByteArray());
        }
        return written;
    }
}
