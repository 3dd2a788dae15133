package dev.earshot.runtime.core;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * How long rounds stay open.
 *
 * @deprecated use {@link dev.earshot.runtime.policy.TimeoutPolicy}
 */
@Deprecated(since = "0.2.0")
@NullMarked
public interface TimeoutPolicy extends dev.earshot.runtime.policy.TimeoutPolicy {
    @Override
    Timeouts forProcess(int n, int roundsPerPhase);

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#fixed(Duration)}. */
    static TimeoutPolicy fixed(Duration timeout) {
        return new ForwardedTimeoutPolicy(dev.earshot.runtime.policy.TimeoutPolicy.fixed(timeout));
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#backoff(Duration, double, Duration)}. */
    static TimeoutPolicy backoff(Duration initial, double factor, Duration cap) {
        return new ForwardedTimeoutPolicy(dev.earshot.runtime.policy.TimeoutPolicy.backoff(initial, factor, cap));
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#backoff(Duration, double, Duration, double)}. */
    static TimeoutPolicy backoff(Duration initial, double factor, Duration cap, double decay) {
        return new ForwardedTimeoutPolicy(
                dev.earshot.runtime.policy.TimeoutPolicy.backoff(initial, factor, cap, decay));
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#never()}. */
    static TimeoutPolicy never() {
        return new ForwardedTimeoutPolicy(dev.earshot.runtime.policy.TimeoutPolicy.never());
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#linear(Duration, Duration, Duration)}. */
    static TimeoutPolicy linear(Duration initial, Duration step, Duration cap) {
        return new ForwardedTimeoutPolicy(dev.earshot.runtime.policy.TimeoutPolicy.linear(initial, step, cap));
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#phases(Duration, Duration, Duration)}. */
    static TimeoutPolicy phases(Duration initial, Duration step, Duration cap) {
        return new ForwardedTimeoutPolicy(dev.earshot.runtime.policy.TimeoutPolicy.phases(initial, step, cap));
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#adaptive(Duration, Duration)}. */
    static TimeoutPolicy adaptive(Duration least, Duration most) {
        return new ForwardedTimeoutPolicy(dev.earshot.runtime.policy.TimeoutPolicy.adaptive(least, most));
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#adaptive(double, double, Duration, Duration)}. */
    static TimeoutPolicy adaptive(double quantile, double margin, Duration least, Duration most) {
        return new ForwardedTimeoutPolicy(
                dev.earshot.runtime.policy.TimeoutPolicy.adaptive(quantile, margin, least, most));
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#jacobson(double, Duration, Duration)}. */
    static TimeoutPolicy jacobson(double deviations, Duration slack, Duration most) {
        return new ForwardedTimeoutPolicy(dev.earshot.runtime.policy.TimeoutPolicy.jacobson(deviations, slack, most));
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#chen(int, Duration, Duration)}. */
    static TimeoutPolicy chen(int window, Duration margin, Duration most) {
        return new ForwardedTimeoutPolicy(dev.earshot.runtime.policy.TimeoutPolicy.chen(window, margin, most));
    }

    /** See {@link dev.earshot.runtime.policy.TimeoutPolicy#phi(double, int, Duration, Duration)}. */
    static TimeoutPolicy phi(double threshold, int window, Duration deviation, Duration most) {
        return new ForwardedTimeoutPolicy(
                dev.earshot.runtime.policy.TimeoutPolicy.phi(threshold, window, deviation, most));
    }

    /** Nanoseconds of a duration that is a timeout. */
    static long nanos(String name, Duration duration) {
        return dev.earshot.runtime.policy.TimeoutPolicy.nanos(name, duration);
    }
}
