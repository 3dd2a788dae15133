package dev.earshot.verifier.explore.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.hearing.Schedules;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Finds the heard-of sets of an edge again, in a search that tells processes apart. */
@NullMarked
final class FullestRound {
    /** The successors of one state among which a search chooses, if it need not see them all. */
    static final int SUCCESSORS = 100_000;

    private FullestRound() {}

    /** The round from the state to such a successor in which the fewest messages are missing. */
    static <P extends RoundProcess<?, ?>> Schedules.Move of(
            SearchSpace<P> plan, Expander<P> expander, int[] state, List<Product> hearing, Predicate<int[]> isWanted) {
        int n = plan.setup().n();
        int[] best = new int[n];
        int[] moved = new int[n];
        int[] altered = new int[n];
        int[] received = {-1};
        StoppingSink.expand(expander, state, hearing, new StoppingSink() {
            private long listed;

            @Override
            public boolean isFull() {
                return received[0] >= 0 && listed >= SUCCESSORS;
            }

            @Override
            public void next(int[] successor, int changed) {
                listed++;
                int messages = 0;
                for (int p = 0; p < n; p++) {
                    messages += Integer.bitCount(expander.heard(p));
                }
                if (messages > received[0] && isWanted.test(successor)) {
                    received[0] = messages;
                    System.arraycopy(successor, plan.layout().locals(), moved, 0, n);
                    Arrays.setAll(altered, expander::altered);
                    Arrays.setAll(best, expander::heard);
                }
            }

            @Override
            public void undefined() {
                // not along this edge
            }
        });
        if (received[0] < 0) {
            plan.refuseDoubtful("a round led from one state to another, and not when it was run again");
            throw new AssertionError("no round leads along an edge from " + Arrays.toString(state));
        }
        return new Schedules.Move(best, altered, moved, Schedules.identity(n));
    }
}
