package dev.earshot.runtime.experiment;

import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.Spelling;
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
 */
@NullMarked
public record Stalls(List<String> causes, long timeout, long limit) {
    private static final Pattern TIME = Pattern.compile("(?<![\\w.])[0-9]*\\.?[0-9]+(ns|us|ms|s|m)\\b");
    private static final Pattern LONG_TAIL = Pattern.compile("log-normal|pareto|measured|trace|sigma|class:");

    /** Of the setting with these values. */
    public static Stalls of(Function<Key, String> values) {
        long limit = Spelling.parse(values.apply(Key.LIMIT), NamedValues::span).toNanos();
        Matcher time = TIME.matcher(values.apply(Key.TIMEOUT));
        return new Stalls(
                Stream.of(Key.values())
                        .filter(key -> isCause(key, values.apply(key)))
                        .map(values)
                        .toList(),
                time.find() ? NamedValues.span(time.group()).toNanos() : limit,
                limit);
    }

    private static boolean isCause(Key key, String value) {
        return switch (key) {
            case LOSS, LATER_LOSS -> !value.matches("same|[0.]+");
            case BANDWIDTH, ADVERSARY, PARTITION, PAUSE -> !value.equals(key.byDefault());
            case CRASH -> value.contains("@") || value.contains("random");
            case DELAY, LATER_DELAY, JOURNAL -> LONG_TAIL.matcher(value).find();
            default -> false;
        };
    }
}
