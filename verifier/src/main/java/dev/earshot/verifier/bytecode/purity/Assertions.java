package dev.earshot.verifier.bytecode.purity;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** How compilers store the run-time flag that enables assertions. */
public final class Assertions {
    /** What follows the question whether they are. */
    private static final List<Integer> KEEPING =
            List.of(Opcodes.IFNE, Opcodes.ICONST_1, Opcodes.GOTO, Opcodes.ICONST_0, Opcodes.PUTSTATIC);

    private Assertions() {}

    /** Whether the field, which no author can have written, is true where assertions are off. */
    public static boolean isAnswer(String field, int access) {
        return field.equals("$assertionsDisabled") && (access & Opcodes.ACC_SYNTHETIC) != 0;
    }

    /** Whether the call asks only to set that field of the class that the code belongs to. */
    static boolean isQuestion(MethodInsnNode call, ClassFiles.Code code) {
        if (!call.owner.equals("java/lang/Class") || !call.name.equals("desiredAssertionStatus")) {
            return false;
        }
        AbstractInsnNode next = call;
        for (int opcode : KEEPING) {
            next = References.after(next);
            if (next == null || next.getOpcode() != opcode) {
                return false;
            }
        }
        FieldInsnNode kept = (FieldInsnNode) next;
        return kept.owner.equals(code.file().name)
                && code.file().fields.stream()
                        .anyMatch(field -> field.name.equals(kept.name) && isAnswer(field.name, field.access));
    }
}
