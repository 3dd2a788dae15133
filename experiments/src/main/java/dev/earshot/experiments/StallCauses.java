package dev.earshot.experiments;

import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.QuantityNormaliser;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
 */
@NullMarked
public record StallCauses(List<String> causes, long timeout, long limit, long outage, boolean byJitter) {
    private static final Pattern TIME = Pattern.compile("(?<![\\w.])[0-9]*\\.?[0-9]+(ns|us|ms|s|m)\\b");
    private static final Pattern LONG_TAIL = Pattern.compile("log-normal|pareto|measured|trace|sigma|class:");
    private static final Pattern RANDOM = Pattern.compile("random\\([^)]*\\)");

    /** Of the setting with these values. */
    public static StallCauses of(Function<Key, String> values) {
        long limit = QuantityNormaliser.parse(values.apply(Key.LIMIT), NamedValues::span)
                .toNanos();
        Matcher time = TIME.matcher(values.apply(Key.TIMEOUT));
        boolean changesAtRandom = values.apply(Key.CHANGE_AT).contains("uniform");
        return new StallCauses(
                Stream.of(Key.values())
                        .filter(key -> isCause(key, values.apply(key)) || (key == Key.LATER_DELAY && changesAtRandom))
                        .map(values)
                        .toList(),
                time.find() ? NamedValues.span(time.group()).toNanos() : limit,
                limit,
                RANDOM.matcher(values.apply(Key.PAUSE) + values.apply(Key.PARTITION))
                        .results()
                        .mapToLong(fault ->
                                NamedValues.of(fault.group()).span(1, "lasting").toNanos())
                        .max()
                        .orElse(0),
                (values.apply(Key.DELAY) + values.apply(Key.LATER_DELAY)).contains("matrix")
                        || !values.apply(Key.CATCH_UP).equals(Key.CATCH_UP.byDefault()));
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
