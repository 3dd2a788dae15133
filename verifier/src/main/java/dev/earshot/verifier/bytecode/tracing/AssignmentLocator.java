package dev.earshot.verifier.bytecode.tracing;

import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.copies.ObjectCopies;
import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StateFields;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the line that gave a field its value. The run is executed on a copy of the classes, which looks at the field
 * after each store and each call. So {@code decide(x)} and {@code list.add(x)} are found like {@code x = 1}.
 */
public final class AssignmentLocator {
    private static final String CALLS = Type.getInternalName(WriteProbeCalls.class);
    private static final String OF_PROBE = "(Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;I)V";

    private AssignmentLocator() {}

    /**
     * The last line that changes a field of a process in the last round of the schedule; of an array, a collection or an object, each
     * such line. A line of another method is followed by the line of {@code update} that called it. Empty if the classes
     * cannot be copied, have no line numbers, or if the copy computes another value.
     *
     * @param field its index among the state fields
     */
    public static <P extends RoundProcess<?, ?>> List<StackTraceElement> find(
            Protocol<P> original, Schedule schedule, Pid process, int field) {
        try {
            P expected = schedule.execute(original).now().at(process);
            FieldWatch watch = watched(original, schedule, process, field);
            String value = StateFields.show(original.fields().values(expected)[field]);
            return value.equals(StateFields.show(watch.value)) ? List.copyOf(watch.lines) : List.of();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return List.of();
        }
    }

    @SuppressWarnings("unchecked") // the copies are of another class with the same name
    private static <P extends RoundProcess<?, ?>> FieldWatch watched(
            Protocol<P> original, Schedule schedule, Pid process, int field) throws ReflectiveOperationException {
        ClassCopies loader = new ClassCopies(original.type(), Map.of(), (file, bytes) -> probed(bytes));
        ObjectCopies copies = new ObjectCopies(original.type().getClassLoader(), loader);
        Protocol<P> copy = Protocol.of(original.makerOfCopies(it -> (P) copies.copy(it)), spec -> {});
        Schedule copied = (Schedule) copies.copy(schedule);
        int last = copied.rounds().size() - 1;
        Lockstep<P> run = copied.start(copy);
        copied.rounds().subList(0, last).forEach(run::step);
        P watched = run.now().at(process);
        FieldWatch watch = new FieldWatch(() -> copy.fields().values(watched)[field]);
        loader.loadClass(WriteProbeCalls.class.getName())
                .getMethod("listen", Consumer.class)
                .invoke(null, watch);
        run.step(copied.rounds().get(last));
        return watch;
    }

    /** Remembers the lines that have made a value. */
    private static final class FieldWatch implements Consumer<StackTraceElement> {
        private final Supplier<@Nullable Object> field;
        private @Nullable Object value;
        private final Set<StackTraceElement> lines = new LinkedHashSet<>();

        /** To copy or compare a value runs the author's code, which has probes too. */
        private boolean isLooking;

        FieldWatch(Supplier<@Nullable Object> field) {
            this.field = field;
            this.value = field.get();
        }

        @Override
        public void accept(StackTraceElement executed) {
            if (isLooking) {
                return;
            }
            isLooking = true;
            Object now = field.get();
            if (Content.differ(value, now)) {
                if (!hasParts(now)) {
                    lines.clear();
                }
                value = now;
                lines.add(executed);
                if (!executed.getMethodName().matches("update|lambda\\$update\\$.*")) {
                    lineOfUpdate().ifPresent(lines::add);
                }
            }
            isLooking = false;
        }

        /** Whether a later line can change the value without undoing what an earlier one did. */
        private static boolean hasParts(@Nullable Object value) {
            return !(value == null
                    || value instanceof Number
                    || value instanceof Boolean
                    || value instanceof Character
                    || value instanceof String
                    || value instanceof Enum<?>
                    || value instanceof Pid);
        }

        private static Optional<StackTraceElement> lineOfUpdate() {
            return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                    .walk(frames -> frames.filter(frame -> frame.getMethodName().equals("update")
                                    && Round.class.isAssignableFrom(frame.getDeclaringClass()))
                            .map(StackWalker.StackFrame::toStackTraceElement)
                            .findFirst());
        }
    }

    private static byte[] probed(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        if (type.name.equals(CALLS) || type.sourceFile == null) {
            return classFile;
        }
        type.methods.stream().filter(AssignmentLocator::isWrittenByAuthor).forEach(method -> addProbes(type, method));
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    /** An accessor or a bridge has the line of its class. Constructors change no state of a process. */
    private static boolean isWrittenByAuthor(MethodNode method) {
        boolean isGenerated = (method.access & Opcodes.ACC_SYNTHETIC) != 0 && !method.name.startsWith("lambda$");
        return !isGenerated && !method.name.startsWith("<");
    }

    private static void addProbes(ClassNode type, MethodNode method) {
        AbstractInsnNode[] instructions = method.instructions.toArray();
        int[] lines = StatementLines.of(method.instructions);
        for (int i = 0; i < instructions.length; i++) {
            AbstractInsnNode instruction = instructions[i];
            int line = lines[i];
            if (line > 0 && mayWrite(instruction)) {
                InsnList probe = new InsnList();
                probe.add(new LdcInsnNode(Type.getObjectType(type.name).getClassName()));
                probe.add(new LdcInsnNode(method.name));
                probe.add(new LdcInsnNode(type.sourceFile));
                probe.add(new LdcInsnNode(line));
                probe.add(new MethodInsnNode(Opcodes.INVOKESTATIC, CALLS, "after", OF_PROBE));
                method.instructions.insert(instruction, probe);
            }
        }
    }

    private static boolean mayWrite(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        return opcode == Opcodes.PUTFIELD
                || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)
                || instruction instanceof MethodInsnNode;
    }
}
