package dev.earshot.experiments;

import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * How long one instance may wait. A run is given up only when an instance has waited that long, so it finishes or hangs.
 *
 * @param nanos the value of {@link Key#LIMIT}
 * @param countedFrom no wait counts before this time, which is the {@linkplain NamedTimes#last last that the study names}
 */
@NullMarked
public record WaitLimit(long nanos, long countedFrom) {
    /** When an instance that was proposed at this time has waited too long. */
    public long deadline(long proposed) {
        return sum(Math.max(countedFrom, proposed), nanos);
    }

    /** The limit with another length, counted from the same time. */
    public WaitLimit with(UnaryOperator<Duration> length) {
        return new WaitLimit(length.apply(Duration.ofNanos(nanos)).toNanos(), countedFrom);
    }

    /** The sum of two times, or the latest time that there is. */
    static long sum(long time, long span) {
        return time + Math.min(span, Long.MAX_VALUE - time);
    }
}
