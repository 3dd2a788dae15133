package dev.earshot.runtime.policy;

import dev.earshot.specs.api.Internal;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link BackoffTimeout} whose start stretches with the load. When messages queue, new instances would time out too,
 * and their retries would keep the queues full. So the timeout grows once the process's recent rounds have needed, on
 * average, most of the initial one.
 *
 * <p>A timeout alone does not stretch it, since a lost message or a crashed process is no reason to wait longer.
 *
 * @hidden
 */
@Internal
@NullMarked
public record ElasticTimeout(Duration initial, double factor, Duration cap) implements TimeoutPolicy {
    /** A mean up to this share of the initial timeout changes nothing: rounds that wait behind a loss reach half. */
    private static final double CALM = 2.0 / 3;

    /** The timeout grows by this many times what the mean is longer. */
    private static final double MARGIN = 8;

    /** The weight of one round in the mean. It is small, so that a few slow rounds change nothing. */
    private static final double GAIN = 1.0 / 16;

    /** Checks the arguments. */
    public ElasticTimeout {
        TimeoutPolicy.nanos("initial", initial);
        Durations.atLeast("factor", factor, 1);
        Durations.notBelow("cap", cap, "initial", initial);
    }

    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        return new Stretching();
    }

    /** Whether these timeouts are of this policy. */
    public static boolean gave(Timeouts timeouts) {
        return timeouts instanceof Stretching;
    }

    private final class Stretching implements Timeouts {
        private final double first = initial.toNanos();
        private final double most = cap.toNanos();
        private double mean;

        @Override
        public long nanos(int kind, int expired) {
            double backedOff = expired == 0 ? first : first * StrictMath.pow(factor, expired);
            return (long) Math.min(most, Math.max(backedOff, first + MARGIN * (mean - CALM * first)));
        }

        @Override
        public void observed(int kind, long nanos) {
            mean += GAIN * (Math.min((double) nanos, most) - mean);
        }
    }

    @Override
    public String toString() {
        return "elastic(" + Durations.text(initial) + ", factor " + Durations.text(factor) + ", cap "
                + Durations.text(cap) + ")";
    }
}
