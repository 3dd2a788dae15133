package dev.earshot.cli.experiment;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Estimates how long the remaining runs will take, from the pace of those after the first seconds. */
@NullMarked
final class RemainingTime {
    /** The first runs also load and compile the code. */
    private static final long WARM_UP = TimeUnit.SECONDS.toNanos(2);

    private static final long LEAST_TIME = TimeUnit.SECONDS.toNanos(2);
    private static final int LEAST_RUNS = 5;

    private long since;
    private long doneBefore;
    private boolean isWarm;

    /** @param start the time in nanoseconds at which the runs begin */
    RemainingTime(long start) {
        this.since = start;
    }

    /** Takes note of the progress. Empty until enough runs have been timed. */
    synchronized OptionalLong seconds(long now, long done, long all) {
        if (!isWarm && now - since >= WARM_UP) {
            isWarm = true;
            since = now;
            doneBefore = done;
        }
        if (!isWarm || now - since < LEAST_TIME || done - doneBefore < LEAST_RUNS) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Math.round((now - since) / 1e9 * (all - done) / (done - doneBefore)));
    }
}
