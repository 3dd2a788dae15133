package dev.earshot.protocols.progress;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Evaluates the bounds of a {@link ProgressLine}, such as {@code (2*n - f)/3} or {@code ite(a < b, b, a)}. */
@NullMarked
final class Arithmetic {
    private final String text;
    private final Map<String, Integer> values;
    private int at;

    private Arithmetic(String text, Map<String, Integer> values) {
        this.text = text.replace(" ", "");
        this.values = values;
    }

    /** Division is exact. */
    static double value(String text, Map<String, Integer> values) {
        Arithmetic parser = new Arithmetic(text + "$", values);
        return parser.sumBefore("$");
    }

    private double sumBefore(String end) {
        double sum = product();
        while (!takes(end)) {
            if (takes("+")) {
                sum += product();
            } else if (takes("-")) {
                sum -= product();
            } else {
                throw new AssertionError("expected " + end + " at " + at + " of " + text);
            }
        }
        return sum;
    }

    private double product() {
        double product = factor();
        while (true) {
            if (takes("*")) {
                product *= factor();
            } else if (takes("/")) {
                product /= factor();
            } else {
                return product;
            }
        }
    }

    private double factor() {
        if (takes("ite(")) {
            boolean isLess = sumBefore("<") < sumBefore(",");
            double then = sumBefore(",");
            double otherwise = sumBefore(")");
            return isLess ? then : otherwise;
        }
        if (takes("(")) {
            return sumBefore(")");
        }
        int from = at;
        while (Character.isLetterOrDigit(text.charAt(at))) {
            at++;
        }
        String word = text.substring(from, at);
        return word.matches("\\d+") ? Integer.parseInt(word) : Objects.requireNonNull(values.get(word), text);
    }

    private boolean takes(String token) {
        boolean isNext = text.startsWith(token, at);
        at += isNext ? token.length() : 0;
        return isNext;
    }
}
