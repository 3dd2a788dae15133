package dev.earshot.verifier.explore.symmetry;

import dev.earshot.specs.RoundOrder;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.state.DeadFields;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Resets the dead fields in states. One per thread. */
@NullMarked
final class ForgottenFields {
    private final DeadFields dead;
    private final LocalStates locals;
    private final StateLayout layout;
    private final RoundOrder order;
    /** By place and local state, one more than the local state that stands for it; 0 if that is not known. */
    private final int[][] reset;

    ForgottenFields(SearchSpace<?> plan) {
        DeadFields forgotten = plan.trace().dead();
        TimestampAbstraction ballots = plan.ballots();
        this.dead =
                ballots == null ? forgotten : forgotten.withBlank(blank -> BallotRanks.withoutRanks(ballots, blank));
        this.locals = plan.locals();
        this.layout = plan.layout();
        this.order = plan.rounds().order();
        this.reset = new int[order.size()][64];
    }

    void reset(int[] state) {
        int place = order.place(state[StateLayout.ROUND]);
        for (int at = layout.locals(); at < layout.locals() + layout.n(); at++) {
            int local = state[at];
            if (local >= reset[place].length) {
                reset[place] = Arrays.copyOf(reset[place], 2 * local);
            }
            if (reset[place][local] == 0) {
                reset[place][local] = 1 + locals.id(dead.reset(place, locals.values(local)));
            }
            state[at] = reset[place][local] - 1;
        }
    }
}
