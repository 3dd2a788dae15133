package dev.earshot.runtime.faults;

import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.text.DurationText;
import java.time.Duration;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** How long messages take: a distribution. */
@FunctionalInterface
public interface Delay {
    /** The delay of one message in nanoseconds, {@code >= 0}. */
    long nanos(RandomGenerator random);

    /** No added delay. */
    static Delay none() {
        return random -> 0;
    }

    /** Always the same. */
    static Delay of(Duration delay) {
        return uniform(delay, delay);
    }

    /** Uniformly distributed from least to most. */
    static Delay uniform(Duration least, Duration most) {
        if (least.isNegative() || most.compareTo(least) < 0) {
            throw new IllegalArgumentException("the least delay must be between 0 and the greatest");
        }
        long from = least.toNanos();
        long to = most.toNanos();
        return random -> from == to ? from : random.nextLong(from, to + 1);
    }

    /** A minimum plus an exponentially distributed part with this mean: most are quick, some are very late. */
    static Delay exponential(Duration least, Duration mean) {
        if (least.isNegative() || mean.isNegative()) {
            throw new IllegalArgumentException("delays from " + DurationText.of(least) + " with a mean of "
                    + DurationText.of(mean) + " more; neither may be negative");
        }
        long from = least.toNanos();
        double scale = mean.toNanos();
        return random -> from + (long) (-scale * StrictMath.log(1 - random.nextDouble()));
    }

    /**
     * Spread symmetrically on a logarithmic scale around the median, as measured delays often are: the logarithm is
     * normally distributed with standard deviation sigma.
     */
    static Delay logNormal(Duration median, double sigma) {
        if (median.isNegative() || !(sigma >= 0 && sigma <= 10)) {
            throw new IllegalArgumentException(
                    median.isNegative()
                            ? "the median must not be negative"
                            : "sigma must be between 0 and 10, but is " + sigma);
        }
        double scale = median.toNanos();
        return random -> (long) (scale * StrictMath.exp(sigma * normal(random)));
    }

    /**
     * At least the scale, and with a heavy tail: the probability of more than x is (scale / x)^shape. The mean is
     * infinite unless {@code shape > 1}.
     */
    static Delay pareto(Duration scale, double shape) {
        if (scale.isNegative() || !(shape > 0)) {
            throw new IllegalArgumentException(
                    scale.isNegative() ? "the scale must not be negative" : "shape must be above 0, but is " + shape);
        }
        double least = scale.toNanos();
        return random -> (long) Math.min(1e18, least * StrictMath.pow(1 - random.nextDouble(), -1 / shape));
    }

    /**
     * Draws uniformly from these measured values, in nanoseconds (B. Efron, "Bootstrap methods", 1979).
     *
     * @throws IllegalArgumentException if there is none, or one is negative
     */
    static Delay measured(long... values) {
        long[] copy = values.clone();
        if (copy.length == 0 || LongStream.of(copy).anyMatch(value -> value < 0)) {
            throw new IllegalArgumentException(
                    copy.length + " measured delays; expected at least one, and no negative one");
        }
        return random -> copy[random.nextInt(copy.length)];
    }

    /** Normally distributed; a negative draw counts as 0. */
    static Delay normal(Duration mean, Duration deviation) {
        requireNormal(mean, deviation);
        return random -> deviated(mean, deviation, normal(random));
    }

    /**
     * The same, with this correlation between consecutive messages of a link: a stationary autoregressive process of order 1, made {@linkplain #perLink for each link}.
     */
    static Delay correlated(Duration mean, Duration deviation, double correlation) {
        requireNormal(mean, deviation);
        if (!(Math.abs(correlation) <= 1)) {
            throw new IllegalArgumentException("correlation must be between -1 and 1, but is " + correlation);
        }
        double fresh = StrictMath.sqrt(1 - correlation * correlation);
        return perLink(link -> {
            double[] level = {normal(link.random())};
            return random -> {
                level[0] = correlation * level[0] + fresh * normal(random);
                return deviated(mean, deviation, level[0]);
            };
        });
    }

    /** A delay that may have state: each link of each run gets its own from the maker. Only {@link Faults} can draw from the result. */
    static Delay perLink(Function<Context, Delay> maker) {
        return new PerLinkDelay(maker);
    }

    private static void requireNormal(Duration mean, Duration deviation) {
        if (mean.isNegative() || deviation.isNegative()) {
            throw new IllegalArgumentException("delays with mean " + DurationText.of(mean) + " and deviation "
                    + DurationText.of(deviation) + "; neither may be negative");
        }
    }

    private static long deviated(Duration mean, Duration deviation, double times) {
        return (long) Math.max(0, Math.min(1e18, mean.toNanos() + times * deviation.toNanos()));
    }

    /** A normal deviate that is the same on every machine (G. Box, M. Muller, 1958). */
    private static double normal(RandomGenerator random) {
        double radius = StrictMath.sqrt(-2 * StrictMath.log(1 - random.nextDouble()));
        return radius * StrictMath.cos(2 * StrictMath.PI * random.nextDouble());
    }
}
