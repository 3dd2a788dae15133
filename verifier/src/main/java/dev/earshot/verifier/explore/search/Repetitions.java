package dev.earshot.verifier.explore.search;

import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** How often the good rounds of a termination must come in one group. */
@NullMarked
public sealed interface Repetitions {
    /**
     * The goal holds if they come so often, or more often up to a limit. A run misses it for each smaller number.
     *
     * @param upTo the limit, which is at least the stated number
     * @param beyond why nothing is said of a larger number: {@link OutOfBudget} or {@link Unknown}
     * @param falseClaims for each number that suffices and is at least the stated one, the claims of earlier good rounds
     *     that can be false the last time
     * @param isOfAllStarts whether the budget sufficed for every start that was reached
     */
    record Enough(
            int times, int upTo, Repetitions beyond, Map<Integer, List<String>> falseClaims, boolean isOfAllStarts)
            implements Repetitions {}

    /** They can repeat for ever without the goal, as this executed lasso shows. */
    record Never(Trace lasso) implements Repetitions {}

    /** The budget has ended the search before it had followed any start to the goal. */
    record OutOfBudget() implements Repetitions {}

    /** Neither a number nor a lasso can be given, for this reason. */
    record Unknown(String why) implements Repetitions {}
}
