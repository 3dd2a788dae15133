package dev.earshot.verifier.bytecode.resolution;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Random classes, each the superclass of the next, and random interfaces, in two packages. Each may have a method {@code
 * int m()}, of any access, and a constant {@code f}, which give the number of the type. Each can call {@code m} as its
 * own and as that of each of its superclasses, and read {@code f}.
 *
 * <p>As compilers make them: methods of classes that implement interfaces with such methods are public. Hierarchies of
 * classes alone have methods of all accesses.
 */
final class Hierarchy extends ClassLoader {
    private static final int INTERFACES = 3;
    private static final int CLASSES = 4;
    private static final int[] OF_CLASS = {Opcodes.ACC_PUBLIC, Opcodes.ACC_PROTECTED, 0, Opcodes.ACC_PRIVATE};
    private static final int[] OF_INTERFACE = {
        Opcodes.ACC_PUBLIC | Opcodes.ACC_ABSTRACT,
        Opcodes.ACC_PUBLIC,
        Opcodes.ACC_PRIVATE,
        Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC
    };

    private final SplittableRandom random;
    private final boolean interfacesToo;
    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private final List<String> interfaces = new ArrayList<>();
    private final List<String> classes = new ArrayList<>();

    Hierarchy(long seed) {
        super(Hierarchy.class.getClassLoader());
        random = new SplittableRandom(seed);
        interfacesToo = random.nextBoolean();
        for (int i = 0; i < INTERFACES && interfacesToo; i++) {
            add("I" + i, "java/lang/Object", true);
        }
        String superclass = "java/lang/Object";
        for (int i = 0; i < CLASSES; i++) {
            superclass = add("C" + i, superclass, false);
        }
    }

    /** The types, interfaces first, then each class after its superclass. */
    List<Class<?>> types() throws ClassNotFoundException {
        List<Class<?>> types = new ArrayList<>();
        for (String name : files.keySet()) {
            types.add(loadClass(name.replace('/', '.')));
        }
        return types;
    }

    @Override
    protected Class<?> findClass(String name) {
        byte[] bytes = files.get(name.replace('.', '/'));
        return defineClass(name, bytes, 0, bytes.length);
    }

    private String add(String simple, String superclass, boolean isInterface) {
        String name = (random.nextBoolean() ? "p/" : "q/") + simple;
        ClassWriter writer = new ClassWriter(0);
        int kind = isInterface ? Opcodes.ACC_INTERFACE | Opcodes.ACC_ABSTRACT : Opcodes.ACC_SUPER;
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC | kind, name, null, superclass, parents());
        int number = files.size();
        int[] accesses = isInterface ? OF_INTERFACE : OF_CLASS;
        if (random.nextInt(4) > 0) {
            boolean anyAccess = isInterface || !interfacesToo;
            method(writer, anyAccess ? accesses[random.nextInt(accesses.length)] : Opcodes.ACC_PUBLIC, number);
        }
        if (random.nextInt(3) > 0) {
            int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_FINAL;
            writer.visitField(access, "f", "I", null, number).visitEnd();
        }
        called(writer, "call", name, isInterface ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL, name);
        field(writer, name);
        if (!isInterface) {
            classes.forEach(above -> called(writer, "super" + above.substring(2), name, Opcodes.INVOKESPECIAL, above));
            constructor(writer, superclass);
        }
        writer.visitEnd();
        files.put(name, writer.toByteArray());
        (isInterface ? interfaces : classes).add(name);
        return name;
    }

    private String[] parents() {
        return interfaces.stream().filter(parent -> random.nextInt(3) == 0).toArray(String[]::new);
    }

    private static void method(ClassWriter writer, int access, int number) {
        MethodVisitor code = writer.visitMethod(access, "m", "()I", null, null);
        if ((access & Opcodes.ACC_ABSTRACT) == 0) {
            code.visitCode();
            code.visitIntInsn(Opcodes.BIPUSH, number);
            code.visitInsn(Opcodes.IRETURN);
            code.visitMaxs(1, 1);
        }
        code.visitEnd();
    }

    /** A static method that calls {@code m} of the owner on an object of this type. */
    private static void called(ClassWriter writer, String name, String self, int opcode, String owner) {
        MethodVisitor code = writer.visitMethod(
                opcode == Opcodes.INVOKESPECIAL ? Opcodes.ACC_PUBLIC : Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC,
                name,
                opcode == Opcodes.INVOKESPECIAL ? "()I" : "(L" + self + ";)I",
                null,
                null);
        code.visitCode();
        code.visitVarInsn(Opcodes.ALOAD, 0);
        code.visitMethodInsn(opcode, owner, "m", "()I", opcode == Opcodes.INVOKEINTERFACE);
        code.visitInsn(Opcodes.IRETURN);
        code.visitMaxs(1, 1);
        code.visitEnd();
    }

    /** A static method that reads the field {@code f} of this type. */
    private static void field(ClassWriter writer, String self) {
        MethodVisitor code = writer.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "field", "()I", null, null);
        code.visitCode();
        code.visitFieldInsn(Opcodes.GETSTATIC, self, "f", "I");
        code.visitInsn(Opcodes.IRETURN);
        code.visitMaxs(1, 0);
        code.visitEnd();
    }

    private static void constructor(ClassWriter writer, String superclass) {
        MethodVisitor code = writer.visitMethod(Opcodes.ACC_PUBLIC, "<init>", "()V", null, null);
        code.visitCode();
        code.visitVarInsn(Opcodes.ALOAD, 0);
        code.visitMethodInsn(Opcodes.INVOKESPECIAL, superclass, "<init>", "()V", false);
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(1, 1);
        code.visitEnd();
    }
}
