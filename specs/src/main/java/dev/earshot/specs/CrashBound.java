package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A linear bound on the number of crashes: {@code divisor * crashes <= constant + the sum of the multiples}.
 *
 * <p>"fewer than (n - f)/2" is {@code 2 * crashes <= -1 + n - f}.
 *
 * @param multiples the factor of n and of each parameter, by its name
 * @hidden
 */
@Internal
@NullMarked
public record CrashBound(int divisor, long constant, Map<String, Long> multiples) {
    /** The name of the size of the group. */
    public static final String N = "n";

    private static final String NUMBER = "\\d{1,6}";
    private static final String NAME = "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*";
    private static final String TERM = "(?:(?:" + NUMBER + "\\*?)?" + NAME + "|" + NUMBER + ")";
    private static final String SUM = TERM + "(?:[+-]" + TERM + "){0,15}";

    /** The text without blanks. A sum is divided as a whole, so it needs parentheses for that. */
    private static final Pattern AMOUNT =
            Pattern.compile("(" + SUM + ")|(?:(" + TERM + ")|\\((" + SUM + ")\\))/([1-9]\\d{0,5})");

    private static final Pattern SUMMAND = Pattern.compile("([+-]?)(?=[^+-])(" + NUMBER + ")?\\*?(" + NAME + ")?");
    private static final Pattern BOUND = Pattern.compile("(fewer than|at most) (.+)");

    /** Copies the map. */
    public CrashBound {
        multiples = Collections.unmodifiableMap(new LinkedHashMap<>(multiples));
    }

    /** The bound of a text such as "fewer than n/2" or "at most f"; empty if the text has another form. */
    public static Optional<CrashBound> parse(String text) {
        Matcher bound = BOUND.matcher(text);
        if (!bound.matches()) {
            return Optional.empty();
        }
        Matcher amount = AMOUNT.matcher(bound.group(2).replaceAll(" *([-+*/()]) *", "$1"));
        if (!amount.matches()) {
            return Optional.empty();
        }
        boolean isDivided = amount.group(4) != null;
        String sum = !isDivided ? amount.group(1) : amount.group(2) != null ? amount.group(2) : amount.group(3);
        long constant = bound.group(1).equals("fewer than") ? -1 : 0;
        Map<String, Long> multiples = new LinkedHashMap<>();
        for (Matcher summand = SUMMAND.matcher(sum); summand.find(); ) {
            long factor = Long.parseLong(summand.group(1) + (summand.group(2) == null ? "1" : summand.group(2)));
            if (summand.group(3) == null) {
                constant += factor;
            } else {
                multiples.merge(summand.group(3), factor, Long::sum);
            }
        }
        return Optional.of(new CrashBound(isDivided ? Integer.parseInt(amount.group(4)) : 1, constant, multiples));
    }

    /** The most crashes that it allows among n processes; negative if it does not even allow 0. */
    public long most(int n, Map<String, Integer> parameters) {
        long sum = constant;
        for (Map.Entry<String, Long> multiple : multiples.entrySet()) {
            sum += multiple.getValue()
                    * (multiple.getKey().equals(N) ? n : parameters.getOrDefault(multiple.getKey(), 0));
        }
        return Math.floorDiv(sum, divisor);
    }
}
