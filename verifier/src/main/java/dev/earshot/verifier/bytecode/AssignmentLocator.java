package dev.earshot.verifier.bytecode;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Lines;
import dev.earshot.verifier.logic.transition.CodePlace;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.FieldInsnNode;

/**
 * Finds the line at which a round assigns a field.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class AssignmentLocator {
    private AssignmentLocator() {}

    /** The first such line of {@code update}, for a round that the reader has read. */
    public static Optional<CodePlace> in(Class<?> round, String field) {
        ClassFiles files = new ClassFiles();
        ClassFiles.Code code = files.code(round, "update", "(Ldev/earshot/specs/Mailbox;)V");
        return Lines.sites(code, null).entrySet().stream()
                .filter(each -> each.getKey() instanceof FieldInsnNode write
                        && write.getOpcode() == Opcodes.PUTFIELD
                        && write.name.equals(field))
                .map(each -> each.getValue().place())
                .findFirst();
    }
}
