package dev.earshot.verifier.bytecode.guards;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.lockstep.PrintedLines;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Instruction;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;

/**
 * A copy of an algorithm in which small cases reach what only large ones reach in the original. Code behind {@code
 * log.size() > 1000} runs in no small case, but the same code behind {@code log.size() > 2} does, and so does the code
 * behind {@code log.size() <= 1000}. A copy has small numbers in place of large ones, or forces branches, or is unchanged.
 * Every copy runs with {@linkplain AllLogLevels all log levels} on.
 */
@NullMarked
public final class MiniatureProtocol {
    /**
     * A copy that runs.
     *
     * @param probes count the branches that it takes
     */
    public record Loaded(Protocol<?> protocol, BranchProbes probes) {}

    /** The jump goes to the wanted outcome where it went the usual way, and the other way round. */
    private record Forced(Outcome wanted, int usual) {}

    private final Protocol<?> original;
    private final ReadingTrace trace;
    private final Optional<NumberScaling> scaling;
    private final List<Forced> forced;

    private MiniatureProtocol(
            Protocol<?> original, ReadingTrace trace, Optional<NumberScaling> scaling, List<Forced> forced) {
        this.original = original;
        this.trace = trace;
        this.scaling = scaling;
        this.forced = forced;
    }

    /** The copies with small numbers: none if the code has no large one, else one or two. */
    public static List<MiniatureProtocol> scaled(Protocol<?> protocol, ReadingTrace trace) {
        return NumberScaling.of(new EditableCode(protocol, trace), trace).stream()
                .map(scaling -> new MiniatureProtocol(protocol, trace, Optional.of(scaling), List.of()))
                .toList();
    }

    /** The copy that differs only by its probes. */
    public static MiniatureProtocol unchanged(Protocol<?> protocol, ReadingTrace trace) {
        return new MiniatureProtocol(protocol, trace, Optional.empty(), List.of());
    }

    /** A copy of this one that takes the outcome in place of another way of its jump; empty if that code must stay. */
    public Optional<MiniatureProtocol> forcing(Outcome wanted, int usual) {
        List<Forced> more = Stream.concat(forced.stream(), Stream.of(new Forced(wanted, usual)))
                .toList();
        return Optional.of(new MiniatureProtocol(original, trace, scaling, more))
                .filter(any -> new EditableCode(original, trace).isChangeable(wanted.at()));
    }

    /** Whether the code logs, so that its copies run with all log levels on. */
    public boolean enablesLogLevels() {
        return PrintedLines.mayLog(original.type());
    }

    /** The copy; empty if it is no protocol, or its constructor needs arguments that are not known. */
    public Optional<Loaded> load() {
        EditableCode code = new EditableCode(original, trace);
        scaling.ifPresent(it -> it.applyTo(code));
        forced.forEach(it -> force(code, it));
        BranchProbes probes = new BranchProbes();
        try {
            Class<?> type = loader(code, probes).loadClass(original.type().getName());
            return Optional.of(new Loaded(protocolOf(type), probes));
        } catch (ReflectiveOperationException
                | ProtocolException
                | LinkageError
                | MethodTooLargeException
                | ClassTooLargeException e) {
            return Optional.empty();
        } catch (Error e) {
            if (probes.isOutOfFuel() || e instanceof StackOverflowError) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Protocol<?> protocolOf(Class<?> copy) throws NoSuchMethodException {
        Optional<ConstructorCall> call = ConstructorCall.guessed(original);
        try {
            if (call.isPresent()) {
                return call.get().protocolOf(copy);
            }
        } catch (ProtocolException wrongGuess) {
            // the class may also have a constructor without arguments
        }
        return Protocol.of(copy, original.parameters());
    }

    private static void force(EditableCode code, Forced forced) {
        Instruction at = forced.wanted().at();
        AbstractInsnNode instruction = code.instruction(at);
        if (instruction instanceof JumpInsnNode jump) {
            // a test and its opposite have neighbouring opcodes
            int first = jump.getOpcode() >= Opcodes.IFNULL ? Opcodes.IFNULL : Opcodes.IFEQ;
            jump.setOpcode(first + ((jump.getOpcode() - first) ^ 1));
        } else {
            SwitchCases swapped = SwitchCases.of(instruction)
                    .swapping(code.labelOf(at, forced.wanted().way()), code.labelOf(at, forced.usual()));
            code.replace(at, swapped.instruction());
        }
    }

    private ClassLoader loader(EditableCode code, BranchProbes probes) throws ReflectiveOperationException {
        Map<String, byte[]> read = code.written();
        probes.addTo(code, trace.outcomes());
        Map<String, byte[]> probed = code.written();
        ClassWriter calls = new ClassWriter(0);
        ClassFiles.withFrames(ProbeCalls.class).accept(calls);
        read.put(ClassCopies.fileOf(ProbeCalls.class.getName()), calls.toByteArray());

        UnaryOperator<byte[]> levels = enablesLogLevels() ? AllLogLevels::enabledIn : UnaryOperator.identity();
        ClassLoader loader = new ClassCopies(
                original.type(),
                read,
                (file, bytes) -> BranchProbes.withLoopProbes(levels.apply(probed.getOrDefault(file, bytes))));
        ObjIntConsumer<Integer> listener = probes::pass;
        loader.loadClass(ProbeCalls.class.getName())
                .getMethod("listen", ObjIntConsumer.class)
                .invoke(null, listener);
        return loader;
    }

    /** As in {@code a copy of the code with 2 for 400, 4 for 1000}. */
    @Override
    public String toString() {
        String places = forced.stream()
                .map(it -> it.wanted().where().toString())
                .distinct()
                .collect(Collectors.joining(", "));
        return "a copy of the code" + scaling.map(it -> " with " + it).orElse("")
                + (forced.isEmpty() ? "" : " that forces a branch at " + places)
                + (enablesLogLevels() ? " (all log levels on)" : "");
    }
}
