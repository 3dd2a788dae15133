package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Consecutive processes that a table shows as one, since all that it would show of them is equal. */
@NullMarked
record ProcessBlock(Pid first, int size) {
    /** Up to so many processes are shown one by one. */
    private static final int FEW = 7;

    /** @param shown gives equal objects for processes that can share a block */
    static List<ProcessBlock> of(PidSet processes, Function<Pid, Object> shown) {
        List<ProcessBlock> blocks = new ArrayList<>();
        Object previous = null;
        for (Pid p : processes) {
            Object next = processes.size() > FEW ? shown.apply(p) : p;
            if (next.equals(previous) && processes.contains(p.index() - 1)) {
                ProcessBlock last = blocks.remove(blocks.size() - 1);
                blocks.add(new ProcessBlock(last.first, last.size + 1));
            } else {
                blocks.add(new ProcessBlock(p, 1));
            }
            previous = next;
        }
        return blocks;
    }

    /** As in {@code p0}, or {@code p1..p5 (5)}. */
    String label() {
        return size == 1 ? first.toString() : first + ".." + Pid.of(first.index() + size - 1) + " (" + size + ")";
    }
}
