package dev.earshot.experiments.latency;

import dev.earshot.runtime.faults.Delay;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * Draws one-way delays, two of which add up to round trips with the measured mean and the measured spikes.
 *
 * <p>Each direction is drawn alone. With plain halves, a spike would need both to be slow at once: of round trips of 20 ms,
 * 2 % of which take 400 ms, only 0.04 % would keep their spike. So a spike falls whole on one direction, which is that of
 * the message in half of the cases. Here a message takes 10 ms, and 390 ms in 1 % of the cases.
 *
 * <p>A spike exceeds the median by more than twice the distance within which two thirds of the round trips lie. That is
 * about two standard deviations of normal jitter, and spikes do not inflate it.
 */
@NullMarked
final class RoundTripSplit {
    private static final int DRAWS = 1001;

    private RoundTripSplit() {}

    /** From the halves of round trips. */
    static Delay of(Delay halves) {
        SplittableRandom fixed = new SplittableRandom(0);
        long[] drawn = LongStream.generate(() -> halves.nanos(fixed))
                .limit(DRAWS)
                .sorted()
                .toArray();
        long median = drawn[DRAWS / 2];
        long spread = LongStream.of(drawn)
                .map(half -> Math.abs(half - median))
                .sorted()
                .toArray()[2 * DRAWS / 3];
        return random -> {
            long half = halves.nanos(random);
            if (half <= median + 2 * spread) {
                return half;
            }
            return random.nextBoolean() ? median : 2 * half - median;
        };
    }
}
