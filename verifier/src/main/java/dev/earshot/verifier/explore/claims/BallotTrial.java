package dev.earshot.verifier.explore.claims;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.BallotRanks;
import java.util.Arrays;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * Tests whether an algorithm can tell more of its ballots than their order. A stored state has a gap between any two
 * ballots. The same state without gaps must satisfy the same claims, and each of its successors must be among those of
 * the stored one. One per thread.
 *
 * @param <P> the process
 */
@NullMarked
public final class BallotTrial<P extends RoundProcess<?, ?>> {
    private final BallotRanks ranks;
    private final Expander<P> ofOrder;
    private final Expander<P> ofValues;
    private final StateComparison<P> states;

    /** For a plan that has ballots. */
    public BallotTrial(SearchSpace<P> plan, LocalStep<P> step) {
        this.ranks = new BallotRanks(plan);
        this.ofOrder = new Expander<>(plan, step, null);
        this.ofValues = new Expander<>(plan.withBallots(null), step, null);
        this.states = new StateComparison<>(plan, ranks::normalise, new Random(0));
    }

    /** Whether no difference is seen in this stored state. */
    public boolean holdsFor(int[] state) {
        int[] closed = ranks.closed(state);
        try {
            return Arrays.equals(state, closed)
                    || (states.successors(state, ofOrder).containsAll(states.successors(closed, ofValues))
                            && states.satisfyTheSame(state, closed));
        } catch (StateComparison.TooManySuccessors e) {
            return false;
        }
    }
}
