package dev.earshot.experiments.report;

import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.statistics.Proportion;
import org.jspecify.annotations.NullMarked;

/**
 * How many runs of a setting {@linkplain Measurements#isFinished finished}. The share of decided instances says too
 * little: a closed loop that hangs for good after 400 decisions has decided 400 of 401.
 */
@NullMarked
public record FinishedRuns(int finished, int runs) {
    /** A setting is ranked only if at least this percentage of its runs finished. */
    public static final int PERCENT = 99;

    /** Of no runs. */
    static final FinishedRuns NONE = new FinishedRuns(0, 0);

    /** With a further run. */
    FinishedRuns with(Measurements run) {
        return new FinishedRuns(finished + (run.isFinished() ? 1 : 0), runs + 1);
    }

    /** Whether the setting may be ranked. */
    public boolean suffice() {
        return 100L * finished >= (long) PERCENT * runs;
    }

    /** Whether further runs are unlikely to make them suffice. A single run that hangs may be bad luck. */
    public boolean areClearlyTooFew() {
        return runs - finished > 1 && 100 * Proportion.wilson(finished, runs).high() < PERCENT;
    }

    /** The p-value of the hypothesis that these runs hang no more often than the others. */
    double hangMoreThan(FinishedRuns others) {
        return Proportion.grew(others.runs - others.finished, others.runs, runs - finished, runs);
    }

    /** As in {@code 3 of 20 runs finished}. */
    public String text() {
        return finished + " of " + runs + " runs finished";
    }
}
