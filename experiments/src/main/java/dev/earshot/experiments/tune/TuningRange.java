package dev.earshot.experiments.tune;

import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.QuantityNormaliser;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value of a key in which one number or time varies, as in {@code backoff(1ms..1s, factor 2, cap 2s)}. */
public final class TuningRange {
    private static final String END = "([0-9]+(?:\\.[0-9]+)?(?: ?(?:ns|us|µs|ms|s|min|m|%)(?![a-z]))?)";
    private static final Pattern BARE = Pattern.compile(END + " ?\\.\\. ?" + END);
    private static final Pattern BRACED = Pattern.compile("\\{" + BARE.pattern() + "\\}");
    private static final int DIGITS = 3;

    private final String before;
    private final String after;
    private final double low;
    private final double high;
    private final boolean time;
    private final boolean whole;

    private TuningRange(String before, String first, String last, String after) {
        this.before = before;
        this.after = after;
        this.low = number(first);
        this.high = number(last);
        this.time = isTime(last);
        this.whole = (first + last).matches("[0-9]+");
        if (isTime(first) != time) {
            throw new IllegalArgumentException("only one end is a time; give both a unit, as in 10ms..1s");
        }
        if (!(low < high)) {
            throw new IllegalArgumentException(first + " is not below " + last + "; write the lower end first");
        }
    }

    /**
     * Reads one. Braces mark the range in a value that has {@code ..} elsewhere.
     *
     * @throws IllegalArgumentException unless it has exactly one range
     */
    public static TuningRange of(String text) {
        Matcher range = (text.contains("{") ? BRACED : BARE).matcher(text);
        if (range.results().count() != 1 || !range.find(0)) {
            throw new IllegalArgumentException(
                    "it needs one range such as 10ms..1s; among several, put the one to search in braces");
        }
        return new TuningRange(
                text.substring(0, range.start()), range.group(1), range.group(2), text.substring(range.end()));
    }

    /**
     * From the least to the largest of these values, between two texts; empty unless they are several plain times or
     * numbers.
     */
    public static Optional<TuningRange> spanning(String before, List<String> values, String after) {
        if (!values.stream().allMatch(text -> text.matches(END))
                || values.stream().map(TuningRange::number).distinct().count() < 2
                || values.stream().map(TuningRange::isTime).distinct().count() > 1) {
            return Optional.empty();
        }
        List<String> sorted = values.stream()
                .sorted(Comparator.comparingDouble(TuningRange::number))
                .toList();
        return Optional.of(new TuningRange(before, sorted.get(0), sorted.get(sorted.size() - 1), after));
    }

    private static boolean isTime(String text) {
        return Character.isLetter(text.charAt(text.length() - 1));
    }

    /** Times are in milliseconds. */
    private static double number(String text) {
        String plain = QuantityNormaliser.canonical(text);
        return isTime(text) ? NamedValues.plain(plain).toNanos() / 1e6 : NamedValues.number(plain);
    }

    /** The lower end. */
    public double low() {
        return low;
    }

    /** The upper end. */
    public double high() {
        return high;
    }

    /** The value of the key at a point. */
    public String text(double point) {
        return before + BigDecimal.valueOf(point).stripTrailingZeros().toPlainString() + (time ? "ms" : "") + after;
    }

    /** At most this many round points with both ends, at equal ratios; at equal distances if they begin at 0. */
    NavigableSet<Double> points(double from, double to, int count) {
        NavigableSet<Double> points = new TreeSet<>(List.of(from, to));
        MathContext digits = new MathContext(DIGITS + (int) Math.log10(high / (high - low)));
        for (int i = 1; i < count - 1; i++) {
            double part = i / (count - 1.0);
            boolean linear = from == 0 || (whole && to - from < count);
            double exact = linear ? from + part * (to - from) : from * StrictMath.pow(to / from, part);
            double round = whole ? Math.rint(exact) : new BigDecimal(exact, digits).doubleValue();
            points.add(Math.max(from, Math.min(to, time ? Math.rint(round * 1e6) / 1e6 : round)));
        }
        return points;
    }
}
