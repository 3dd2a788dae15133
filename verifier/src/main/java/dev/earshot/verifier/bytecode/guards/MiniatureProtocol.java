package dev.earshot.verifier.bytecode.guards;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.loading.SpecificationLookup;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.classes.ClassCopies;
import dev.earshot.verifier.bytecode.classes.ClassFiles.Code;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/**
 * A copy of an algorithm with small integers in place of its large ones. Code behind {@code log.size() > 1000} runs in
 * no small case, but the same code behind {@code log.size() > 2} does.
 */
@NullMarked
public final class MiniatureProtocol {
    private static final long LARGEST_KEPT = 5;
    private static final long SMALL = 2;

    /** These stand for "none", and cases have them anyway. */
    private static final Set<Long> ENDS =
            Set.of((long) Integer.MIN_VALUE, (long) Integer.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);

    private final Protocol<?> original;

    /** By absolute value. */
    private final Map<Long, Long> replaced = new TreeMap<>();

    private MiniatureProtocol(Protocol<?> original, Set<Long> large, int gap) {
        this.original = original;
        large.forEach(each -> replaced.put(each, SMALL + (long) gap * replaced.size()));
    }

    /**
     * None if the code has no large integer. In the first, all are equally small. If there are several, a second keeps
     * their order, for code that runs only between two of them.
     */
    public static List<MiniatureProtocol> of(Protocol<?> protocol) {
        Set<Long> large = methods(protocol).stream()
                .flatMap(code -> Stream.of(code.method().instructions.toArray()))
                .flatMap(instruction -> large(instruction).stream())
                .map(number -> Math.abs(number.longValue()))
                .collect(Collectors.toCollection(TreeSet::new));
        return Stream.of(0, 2)
                .limit(large.size())
                .map(gap -> new MiniatureProtocol(protocol, large, gap))
                .toList();
    }

    /**
     * The code of steps, claims and constructors. Static initialisers stay as they are, since they may do anything. So does
     * the code of a construction or a specification with a loop: any of its constants may be a bound, and it runs before the reader could
     * refuse an endless loop.
     */
    private static Set<Code> methods(Protocol<?> protocol) {
        CalledMethods called = new CalledMethods(protocol.type());
        List<Class<?>> process = List.of(protocol.type());
        Set<Code> methods = new LinkedHashSet<>(called.from(process, Set.of("init", "output")));
        protocol.rounds()
                .forEach(round -> methods.addAll(called.from(List.of(round), Set.of("send", "update", "enough"))));
        Set<Code> stating = called.from(SpecificationLookup.all(protocol.type()), Set.of("specify"));
        stating.stream().filter(code -> code.method().desc.endsWith(")Z")).forEach(methods::add);
        Set<Code> constructing = called.from(process, Set.of("<init>", "rounds"));
        if (constructing.stream().anyMatch(MiniatureProtocol::hasLoop)) {
            methods.removeAll(constructing);
        } else {
            methods.addAll(constructing);
        }
        if (stating.stream().anyMatch(code -> code.method().desc.endsWith(")V") && hasLoop(code))) {
            methods.removeIf(
                    code -> stating.contains(code) && !code.method().name.startsWith("lambda$"));
        }
        List<Class<?>> owners =
                methods.stream().<Class<?>>map(Code::owner).distinct().toList();
        methods.removeAll(called.from(owners, Set.of("<clinit>")));
        return methods;
    }

    private static boolean hasLoop(Code method) {
        InsnList code = method.method().instructions;
        return Stream.of(code.toArray())
                .anyMatch(it -> it instanceof JumpInsnNode jump && code.indexOf(jump.label) < code.indexOf(jump));
    }

    private static Optional<Number> large(AbstractInsnNode instruction) {
        Optional<Number> pushed = Optional.empty();
        if (instruction instanceof IntInsnNode push && push.getOpcode() != Opcodes.NEWARRAY) {
            pushed = Optional.of(push.operand);
        } else if (instruction instanceof LdcInsnNode load
                && (load.cst instanceof Integer || load.cst instanceof Long)) {
            pushed = Optional.of((Number) load.cst);
        }
        return pushed.filter(it -> !ENDS.contains(it.longValue()) && Math.abs(it.longValue()) > LARGEST_KEPT);
    }

    /** The copy; empty if it is no protocol, or cannot be made from its class and parameters alone. */
    public Optional<Protocol<?>> load() {
        Set<Code> methods = methods(original);
        for (Code code : methods) {
            for (AbstractInsnNode instruction : code.method().instructions.toArray()) {
                large(instruction).ifPresent(it -> code.method().instructions.set(instruction, small(it)));
            }
        }
        Map<String, byte[]> files = new HashMap<>();
        methods.stream().map(Code::file).distinct().forEach(file -> {
            ClassWriter writer = new ClassWriter(0);
            file.accept(writer);
            files.put(ClassCopies.fileOf(file.name), writer.toByteArray());
        });
        try {
            Class<?> type = original.type();
            return Optional.of(
                    Protocol.of(new ClassCopies(type, files).loadClass(type.getName()), original.parameters()));
        } catch (ClassNotFoundException | ProtocolException | LinkageError e) {
            return Optional.empty();
        }
    }

    private LdcInsnNode small(Number large) {
        long value = Long.signum(large.longValue()) * replaced.getOrDefault(Math.abs(large.longValue()), SMALL);
        return large instanceof Long ? new LdcInsnNode(value) : new LdcInsnNode((int) value);
    }

    /** As in {@code a copy of the code with 2 for 400, 4 for 1000}. */
    @Override
    public String toString() {
        return replaced.entrySet().stream()
                .map(it -> it.getValue() + " for " + it.getKey())
                .collect(Collectors.joining(", ", "a copy of the code with ", ""));
    }
}
