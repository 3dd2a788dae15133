package dev.earshot.runtime.policy;

import java.time.Duration;

/**
 * When the suspicion that the slowest sender's message will not come any more reaches a threshold: phi(t) = -log10 P(it
 * comes later than t), with normally distributed arrivals (N. Hayashibara, X. Defago, R. Yared, T. Katayama, "The phi
 * accrual failure detector", SRDS 2004). A threshold of 1 gives up one message in ten that would have come, a threshold
 * of 2 one in a hundred, and so on, if delays are as assumed; real delays have longer tails. Arrivals are counted from
 * the beginning of the round, not from the last heartbeat.
 *
 * @param threshold 0.5 to 300
 * @param window how many arrivals of each sender are looked at, {@code >= 1}
 * @param deviation the minimum standard deviation assumed for arrivals
 * @param most never longer; the timeout before anything is learned
 */
record PhiTimeout(double threshold, int window, Duration deviation, Duration most) implements TimeoutPolicy {
    private static final double LOWEST = 0.5;
    private static final double HIGHEST = 300;

    PhiTimeout {
        if (!(threshold >= LOWEST && threshold <= HIGHEST)) {
            throw new IllegalArgumentException("threshold = " + Durations.text(threshold) + "; expected a value from "
                    + LOWEST + " to " + Durations.text(HIGHEST));
        }
        Durations.atLeast("window", window, 1);
        TimeoutPolicy.nanos("deviation", deviation);
        Durations.notBelow("most", most, "deviation", deviation);
    }

    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        double deviations = Normal.above(StrictMath.pow(10, -threshold));
        double least = deviation.toNanos();
        return new SenderTimeouts(
                n,
                roundsPerPhase,
                window,
                most.toNanos(),
                arrivals -> arrivals.mean() + deviations * Math.max(least, arrivals.deviation()));
    }

    @Override
    public String toString() {
        return "phi(threshold " + Durations.text(threshold) + ", window " + window + ", deviation "
                + Durations.text(deviation) + ", most " + Durations.text(most) + ")";
    }
}
