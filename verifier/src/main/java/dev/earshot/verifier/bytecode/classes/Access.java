package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.api.Internal;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * Gives a class in an algorithm's package the same access as the claims nested in the algorithm.
 *
 * @hidden
 */
@Internal
public final class Access {
    private Access() {}

    /**
     * The class file with its private fields and nested classes visible in the package. The code does the same as
     * before: methods stay as they are, and which field an instruction means does not depend on who may see it.
     */
    public static byte[] withinPackage(Class<?> type) {
        ClassNode node = ClassFiles.withFrames(type);
        node.fields.forEach(field -> field.access &= ~Opcodes.ACC_PRIVATE);
        node.innerClasses.forEach(inner -> inner.access &= ~Opcodes.ACC_PRIVATE);
        ClassWriter writer = new ClassWriter(0);
        node.accept(writer);
        return writer.toByteArray();
    }
}
