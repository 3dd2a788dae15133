package dev.earshot.verifier.bytecode.classes;

import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** Opens the state of a class to the statements that are compiled beside an algorithm. */
public final class Access {
    private Access() {}

    /**
     * The class file with the class, its instance fields and its nested classes public. The code does the same as
     * before: methods stay as they are, and which field an instruction means does not depend on who may see it.
     */
    public static byte[] opened(Class<?> type) {
        ClassNode node = ClassFiles.withFrames(type);
        node.access = opened(node.access);
        node.fields.stream()
                .filter(field -> (field.access & Opcodes.ACC_STATIC) == 0)
                .forEach(field -> field.access = opened(field.access));
        node.innerClasses.forEach(inner -> inner.access = opened(inner.access));
        ClassWriter writer = new ClassWriter(0);
        node.accept(writer);
        return writer.toByteArray();
    }

    /** The class file with nothing opened. */
    public static byte[] unchanged(Class<?> type) {
        ClassWriter writer = new ClassWriter(0);
        ClassFiles.withFrames(type).accept(writer);
        return writer.toByteArray();
    }

    private static int opened(int access) {
        return (access & ~(Opcodes.ACC_PRIVATE | Opcodes.ACC_PROTECTED)) | Opcodes.ACC_PUBLIC;
    }
}
