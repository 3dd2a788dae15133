package dev.earshot.experiments;

import dev.earshot.experiments.latency.DelayTrait;
import dev.earshot.experiments.statistics.LatencyHistogram;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.QuantityNormaliser;
import dev.earshot.runtime.text.UnknownFormException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What could make a round of a setting wait out its timeout, however rarely. It is read from the values of the keys
 * and the {@link SettingTraits}, which are all that a stored study has.
 *
 * @param causes the values that can lose a message or hold it back for long
 * @param timeout the first timeout, in nanoseconds; the limit if it is unknown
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

    private static final Pattern RANDOM = Pattern.compile("random\\([^)]*\\)");
    private static final Pattern BURSTS = Pattern.compile("(bursts|gilbert-elliott)\\([^)]*\\)");

    /** Of the setting with these values and traits. */
    public static StallCauses of(Function<Key, String> values, SettingTraits traits) {
        long limit = QuantityNormaliser.parse(values.apply(Key.LIMIT), NamedValues::span)
                .toNanos();

        boolean changesAtRandom = values.apply(Key.CHANGE_AT).contains("uniform");
        long outage = longestRandom(values.apply(Key.PAUSE) + values.apply(Key.PARTITION));

        return new StallCauses(
                Stream.of(Key.values())
                        .filter(key ->
                                isCause(key, values.apply(key), traits) || (key == Key.LATER_DELAY && changesAtRandom))
                        .map(values)
                        .toList(),
                traits.firstTimeout() == 0 ? limit : Math.min(limit, traits.firstTimeout()),
                limit,
                outage,
                traits.has(DelayTrait.MATRIX) || !values.apply(Key.CATCH_UP).equals(Key.CATCH_UP.byDefault()),
                changesAtRandom || traits.has(DelayTrait.RANDOM_START)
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
        double met = instancesMet(given, latencies, nanos);
        if (met == 1) {
            return one;
        }
        return openLoop
                ? met * one
                : Math.max(met * Math.min((double) limit, given), Math.min(met, open(latencies, nanos)) * one);
    }

    /** How many instances of such a run one event could meet; 1 unless a fault lasts. */
    public double instancesMet(double given, LatencyHistogram latencies, double nanos) {
        if ((lasting == 0 && burst == 0) || latencies.sum() == 0 || !(nanos > 0)) {
            return 1;
        }
        double count = (double) latencies.count();
        double open = open(latencies, nanos);
        double later = openLoop ? lasting * count / nanos : lasting * open / Math.max(given, latencies.sum() / count);
        return Math.min(count, Math.max(burst, lasting == 0 ? 1 : open + later));
    }

    /** How many instances are open at a time, by Little's law. */
    private static double open(LatencyHistogram latencies, double nanos) {
        return Math.max(1, latencies.sum() / nanos);
    }

    private static boolean isCause(Key key, String value, SettingTraits traits) {
        return switch (key) {
            case LOSS, LATER_LOSS -> !value.matches("same|[0.]+");
            case BANDWIDTH, ADVERSARY, PARTITION, PAUSE -> !value.equals(key.byDefault());
            case CHANGE_AT -> value.contains("uniform");
            case CRASH -> value.contains("@") || value.contains("random");
            case DELAY, LATER_DELAY, JOURNAL -> traits.has(DelayTrait.LONG_TAIL);
            default -> false;
        };
    }
}
