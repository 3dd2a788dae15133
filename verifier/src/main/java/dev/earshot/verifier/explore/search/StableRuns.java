package dev.earshot.verifier.explore.search;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Trace;
import org.jspecify.annotations.NullMarked;

/** What becomes of the runs of one group once the live processes hear each other for ever, and all coordinate in turn. */
@NullMarked
public sealed interface StableRuns {
    /**
     * They reach the goal, whichever processes have crashed that the good rounds tolerate.
     *
     * @param needsLuck whether they do so only with probability 1, since coins can prevent it for ever
     * @param isOfAllStarts whether the budget sufficed for every start that was reached
     * @param hasCrashes whether any crash was searched
     */
    record End(boolean needsLuck, boolean isOfAllStarts, boolean hasCrashes) implements StableRuns {}

    /**
     * This executed lasso misses the goal, however coins fall in its loop.
     *
     * @param crashed those whom no other process hears in the loop
     * @param needsCrash whether it is known that no run of this group blocks without a crash
     */
    record Block(Trace lasso, PidSet crashed, boolean needsCrash) implements StableRuns {}

    /** The budget has ended the search before it had followed any start to the goal. */
    record OutOfBudget() implements StableRuns {}

    /** Neither can be said, for this reason. */
    record Unknown(String why) implements StableRuns {}
}
