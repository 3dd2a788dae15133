package dev.earshot.experiments;

import dev.earshot.experiments.statistics.LatencyHistogram;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.QuantityNormaliser;
import dev.earshot.runtime.text.UnknownFormException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What could make a round of a setting wait out its timeout, however rarely. It is read from the values of the keys,
 * which are all that a stored study has.
 *
 * @param causes the values that can lose a message or hold it back for long
 * @param timeout the first time in the timeout policy, in nanoseconds; the limit if it has none
 * @param limit in nanoseconds
 * @param outage how long a random pause or partition lasts, in nanoseconds; no timeout shortens it
 * @param byJitter whether varying delays are a cause too: a matrix may hold samples with a long tail, and a round that
 *     is not swift closes when a message overtakes another
 * @param lasting how long the longest random fault lasts, in nanoseconds; infinite if it may last for the rest of a run
 * @param burst how many messages of a link the longest kind of burst loses, on average
 * @param openLoop whether instances arrive whatever becomes of the earlier ones
 * @param change when the network changes to other delays or losses, if that time is random
 * @param crashRate how many random crashes of one process begin in a nanosecond
 * @param n the number of processes
 */
@NullMarked
public record StallCauses(
        List<String> causes,
        long timeout,
        long limit,
        long outage,
        boolean byJitter,
        double lasting,
        double burst,
        boolean openLoop,
        Optional<TimeRange> change,
        double crashRate,
        int n) {
    /** A time that is drawn uniformly between these, in nanoseconds. */
    public record TimeRange(long earliest, long latest) {}

    private static final Pattern TIME = Pattern.compile("(?<![\\w.])[0-9]*\\.?[0-9]+(ns|us|ms|s|m)\\b");
    private static final Pattern LONG_TAIL = Pattern.compile("log-normal|pareto|measured|trace|sigma|class:");
    private static final Pattern RANDOM = Pattern.compile("random\\([^)]*\\)");
    private static final Pattern BURSTS = Pattern.compile("(bursts|gilbert-elliott)\\([^)]*\\)");
    private static final Pattern RANDOM_START = Pattern.compile("start[\\s=:]+random");

    /** Of the setting with these values. */
    public static StallCauses of(Function<Key, String> values) {
        long limit = QuantityNormaliser.parse(values.apply(Key.LIMIT), NamedValues::span)
                .toNanos();
        Matcher time = TIME.matcher(values.apply(Key.TIMEOUT));
        boolean changesAtRandom = values.apply(Key.CHANGE_AT).contains("uniform");
        long outage = longestRandom(values.apply(Key.PAUSE) + values.apply(Key.PARTITION));
        String delays = values.apply(Key.DELAY) + values.apply(Key.LATER_DELAY);
        return new StallCauses(
                Stream.of(Key.values())
                        .filter(key -> isCause(key, values.apply(key)) || (key == Key.LATER_DELAY && changesAtRandom))
                        .map(values)
                        .toList(),
                time.find() ? NamedValues.span(time.group()).toNanos() : limit,
                limit,
                outage,
                delays.contains("matrix") || !values.apply(Key.CATCH_UP).equals(Key.CATCH_UP.byDefault()),
                changesAtRandom || RANDOM_START.matcher(delays).find()
                        ? Double.POSITIVE_INFINITY
                        : (double) Math.max(outage, longestRandom(values.apply(Key.CRASH))),
                BURSTS.matcher(values.apply(Key.LOSS) + values.apply(Key.LATER_LOSS))
                        .results()
                        .mapToDouble(loss -> QuantityNormaliser.parse(loss.group(), StallCauses::burstLength))
                        .max()
                        .orElse(0),
                values.apply(Key.LOAD).contains("rate")
                        || values.apply(Key.LOAD).contains("every"),
                changesAtRandom
                                && Stream.of(Key.LATER_DELAY, Key.LATER_LOSS)
                                        .anyMatch(key -> !values.apply(key).equals(key.byDefault()))
                        ? Optional.of(QuantityNormaliser.parse(values.apply(Key.CHANGE_AT), StallCauses::range))
                        : Optional.empty(),
                randomTimes(values.apply(Key.CRASH), 0, "every")
                        .mapToDouble(every -> 1 / (double) Math.max(1, every))
                        .sum(),
                Integer.parseInt(values.apply(Key.N).strip()));
    }

    private static TimeRange range(String uniform) {
        NamedValues call = NamedValues.of(uniform);
        if (!call.is("uniform", 2)) {
            throw new UnknownFormException(uniform);
        }
        return new TimeRange(
                call.span(0, "least").toNanos(), call.span(1, "most").toNanos());
    }

    /** The probability that a random change of the network comes within a run of this length. */
    public double chanceOfChange(double nanos) {
        return change.filter(range -> nanos > range.earliest())
                .map(range ->
                        Math.min(1, (nanos - (double) range.earliest()) / (double) (range.latest() - range.earliest())))
                .orElse(0.0);
    }

    private static long longestRandom(String faults) {
        return randomTimes(faults, 1, "lasting").max().orElse(0);
    }

    /** One of the two times of each random fault, in nanoseconds. */
    private static LongStream randomTimes(String faults, int position, String name) {
        return RANDOM.matcher(faults)
                .results()
                .mapToLong(fault -> QuantityNormaliser.parse(fault.group(), call -> timeOf(call, position, name)));
    }

    private static long timeOf(String random, int position, String name) {
        NamedValues call = NamedValues.of(random);
        if (!call.is("random", 2)) {
            throw new UnknownFormException(random);
        }
        return call.span(position, name).toNanos();
    }

    private static double burstLength(String loss) {
        NamedValues call = NamedValues.of(loss);
        return call.is("bursts", 2) ? call.number(1, "length") : 1 / call.number(1, "to-good");
    }

    /** What one event could add to the latency of one instance, in nanoseconds, if rounds get this timeout. */
    public double costToOneInstance(double given) {
        return Math.min((double) limit, Math.max(given, (double) outage));
    }

    /**
     * What one event could add to the sum of a run's latencies, in nanoseconds. A fault that lasts costs each instance
     * that it meets a timeout, up to all of the run. A closed loop slows down meanwhile, so it meets fewer.
     *
     * @param given the timeout that rounds get
     * @param latencies of the run's instances
     * @param nanos the time in which the run had them
     */
    public double costToOneRun(double given, LatencyHistogram latencies, double nanos) {
        double one = costToOneInstance(given);
        if ((lasting == 0 && burst == 0) || latencies.sum() == 0 || !(nanos > 0)) {
            return one;
        }
        double count = (double) latencies.count();
        // Little's law
        double open = Math.max(1, latencies.sum() / nanos);
        double later = openLoop ? lasting * count / nanos : lasting * open / Math.max(given, latencies.sum() / count);
        double met = Math.min(count, Math.max(burst, lasting == 0 ? 1 : open + later));
        return openLoop ? met * one : Math.max(met * Math.min((double) limit, given), Math.min(met, open) * one);
    }

    private static boolean isCause(Key key, String value) {
        return switch (key) {
            case LOSS, LATER_LOSS -> !value.matches("same|[0.]+");
            case BANDWIDTH, ADVERSARY, PARTITION, PAUSE -> !value.equals(key.byDefault());
            case CHANGE_AT -> value.contains("uniform");
            case CRASH -> value.contains("@") || value.contains("random");
            case DELAY, LATER_DELAY, JOURNAL -> LONG_TAIL.matcher(value).find();
            default -> false;
        };
    }
}
