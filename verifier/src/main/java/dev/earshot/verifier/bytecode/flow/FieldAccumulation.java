package dev.earshot.verifier.bytecode.flow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;

/** Recognises a read of a field whose value only goes back into that field, as in {@code lost += n() - in.size()}. */
@NullMarked
public final class FieldAccumulation {
    /** These cannot throw. */
    private static final Set<Integer> SUMS = Set.of(Opcodes.IADD, Opcodes.ISUB, Opcodes.LADD, Opcodes.LSUB);

    /** An instruction, and how many words lie above the value on the operand stack before it. */
    private record Place(AbstractInsnNode instruction, int above) {}

    private FieldAccumulation() {}

    /** Whether, on every path, only sums and differences use what the instruction reads, and the result is stored in its field. */
    public static boolean startsAt(FieldInsnNode read) {
        Set<Place> seen = new HashSet<>();
        Deque<Place> open = new ArrayDeque<>(List.of(new Place(read.getNext(), 0)));
        while (!open.isEmpty()) {
            Place place = open.pop();
            AbstractInsnNode at = place.instruction();
            if (!seen.add(place) || (place.above() == 0 && isWriteOf(read, at))) {
                continue;
            }
            StackEffect effect = at.getOpcode() < 0 ? new StackEffect(0, 0) : StackEffect.of(at);
            boolean usesValue = effect.taken() > place.above();
            if ((usesValue && !SUMS.contains(at.getOpcode())) || leavesExpression(at)) {
                return false;
            }
            int above = usesValue ? 0 : place.above() - effect.taken() + effect.given();
            if (at instanceof JumpInsnNode jump) {
                open.push(new Place(jump.label, above));
            }
            if (at.getOpcode() != Opcodes.GOTO) {
                open.push(new Place(at.getNext(), above));
            }
        }
        return true;
    }

    private static boolean isWriteOf(FieldInsnNode read, AbstractInsnNode instruction) {
        return instruction instanceof FieldInsnNode write
                && write.getOpcode() == Opcodes.PUTFIELD
                && write.owner.equals(read.owner)
                && write.name.equals(read.name);
    }

    /** Subroutines, switches, returns and throws are not followed. */
    private static boolean leavesExpression(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        return (opcode >= Opcodes.JSR && opcode <= Opcodes.RETURN) || opcode == Opcodes.ATHROW;
    }
}
