package dev.earshot.verifier.bytecode.tracing;

import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Gives each instruction of a method a line that runs whenever the instruction does. A class file does not: what follows a
 * conditional or switch expression has the line of the last branch. Here it has the line of the condition.
 */
final class StatementLines {
    private StatementLines() {}

    /** The lines by the index of the instruction; 0 where the class file has none. */
    static int[] of(InsnList code) {
        int[] lines = new int[code.size()];
        int stated = 0;
        int line = 0;
        for (int i = 0; i < lines.length; i++) {
            AbstractInsnNode instruction = code.get(i);
            if (instruction instanceof LineNumberNode number) {
                stated = number.line;
                line = stated;
            } else if (joinsBranchesOfExpression(instruction)) {
                line = lines[firstBranchBefore(code, i - 1)];
            }
            lines[i] = line;
            if (instruction instanceof JumpInsnNode) {
                // the expression was a condition, and another statement may follow on its last line
                line = stated;
            }
        }
        return lines;
    }

    /** Whether this is the frame of a label that has no line, and at which operands are on the stack. */
    private static boolean joinsBranchesOfExpression(AbstractInsnNode instruction) {
        return instruction instanceof FrameNode frame
                && frame.stack != null
                && !frame.stack.isEmpty()
                && frame.getPrevious() instanceof LabelNode;
    }

    /** The index of the first jump of the expression whose branches join at the label with this index. */
    private static int firstBranchBefore(InsnList code, int join) {
        int first = join;
        for (int i = join - 1; i >= 0; i--) {
            for (LabelNode target : targets(code.get(i))) {
                int index = code.indexOf(target);
                if (first <= index && index <= join) {
                    first = i;
                }
            }
        }
        return first;
    }

    private static List<LabelNode> targets(AbstractInsnNode instruction) {
        if (instruction instanceof TableSwitchInsnNode table) {
            return Stream.concat(table.labels.stream(), Stream.of(table.dflt)).toList();
        }
        if (instruction instanceof LookupSwitchInsnNode lookup) {
            return Stream.concat(lookup.labels.stream(), Stream.of(lookup.dflt)).toList();
        }
        return instruction instanceof JumpInsnNode jump ? List.of(jump.label) : List.of();
    }
}
