package dev.earshot.experiments.latency;

import dev.earshot.runtime.faults.Delay;
import org.jspecify.annotations.NullMarked;

/**
 * Draws one-way delays, two of which add up to round trips with the measured mean and the measured spikes.
 *
 * <p>Each direction is drawn alone. With plain halves, a spike would need both to be slow at once: of round trips of 20 ms,
 * 2 % of which take 400 ms, only 0.04 % would keep their spike. So what a round trip takes beyond the median is not halved.
 * It falls on one direction, which is that of the message in half of the cases. Here a message takes 10 ms, and 390 ms
 * in 1 % of the cases.
 */
@NullMarked
final class RoundTripSplit {
    private RoundTripSplit() {}

    /** From the halves of round trips, and the median of these halves in nanoseconds. */
    static Delay of(Delay halves, long median) {
        return random -> {
            long half = halves.nanos(random);
            if (half <= median) {
                return half;
            }
            return random.nextBoolean() ? median : 2 * half - median;
        };
    }

    /** From halves that are all equally likely: the first so many, in ascending order. */
    static Delay ofSorted(long[] halves, int count) {
        return of(random -> halves[random.nextInt(count)], halves[(count - 1) / 2]);
    }
}
