package dev.earshot.verifier.pipeline.runs;

import dev.earshot.verifier.Options;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Bounds;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Budget;

/**
 * The sizes and budgets that the options give to searches for runs.
 *
 * @param least the smallest group that the constraints allow
 */
record RunSearchLimits(RoundSystem system, Options options, int least, boolean wantsLargeGroups) {
    /** The most processes in a run among blocks. A schedule grows with the square of that number. */
    static final int LARGEST = 100;

    /** The most processes that are explored, or that are each a block of their own. */
    static final int LARGEST_EXPLORED = 5;

    /** The state budget of the first exploration, as a multiple of {@link Options#states}; these states need no clocks. */
    private static final long FIRST = 20;

    /** The same for a deep exploration. */
    private static final long DEEP = 100;

    /** Once a claim is refuted, a group gets no more states than this. */
    private static final long STATES_ONCE_REFUTED = 10_000;

    /** The solver then gets this fraction of its budget. */
    private static final int SHARE_ONCE_REFUTED = 8;

    /** Where larger groups are the smallest that the constraints allow, the solver does not search their runs. */
    private static final int LARGEST_LEAST = 10;

    /** The runs that the options ask for, in the allowed ones of these groups. */
    Bounds groups(int fewest, int most) {
        return new Bounds(
                Math.max(fewest, least),
                most,
                0,
                options.phases() * system.rounds().size());
    }

    /** Those of them that bounded model checking searches. */
    Bounds solved(int fewest, int most) {
        return groups(fewest, Math.min(most, Math.max(options.largestRun(), Math.min(least, LARGEST_LEAST))));
    }

    /** The opening and so many phases, among up to so many processes. */
    Bounds phases(int phases, int most) {
        return new Bounds(
                1, most, 0, system.places().opening() + phases * system.places().perPhase());
    }

    Budget firstStates() {
        return states(FIRST * options.states());
    }

    Budget deepStates() {
        return states(DEEP * options.states());
    }

    private static Budget states(long states) {
        return new Budget(states, Math.min(states, STATES_ONCE_REFUTED));
    }

    static Budget effort(long units) {
        return new Budget(units, units / SHARE_ONCE_REFUTED);
    }

    /** This fraction of the effort for one search for a run. */
    Budget share(int fraction) {
        return Budget.of(options.runningInAll() / fraction);
    }

    /** Sampling has a fixed cost, which is out of proportion to less than the usual budget. */
    boolean affordsSampling() {
        return affordsSampling(options);
    }

    static boolean affordsSampling(Options options) {
        return options.states() >= Options.usual().states();
    }

    /** A quick check, or less than the usual budget, asks for small groups only. */
    boolean affordsLargeGroups() {
        return wantsLargeGroups && affordsSampling();
    }
}
