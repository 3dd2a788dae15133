package dev.earshot.runtime.notation;

import dev.earshot.specs.api.Internal;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Numbers, times and percentages as people type them, rewritten in the one spelling that the parsers read.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class QuantityNormaliser {
    private static final Map<String, String> UNITS = units();
    private static final Map<String, Long> NANOS = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L);

    private static final Pattern NO_BREAK_SPACE = Pattern.compile("[\u00A0\u2007\u2009\u202F]");
    private static final Pattern WITH_UNIT = Pattern.compile("(?<=[0-9])\\s*(\\p{L}++)(?![0-9-])");
    private static final Pattern PERCENTAGE = Pattern.compile("(?<![\\w.,])([0-9]{0,12}\\.?[0-9]{1,12})\\s*%");
    private static final Pattern PERCENTAGE_AFTER_COMMA =
            Pattern.compile("(?<=[^0-9],|\\.[0-9]{1,12},)([0-9]{0,12}\\.?[0-9]{1,12})\\s*%");
    private static final Pattern COMMA =
            Pattern.compile("(?<!\\w|[0-9]\\.)([0-9]{1,12}),([0-9]{1,12})(?![0-9]|\\.[0-9])");
    private static final Pattern THOUSANDS = Pattern.compile("[1-9][0-9]{0,2},[0-9]{3}");

    private QuantityNormaliser() {}

    private static Map<String, String> units() {
        Map<String, String> units = new HashMap<>();
        for (String line : List.of(
                "ns nsec nsecs nanos nanosecond nanoseconds",
                "us \u00B5s \u03BCs usec usecs \u00B5sec \u03BCsec micros microsecond microseconds",
                "ms msec msecs millis millisecond milliseconds",
                "s sec secs second seconds",
                "m min mins minute minutes",
                "h hour hours")) {
            List<String> words = List.of(line.split(" "));
            words.forEach(word -> units.put(word, words.get(0)));
        }
        return Map.copyOf(units);
    }

    /** The symbol of a unit of time in any of its spellings: ns, us, ms, s, m or h. */
    public static Optional<String> unit(String word) {
        return Optional.ofNullable(UNITS.get(word.toLowerCase(Locale.ROOT)));
    }

    /** The nanoseconds in a unit whose symbol {@link #unit} gave. */
    public static long nanos(String symbol) {
        Long nanos = NANOS.get(symbol);
        if (nanos == null) {
            throw new IllegalArgumentException("'" + symbol + "' is not a unit of time");
        }
        return nanos;
    }

    /**
     * The text with {@code 20 ms} as {@code 20ms}, {@code 10 %} as {@code 0.1} and {@code 0,4} as {@code 0.4}. Commas
     * stay in a text with parentheses, where they may separate values, and in {@code 1,000}, which can mean two things.
     */
    public static String canonical(String text) {
        String spaced = NO_BREAK_SPACE.matcher(text).replaceAll(" ").strip();
        String pointed = spaced.contains("(") ? spaced : withDecimalPoints(spaced);
        String timed = WITH_UNIT
                .matcher(pointed)
                .replaceAll(found -> unit(found.group(1)).orElse(found.group()));
        String once = PERCENTAGE.matcher(timed).replaceAll(QuantityNormaliser::fraction);
        return PERCENTAGE_AFTER_COMMA.matcher(once).replaceAll(QuantityNormaliser::fraction);
    }

    /**
     * What the parser makes of the text or, if it refuses that, of the text with its commas between digits as decimal
     * points. So {@code uniform(0,5ms, 2ms)} is read, and {@code bursts(0,5)} has two values.
     *
     * @throws IllegalArgumentException the parser's first one, if it refuses both
     */
    public static <T> T parse(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException first) {
            String pointed = withDecimalPoints(text);
            if (pointed.equals(text)) {
                throw first;
            }
            try {
                return parser.apply(pointed);
            } catch (IllegalArgumentException second) {
                first.addSuppressed(second);
                throw first;
            }
        }
    }

    private static String withDecimalPoints(String text) {
        Matcher comma = COMMA.matcher(text);
        return comma.replaceAll(found ->
                THOUSANDS.matcher(found.group()).matches() ? found.group() : found.group(1) + "." + found.group(2));
    }

    private static String fraction(MatchResult percentage) {
        return new BigDecimal(percentage.group(1))
                .movePointLeft(2)
                .stripTrailingZeros()
                .toPlainString();
    }
}
