package dev.earshot.verifier.explore.symmetry;

import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.state.VectorTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Remembers where local states go under each renumbering of their timestamps. One per thread. */
@NullMarked
final class MovedLocals {
    private final StateLayout layout;
    private final VectorTable renumberings;
    /** By renumbering and local state, one more than the local state that it becomes; 0 if that is not known. */
    private final List<int[]> moved = new ArrayList<>();

    /** @param width the length of the vectors that describe a renumbering */
    MovedLocals(StateLayout layout, int width) {
        this.layout = layout;
        this.renumberings = new VectorTable(width);
    }

    /** Moves all processes of the state, and asks the function only for the moves that are not known. */
    void move(int[] state, int[] renumbering, IntUnaryOperator move) {
        int added = renumberings.add(renumbering);
        if (added >= 0) {
            moved.add(new int[0]);
        }
        int index = added < 0 ? ~added : added;
        int[] known = moved.get(index);
        for (int at = layout.locals(); at < layout.locals() + layout.n(); at++) {
            int local = state[at];
            if (local >= known.length) {
                known = Arrays.copyOf(known, local + local / 2 + 1);
                moved.set(index, known);
            }
            if (known[local] == 0) {
                known[local] = 1 + move.applyAsInt(local);
            }
            state[at] = known[local] - 1;
        }
    }
}
