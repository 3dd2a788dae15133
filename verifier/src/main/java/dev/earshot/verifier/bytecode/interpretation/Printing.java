package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.values.Val;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;

/** Reads prints, log calls, and the building of their texts. */
@NullMarked
public interface Printing {
    /** The result of the call, if it is one of these. Its arguments may be values that serve only for printing. */
    Optional<Val> read(Call call, Class<?> owner, boolean isStatic);

    /** The string that has the texts of all arguments. */
    Val concatenate(Call call);

    /** Whether the {@code Object[]} that the instruction pushes holds the arguments of a print. */
    boolean isOfArguments(ClassFiles files, ClassFiles.Code code, AbstractInsnNode pushes);
}
