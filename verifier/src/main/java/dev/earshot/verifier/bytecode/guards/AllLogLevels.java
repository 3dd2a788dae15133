package dev.earshot.verifier.bytecode.guards;

import dev.earshot.verifier.bytecode.library.PrintMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Changes a class file so that it runs as if every log level were enabled, and writes nothing. No logger of the JVM changes.
 *
 * <p>Each call of a logger, and each method reference to one, goes to a new static method instead. A level test gives true.
 * A log call runs all the code that a logger may run, and swallows no exception:
 *
 * <pre>{@code
 * private static void earshot$log0(Logger logger, String format, Object argument) {
 *     logger.getClass();
 *     Arrays.deepToString(new Object[] {argument});
 * }
 * }</pre>
 */
@NullMarked
final class AllLogLevels {
    private static final Type SUPPLIER = Type.getType(Supplier.class);
    private static final String OBJECT = "java/lang/Object";

    private final ClassNode file = new ClassNode();
    private final List<MethodNode> substitutes = new ArrayList<>();

    private AllLogLevels(byte[] bytes) {
        new ClassReader(bytes).accept(file, 0);
    }

    /** The changed file; the same one if it calls no logger. */
    static byte[] enabledIn(byte[] bytes) {
        AllLogLevels levels = new AllLogLevels(bytes);
        levels.file.methods.forEach(method -> method.instructions.forEach(levels::redirect));
        if (levels.substitutes.isEmpty()) {
            return bytes;
        }
        levels.file.methods.addAll(levels.substitutes);
        ClassWriter writer = new ClassWriter(0);
        levels.file.accept(writer);
        return writer.toByteArray();
    }

    private void redirect(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call
                && call.getOpcode() != Opcodes.INVOKESPECIAL
                && dependsOnLevel(call.owner, call.name, call.desc)) {
            Handle substitute = substitute(call.owner, call.name, call.desc);
            call.setOpcode(Opcodes.INVOKESTATIC);
            call.owner = substitute.getOwner();
            call.name = substitute.getName();
            call.desc = substitute.getDesc();
            call.itf = substitute.isInterface();
        } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
            for (int i = 0; i < lambda.bsmArgs.length; i++) {
                if (lambda.bsmArgs[i] instanceof Handle it
                        && dependsOnLevel(it.getOwner(), it.getName(), it.getDesc())) {
                    lambda.bsmArgs[i] = substitute(it.getOwner(), it.getName(), it.getDesc());
                }
            }
        }
    }

    /** A call such as {@code atDebug()} stays: its result only receives the log call that follows. */
    private static boolean dependsOnLevel(String owner, String name, String descriptor) {
        if (owner.equals("java/io/PrintStream") || !descriptor.startsWith("(")) {
            return false;
        }
        PrintMethod kind = PrintMethod.of(owner, name, descriptor);
        return kind == PrintMethod.LEVEL_TEST || (kind == PrintMethod.WRITE && descriptor.endsWith(")V"));
    }

    /** Adds the method that takes the logger and the arguments of this one. */
    private Handle substitute(String owner, String name, String descriptor) {
        Type[] parameters = Stream.concat(
                        Stream.of(Type.getObjectType(owner)), Stream.of(Type.getArgumentTypes(descriptor)))
                .toArray(Type[]::new);
        MethodNode method = new MethodNode(
                Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC,
                "earshot$log" + substitutes.size(),
                Type.getMethodDescriptor(Type.getReturnType(descriptor), parameters),
                null,
                null);
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitMethodInsn(Opcodes.INVOKEVIRTUAL, OBJECT, "getClass", "()Ljava/lang/Class;", false);
        method.visitInsn(Opcodes.POP);
        // no log call takes a primitive value
        for (int i = 1; i < parameters.length; i++) {
            convertToText(method, i, parameters[i].equals(SUPPLIER));
        }
        if (PrintMethod.of(owner, name, descriptor) == PrintMethod.LEVEL_TEST) {
            method.visitInsn(Opcodes.ICONST_1);
            method.visitInsn(Opcodes.IRETURN);
        } else {
            method.visitInsn(Opcodes.RETURN);
        }
        method.visitMaxs(4, parameters.length);
        substitutes.add(method);
        boolean isInterface = (file.access & Opcodes.ACC_INTERFACE) != 0;
        return new Handle(Opcodes.H_INVOKESTATIC, file.name, method.name, method.desc, isInterface);
    }

    private static void convertToText(MethodNode method, int parameter, boolean isSupplier) {
        method.visitInsn(Opcodes.ICONST_1);
        method.visitTypeInsn(Opcodes.ANEWARRAY, OBJECT);
        method.visitInsn(Opcodes.DUP);
        method.visitInsn(Opcodes.ICONST_0);
        method.visitVarInsn(Opcodes.ALOAD, parameter);
        if (isSupplier) {
            method.visitMethodInsn(
                    Opcodes.INVOKEINTERFACE, SUPPLIER.getInternalName(), "get", "()Ljava/lang/Object;", true);
        }
        method.visitInsn(Opcodes.AASTORE);
        method.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                "java/util/Arrays",
                "deepToString",
                "([Ljava/lang/Object;)Ljava/lang/String;",
                false);
        method.visitInsn(Opcodes.POP);
    }
}
