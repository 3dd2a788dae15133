package dev.earshot.verifier.explore.claims;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import java.util.List;
import java.util.Random;

/**
 * Tests whether an algorithm can distinguish states from their normal forms under {@link PhaseClocks}. Along random
 * runs, a state and its representative must satisfy the same claims, and their successors must have the same
 * representatives.
 *
 * @param <P> the process
 */
public final class ClockTrial<P extends RoundProcess<?, ?>> {

    private static final int RUNS = 60;

    /** All runs together have at most so many successors for each state of the budget. */
    private static final double SUCCESSORS_PER_STATE = 10_000;

    private final SearchSpace<P> plan;
    private final PhaseClocks<P> clocks;
    private final Expander<P> expander;
    private final StateComparison<P> states;
    private final Random random = new Random(17);

    /** @param plan one that keeps the number of the round */
    public ClockTrial(SearchSpace<P> plan, TimestampAbstraction fields, LocalStep<P> step) {
        this.plan = plan;
        this.clocks = new PhaseClocks<>(plan, fields);
        this.expander = new Expander<>(plan, step, null);
        this.states = new StateComparison<>(plan, clocks::normalise, random);
    }

    /** How many phases a run is followed: as far as thresholds on small numbers could reach. */
    public static int phases(int n) {
        return 2 * n + 8;
    }

    /**
     * Whether no difference was seen.
     *
     * @param enough no further run begins after so many successors
     */
    public boolean succeeds(List<int[]> initialStates, long enough) {
        int rounds = phases(plan.setup().n()) * plan.rounds().perPhase();
        double affordable =
                SUCCESSORS_PER_STATE * plan.setup().options().budget().states();
        try {
            for (int run = 0; run < RUNS && states.allSuccessors() < enough; run++) {
                int[] state =
                        initialStates.get(random.nextInt(initialStates.size())).clone();
                for (int r = 0; r < rounds && state != null; r++) {
                    plan.deadline().check();
                    int[] moved = state.clone();
                    clocks.normalise(moved);
                    if (!lookAlike(moved, state) || states.allSuccessors() > affordable) {
                        return false;
                    }
                    state = states.picked();
                }
            }
            return true;
        } catch (PhaseClocks.NotAClock | StateComparison.TooManySuccessors e) {
            return false;
        }
    }

    /** Whether a state of the fixed phase looks like one of a later phase for which it stands. */
    public boolean holdsFor(int[] state) {
        try {
            return !clocks.isMerged(state) || lookAlike(state, clocks.disguised(state));
        } catch (StateComparison.TooManySuccessors e) {
            return false;
        }
    }

    /** Whether a state and the one that stands for it look alike. */
    private boolean lookAlike(int[] moved, int[] state) {
        // the state comes last, so that the successor that is picked is one of it
        return states.successors(moved, expander).equals(states.successors(state, expander))
                && states.satisfyTheSame(state, moved);
    }
}
