package dev.earshot.runtime.notation;

import dev.earshot.runtime.text.UnknownFormException;
import dev.earshot.specs.api.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A model or a policy as text: a name with values, some of which have labels, as in
 * {@code log-normal(median 5ms, sigma 0.5)}.
 *
 * @param name what comes before the parenthesis, or all of it
 * @param values what is between the parentheses, split at commas
 * @hidden
 */
@Internal
public record NamedValues(String name, List<String> values) {
    private static final Pattern FORM = Pattern.compile("([A-Za-z][A-Za-z-]*)\\s*(?:\\((.*)\\))?");
    private static final Pattern SPAN =
            Pattern.compile("([0-9]{1,12}(?:\\.[0-9]{1,9})?|\\.[0-9]{1,9})(ns|us|ms|s|m|h)");

    /** Parses the text as a call; any other text becomes a name without values. */
    public static NamedValues of(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            return new NamedValues(text.strip(), List.of());
        }
        List<String> values = new ArrayList<>();
        if (form.group(2) != null) {
            for (String value : form.group(2).split(",", -1)) {
                values.add(value.strip());
            }
        }
        return new NamedValues(form.group(1), values);
    }

    /** Whether it has this name and this many values. */
    public boolean is(String wanted, int count) {
        return name.equals(wanted) && values.size() == count;
    }

    /** The value with this label, or else the one in this place. */
    public String value(int place, String label) {
        return values.stream()
                .filter(value -> value.startsWith(label + " "))
                .map(value -> value.substring(label.length()).strip())
                .findFirst()
                .orElse(values.get(place));
    }

    /**
     * A value with this label, as a time.
     *
     * @throws IllegalArgumentException if it is not one
     */
    public Duration span(int place, String label) {
        return span(value(place, label));
    }

    /**
     * A value with this label, as a number.
     *
     * @throws IllegalArgumentException if it is not one
     */
    public double number(int place, String label) {
        return number(value(place, label));
    }

    /**
     * A time such as {@code 5ms}, {@code 1.5s} or {@code 20 ms}.
     *
     * @throws IllegalArgumentException if it is not one
     */
    public static Duration span(String text) {
        Matcher span = SPAN.matcher(QuantityNormaliser.canonical(text));
        if (!span.matches()) {
            throw new IllegalArgumentException(
                    text.matches("[0-9]{1,12}(\\.[0-9]{1,9})?")
                            ? "'" + text + "' needs a unit, such as " + text + "ms"
                            : "'" + text + "' is not a time; expected a number and ns, us, ms, s or m, such as 20ms");
        }
        return Duration.ofNanos(
                Math.round(Double.parseDouble(span.group(1)) * QuantityNormaliser.nanos(span.group(2))));
    }

    /**
     * The text as a time, where that is the form without a name.
     *
     * @throws IllegalArgumentException if it does not even begin like a time, or is not one
     */
    public static Duration plain(String text) {
        if (!text.isEmpty() && (Character.isDigit(text.charAt(0)) || text.charAt(0) == '.')) {
            return span(text);
        }
        throw new UnknownFormException(text);
    }

    /**
     * A number, or a percentage as a fraction.
     *
     * @throws IllegalArgumentException if it is not one
     */
    public static double number(String text) {
        try {
            double value = Double.parseDouble(QuantityNormaliser.canonical(text));
            if (!Double.isNaN(value) && !Double.isInfinite(value)) {
                return value;
            }
        } catch (NumberFormatException e) {
            // said below
        }
        throw new IllegalArgumentException("'" + text + "' is not a number");
    }

    /**
     * A whole number.
     *
     * @throws IllegalArgumentException if it is not one, or below the least
     */
    public static int count(String text, int least) {
        try {
            int value = Integer.parseInt(text);
            if (value >= least) {
                return value;
            }
        } catch (NumberFormatException e) {
            // said below
        }
        throw new IllegalArgumentException("expected a whole number of at least " + least + ", but got '" + text + "'");
    }
}
