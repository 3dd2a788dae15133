package dev.earshot.runtime.policy;

import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.text.DurationText;
import java.time.Duration;

/**
 * How long rounds stay open. For algorithms that are safe under any heard-of sets, it affects only how soon they
 * decide.
 */
public interface TimeoutPolicy {
    /** No round stays open longer: 365 days. */
    Duration LONGEST = Duration.ofDays(365);

    /** The timeouts of one process, shared by all its instances so that they can learn. */
    Timeouts forProcess(int n, int roundsPerPhase);

    /** The same for a policy that needs its process, the clock or random numbers. The engines call this one. */
    default Timeouts forProcess(Context process, int roundsPerPhase) {
        return forProcess(process.n(), roundsPerPhase);
    }

    /** Each timeout is drawn uniformly from least to most. */
    static TimeoutPolicy random(Duration least, Duration most) {
        return random(least, most, 1, most);
    }

    /** The same, with a range that is multiplied by the factor each time one runs out in the instance, until it ends at the cap. */
    static TimeoutPolicy random(Duration least, Duration most, double factor, Duration cap) {
        return new RandomTimeout(least, most, factor, cap);
    }

    /** Every round lasts at most this long. */
    static TimeoutPolicy fixed(Duration timeout) {
        return new FixedTimeout(timeout);
    }

    /** The timeout is multiplied by the factor each time one runs out in the instance, up to the cap. */
    static TimeoutPolicy backoff(Duration initial, double factor, Duration cap) {
        return new BackoffTimeout(initial, factor, cap);
    }

    /**
     * The same over all instances of the process; multiplied by the decay each time it was long enough, down to the
     * initial one.
     */
    static TimeoutPolicy backoff(Duration initial, double factor, Duration cap, double decay) {
        return new DecayingTimeout(initial, factor, cap, decay);
    }

    /**
     * A back-off within each instance, whose timeouts stretch while the process's recent rounds need, on average, more than
     * two thirds of the initial one. So an overloaded group does not time out on messages that are only queued.
     *
     * @since 0.6.0
     */
    static TimeoutPolicy elastic(Duration initial, double factor, Duration cap) {
        return new ElasticTimeout(initial, factor, cap);
    }

    /** Rounds never time out. */
    static TimeoutPolicy never() {
        return new NoTimeout();
    }

    /** The timeout grows by the step each time one runs out in the instance, up to the cap. */
    static TimeoutPolicy linear(Duration initial, Duration step, Duration cap) {
        return new LinearTimeout(initial, step, cap);
    }

    /** The timeout grows by the step with each phase, up to the cap. */
    static TimeoutPolicy phases(Duration initial, Duration step, Duration cap) {
        return new PhaseTimeout(initial, step, cap);
    }

    /** Learned from how long rounds had to stay open; between the two bounds, starting at the upper one. */
    static TimeoutPolicy adaptive(Duration least, Duration most) {
        return adaptive(0.99, 2.0, least, most);
    }

    /**
     * The quantile of how long rounds had to stay open times a margin; between the two bounds, starting at the upper
     * one.
     */
    static TimeoutPolicy adaptive(double quantile, double margin, Duration least, Duration most) {
        return new AdaptiveTimeout(quantile, margin, least, most);
    }

    /** The mean time that rounds had to stay open, plus this many mean deviations or the slack, whichever is larger. */
    static TimeoutPolicy jacobson(double deviations, Duration slack, Duration most) {
        return new JacobsonTimeout(deviations, slack, most);
    }

    /** The mean arrival time of the slowest sender's recent messages, plus a margin. */
    static TimeoutPolicy chen(int window, Duration margin, Duration most) {
        return new ChenTimeout(window, margin, most);
    }

    /**
     * The time after which only one in 10^threshold of the slowest sender's messages would arrive. It is estimated from
     * a window of recent arrivals, with at least the given deviation.
     */
    static TimeoutPolicy phi(double threshold, int window, Duration deviation, Duration most) {
        return new PhiTimeout(threshold, window, deviation, most);
    }

    /** Nanoseconds of a duration that is a timeout. */
    static long nanos(String name, Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(
                    name + " = " + DurationText.of(duration) + "; a timeout must be longer than zero");
        }
        if (duration.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(name + " = " + DurationText.of(duration) + "; a timeout is at most "
                    + LONGEST.toDays() + " days; or say never");
        }
        return duration.toNanos();
    }
}
