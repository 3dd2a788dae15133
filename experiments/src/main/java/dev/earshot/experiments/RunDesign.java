package dev.earshot.experiments;

import dev.earshot.experiments.outcome.InstanceEnd;
import dev.earshot.runtime.notation.NamedValues;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How the runs of a setting are drawn and measured.
 *
 * @param warmInstances how many instances of each run are its warm-up
 * @param warmNanos instances proposed before this time are the warm-up
 * @param paired whether settings share their random numbers
 * @param duration for how many nanoseconds instances are proposed; 0 if their number is given
 * @param end when an instance ends
 * @param former whether runs are made and measured as in release 0.5.0
 * @param monitored the probability with which an instance is monitored
 */
@NullMarked
public record RunDesign(
        int warmInstances,
        long warmNanos,
        boolean paired,
        long duration,
        InstanceEnd end,
        boolean former,
        double monitored) {
    /** The value of {@link Key#RANDOM_NUMBERS} that pairs runs. */
    public static final String SHARED = "shared";

    static final RunDesign PLAIN = new RunDesign(0, 0, false, 0, InstanceEnd.ALL, false, 1);

    /** Reads a warm-up. The instances and the limit are null if they are wrong themselves. */
    RunDesign withWarmUp(String warmUp, @Nullable Integer instances, @Nullable Duration limit) {
        if (warmUp.equals("none")) {
            return this;
        }
        if (warmUp.matches("-?[0-9]+")) {
            int count = NamedValues.count(warmUp, 0);
            if (instances != null && count >= instances) {
                throw new IllegalArgumentException("that leaves nothing to measure, since instances is " + instances);
            }
            return new RunDesign(count, 0, paired, duration, end, former, monitored);
        }
        Duration time = NamedValues.plain(warmUp);
        if (duration > 0 && time.toNanos() >= duration) {
            throw new IllegalArgumentException("that leaves nothing to measure within the duration");
        }
        if (limit != null && time.compareTo(limit) >= 0) {
            throw new IllegalArgumentException("that leaves nothing to measure before the limit");
        }
        return new RunDesign(0, time.toNanos(), paired, duration, end, former, monitored);
    }

    /** Whether the instance with this number, counted from 1, and this time of proposal belongs to the warm-up. */
    public boolean isWarmUp(long number, long proposed) {
        return number <= warmInstances || proposed < warmNanos;
    }

    /** Whether an instance may still be proposed at this time. */
    public boolean proposesAt(long now) {
        return duration == 0 || now < duration;
    }
}
