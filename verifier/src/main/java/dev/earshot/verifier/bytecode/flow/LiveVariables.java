package dev.earshot.verifier.bytecode.flow;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Finds the local variables whose values are still needed. */
@NullMarked
public final class LiveVariables {
    private LiveVariables() {}

    /** Whether some path from the instruction reads the variable before it writes it. */
    public static boolean isLive(InsnList code, int from, int slot) {
        BitSet seen = new BitSet();
        Deque<Integer> open = new ArrayDeque<>(List.of(from));
        while (!open.isEmpty()) {
            int at = open.pop();
            if (at < 0 || at >= code.size() || seen.get(at)) {
                continue;
            }
            seen.set(at);
            AbstractInsnNode instruction = code.get(at);
            int opcode = instruction.getOpcode();
            boolean isAccess = instruction instanceof VarInsnNode access && access.var == slot;
            if ((isAccess && opcode < Opcodes.ISTORE)
                    || (instruction instanceof IincInsnNode step && step.var == slot)) {
                return true;
            }
            List<LabelNode> jumps = Flow.jumps(instruction);
            if (jumps != null) {
                jumps.forEach(label -> open.push(code.indexOf(label)));
            }
            if (!isAccess && Flow.goesOn(instruction)) {
                open.push(at + 1);
            }
        }
        return false;
    }
}
