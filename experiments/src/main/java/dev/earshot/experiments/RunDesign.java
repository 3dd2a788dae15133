package dev.earshot.experiments;

import dev.earshot.experiments.outcome.InstanceEnd;
import dev.earshot.runtime.notation.NamedValues;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * How the runs of a setting are drawn and measured.
 *
 * @param warmInstances how many instances of each run are its warm-up
 * @param warmNanos instances proposed before this time are the warm-up
 * @param warmsUpWithin whether the warm-up of stored runs has used up {@link Key#INSTANCES}
 * @param paired whether settings share their random numbers
 * @param duration for how many nanoseconds instances are proposed; 0 if their number is given
 * @param end when an instance ends
 * @param monitored the probability with which an instance is monitored
 */
@NullMarked
public record RunDesign(
        int warmInstances,
        long warmNanos,
        boolean warmsUpWithin,
        boolean paired,
        long duration,
        InstanceEnd end,

        double monitored) {
    /** The value of {@link Key#RANDOM_NUMBERS} that pairs runs. */
    public static final String SHARED = "shared";

    /** The most instances that a run may have. */
    static final int MAX_INSTANCES = 1_000_000_000;

    /** Reads a warm-up. */
    RunDesign withWarmUp(String warmUp) {
        if (warmUp.equals("none")) {
            return this;
        }
        if (warmUp.matches("-?[0-9]+")) {
            int count = NamedValues.count(warmUp, 0);

            return new RunDesign(count, 0, warmsUpWithin, paired, duration, end, monitored);
        }
        Duration time = NamedValues.plain(warmUp);
        if (duration > 0 && time.toNanos() >= duration) {
            throw new IllegalArgumentException("that leaves nothing to measure within the duration");
        }
        return new RunDesign(0, time.toNanos(), warmsUpWithin, paired, duration, end, monitored);
    }

    /** Whether the instance with this number, counted from 1, and this time of proposal belongs to the warm-up. */
    public boolean isWarmUp(long number, long proposed) {
        return number <= warmInstances || proposed < warmNanos;
    }

    RunDesign withoutWarmUp() {
        return new RunDesign(0, 0, warmsUpWithin, paired, duration, end, monitored);
    }

    /** Whether runs have a warm-up. */
    public boolean hasWarmUp() {
        return warmInstances > 0 || warmNanos > 0;
    }

    /** Whether the instances of the warm-up come on top of {@link Key#INSTANCES}. */
    public boolean addsWarmUp() {
        return hasWarmUp() && !warmsUpWithin;
    }

    /** How many instances a run can have, if {@link Key#INSTANCES} is this. */
    public int mostInstances(int instances) {
        if (!addsWarmUp()) {
            return instances;
        }
        return (int) Math.min(MAX_INSTANCES, warmNanos > 0 ? Long.MAX_VALUE : (long) instances + warmInstances);
    }

    /** Whether an instance may still be proposed at this time. */
    public boolean proposesAt(long now) {
        return duration == 0 || now < duration;
    }
}
