package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Checks a lasso in the reference semantics before it is shown. Where timestamps grow, its loop comes back to a state
 * that only the explorer's reduction calls the same. So the loop is executed several times, and must miss the goal in each.
 *
 * @param schedule the stem, and then the loop {@link #LAPS} times
 * @param start the number of rounds of the stem
 * @param <P> the process
 */
@NullMarked
record ExecutedLasso<P extends RoundProcess<?, ?>>(
        Protocol<P> protocol, GoodPhases<P> phases, Schedule schedule, int start) {
    static final int LAPS = 4;

    /**
     * The stem and the first lap.
     *
     * @param conditions by the number of a round within the loop, what its heard-of sets must satisfy
     * @throws AssertionError if the run is no such lasso
     */
    Trace checked(IntFunction<List<Assumption<P>>> conditions) {
        int length = (schedule.rounds().size() - start) / LAPS;
        Lockstep<P> run = schedule.first(start).execute(protocol);
        for (int round = start; round < schedule.rounds().size(); round++) {
            run.step(schedule.rounds().get(round));
            if (!conditions.apply((round - start) % length).stream().allMatch(run::keeps)) {
                throw failure("breaks a condition", round);
            }
            if (isAtGoal(phases.links().get(phases.links().size() - 1).claim(), run)) {
                throw failure("reaches its goal", round);
            }
        }
        return firstRounds(start + length).withLoop(start);
    }

    static <P extends RoundProcess<?, ?>> boolean isAtGoal(StateClaim<P> goal, Lockstep<P> run) {
        try {
            return goal.holds(run.now());
        } catch (RuntimeException e) {
            // as in the search, a goal that throws is not reached
            return false;
        }
    }

    private AssertionError failure(String what, int round) {
        return new AssertionError("a lasso against \"" + phases.name() + "\" " + what + " in round " + (round + 1)
                + " when it is executed:\n" + firstRounds(round + 1).table());
    }

    /** No claim has the empty name, so none ends the run. */
    private Trace firstRounds(int count) {
        return Trace.execute(protocol, schedule.first(count), "");
    }
}
