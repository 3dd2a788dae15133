package dev.earshot.verifier.explore.termination;

import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The groups in which a verification follows good rounds after prefixes of any length, and the budget of each. */
public final class SmallGroups {
    /** The smallest group in which a majority can lack two processes. */
    public static final int LARGEST = 5;

    /** The largest group that can usually be searched whole. */
    private static final int SMALL = 3;

    /** The states of one search in such a group, in the units that a verification gives to exploring. */
    private static final int STATES = 150;

    /** The same in a larger group, where only short prefixes are within reach. */
    private static final int STATES_IF_LARGER = 30;

    /** The successors of one search, for each of its states. */
    private static final int STEPS = 20;

    private static final long MEMORY = 1L << 29;

    private SmallGroups() {}

    /**
     * The options for one of the instances of a group. Their budget does not depend on the machine.
     *
     * @param unit the states that the verification gives to the exploration of a group
     * @param instances how many values of the parameters share the budget
     */
    public static ExplorationOptions options(int n, long unit, int instances, BooleanSupplier cancelled) {
        long states = (n <= SMALL ? STATES : STATES_IF_LARGER) * unit / Math.max(1, instances);
        return ExplorationOptions.of(n)
                .withThreads(1)
                .withBudget(new ExplorationOptions.Budget(states, MEMORY, Optional.empty(), STEPS * states))
                .watchedBy(cancelled, progress -> {});
    }
}
