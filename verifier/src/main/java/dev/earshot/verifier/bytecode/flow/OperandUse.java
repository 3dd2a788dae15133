package dev.earshot.verifier.bytecode.flow;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LabelNode;

/** Finds the instruction that takes a value from the operand stack. */
@NullMarked
public final class OperandUse {
    private OperandUse() {}

    /**
     * The instruction that takes the reference which this one pushes; null if none is found. Copies that {@code dup} makes
     * are not followed. The stack is equally deep on all paths, so one path through each conditional expression suffices.
     */
    public static @Nullable AbstractInsnNode of(AbstractInsnNode pushes) {
        return taker(pushes, true);
    }

    /** The same, but a {@code dup} of the reference counts as taking it. So any other answer is its only use. */
    public static @Nullable AbstractInsnNode only(AbstractInsnNode pushes) {
        return taker(pushes, false);
    }

    private static @Nullable AbstractInsnNode taker(AbstractInsnNode pushes, boolean skipsCopies) {
        Set<AbstractInsnNode> seen = new HashSet<>();
        int above = 0;
        AbstractInsnNode at = pushes.getNext();
        while (at != null && seen.add(at)) {
            if (at.getOpcode() >= 0) {
                StackEffect effect = StackEffect.of(at);
                if (effect.taken() > above && !(skipsCopies && at.getOpcode() == Opcodes.DUP)) {
                    return at;
                }
                above += effect.given() - effect.taken();
            }
            List<LabelNode> jumps = Flow.jumps(at);
            at = jumps != null ? jumps.get(0) : Flow.goesOn(at) ? at.getNext() : null;
        }
        return null;
    }
}
