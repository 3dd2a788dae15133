package dev.earshot.verifier.bytecode.tracing;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Inserts a call before each instruction that reads or writes a state field, in whatever class and on whatever process.
 * The call tells the listener of that process, which is in a new field of the topmost class that is copied.
 */
final class FieldProbes {
    /** The name of the field that holds the listener, and of the method that tells it. */
    static final String LISTENER = "earshot$listener";

    private static final String CONSUMER = Type.getInternalName(IntConsumer.class);
    private static final String OF_LISTENER = Type.getDescriptor(IntConsumer.class);
    private static final String OF_PROBE = "(Ljava/lang/Object;I)V";

    private final ClassLoader originals;
    private final List<Field> traced;
    private final Set<String> names;
    private final Class<?> top;

    /**
     * @param traced the state fields, by the index that the listener is told
     * @param top the class that gets the listener
     */
    FieldProbes(ClassLoader originals, List<Field> traced, Class<?> top) {
        this.originals = originals;
        this.traced = List.copyOf(traced);
        this.names = traced.stream().map(Field::getName).collect(Collectors.toSet());
        this.top = top;
    }

    /** The class file with its probes. */
    byte[] added(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        return new ProbedMethod(
                                super.visitMethod(access, name, descriptor, signature, exceptions),
                                name.equals("<init>"));
                    }
                },
                0);
        if (reader.getClassName().equals(Type.getInternalName(top))) {
            addListener(writer, reader.getClassName());
        }
        return writer.toByteArray();
    }

    /** Adds the field, and {@code static void probe(Object process, int access)}, which tells a listener if there is one. */
    private static void addListener(ClassWriter writer, String owner) {
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC;
        writer.visitField(access, LISTENER, OF_LISTENER, null, null).visitEnd();
        MethodVisitor probe = writer.visitMethod(access | Opcodes.ACC_STATIC, LISTENER, OF_PROBE, null, null);
        Label unwatched = new Label();
        probe.visitCode();
        probe.visitVarInsn(Opcodes.ALOAD, 0);
        probe.visitTypeInsn(Opcodes.CHECKCAST, owner);
        probe.visitFieldInsn(Opcodes.GETFIELD, owner, LISTENER, OF_LISTENER);
        probe.visitInsn(Opcodes.DUP);
        probe.visitJumpInsn(Opcodes.IFNULL, unwatched);
        probe.visitVarInsn(Opcodes.ILOAD, 1);
        probe.visitMethodInsn(Opcodes.INVOKEINTERFACE, CONSUMER, "accept", "(I)V", true);
        probe.visitInsn(Opcodes.RETURN);
        probe.visitLabel(unwatched);
        probe.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {CONSUMER});
        probe.visitInsn(Opcodes.RETURN);
        probe.visitMaxs(0, 0);
        probe.visitEnd();
    }

    /** The index of the traced field that an instruction names, or -1. A subclass may inherit the field, or hide it. */
    private int indexOf(String owner, String name) {
        if (!names.contains(name)) {
            return -1;
        }
        try {
            for (Class<?> c = Class.forName(owner.replace('/', '.'), false, originals);
                    c != null;
                    c = c.getSuperclass()) {
                for (Field field : c.getDeclaredFields()) {
                    if (field.getName().equals(name)) {
                        return top.isAssignableFrom(c) ? traced.indexOf(field) : -1;
                    }
                }
            }
            return -1;
        } catch (ClassNotFoundException e) {
            throw new LinkageError("a class whose field is accessed cannot be loaded: " + owner, e);
        }
    }

    private final class ProbedMethod extends MethodVisitor {
        private final boolean isConstructor;

        ProbedMethod(MethodVisitor next, boolean isConstructor) {
            super(Opcodes.ASM9, next);
            this.isConstructor = isConstructor;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            // a constructor may write to an object that cannot be passed on yet; to miss a write only keeps a field
            boolean isProbed = opcode == Opcodes.GETFIELD || (opcode == Opcodes.PUTFIELD && !isConstructor);
            int index = isProbed ? indexOf(owner, name) : -1;
            if (index >= 0) {
                copyOwnerToTop(
                        opcode == Opcodes.GETFIELD
                                ? 0
                                : Type.getType(descriptor).getSize());
                super.visitIntInsn(Opcodes.SIPUSH, opcode == Opcodes.GETFIELD ? index : ~index);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, LISTENER, OF_PROBE, false);
            }
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }

        /** @param above how many words lie above the owner on the stack */
        private void copyOwnerToTop(int above) {
            int[] instructions = switch (above) {
                case 0 -> new int[] {Opcodes.DUP};
                case 1 -> new int[] {Opcodes.DUP2, Opcodes.POP};
                default -> new int[] {Opcodes.DUP2_X1, Opcodes.POP2, Opcodes.DUP_X2};
            };
            for (int instruction : instructions) {
                super.visitInsn(instruction);
            }
        }
    }
}
