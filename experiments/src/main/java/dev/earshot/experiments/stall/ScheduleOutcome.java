package dev.earshot.experiments.stall;

import dev.earshot.experiments.outcome.ResultOrigins;
import java.util.Comparator;

/**
 * What became of a run under one schedule. The greater of two is the worse.
 *
 * @param nanos for a decided run, the time from when the network was stable until the last result
 * @param origins of its results; they do not make a run worse
 */
public record ScheduleOutcome(Kind kind, long nanos, ResultOrigins origins) implements Comparable<ScheduleOutcome> {
    private static final Comparator<ScheduleOutcome> ORDER =
            Comparator.comparing(ScheduleOutcome::kind).thenComparingLong(ScheduleOutcome::nanos);

    /** The kinds, from the best to the worst. */
    public enum Kind {
        /** The run was given up during its outages, in which it sent too many messages to be simulated. */
        SKIPPED,
        /** Every live process has a result. */
        DECIDED,
        /** A live process has none, and would get none from perfect rounds either. */
        BLOCKED,
        /** A live process has none, and perfect rounds would give it one. */
        STALLED,
        /** The rounds broke an assumption of the algorithm. */
        BROKE_ASSUMPTION,
        /** A claim was false, or the code of a round threw. */
        FAILED
    }

    /** A fate whose results are not counted. */
    public ScheduleOutcome(Kind kind, long nanos) {
        this(kind, nanos, ResultOrigins.NONE);
    }

    /** A fate without a time. */
    public static ScheduleOutcome of(Kind kind) {
        return new ScheduleOutcome(kind, 0);
    }

    /** The same fate, of a run with these results. */
    ScheduleOutcome with(ResultOrigins results) {
        return new ScheduleOutcome(kind, nanos, results);
    }

    @Override
    public int compareTo(ScheduleOutcome other) {
        return ORDER.compare(this, other);
    }
}
