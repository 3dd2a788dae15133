package dev.earshot.experiments.report;

import dev.earshot.experiments.GridAxis;
import dev.earshot.runtime.notation.NamedValues;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads the values of a key or an argument as places on the x axis of a plot. */
@NullMarked
final class AxisValues {
    private AxisValues() {}

    /** A time in milliseconds, or a number. */
    static Optional<Double> number(String text) {
        try {
            return Optional.of(NamedValues.span(text).toNanos() / 1e6);
        } catch (IllegalArgumentException e) {
            try {
                return Optional.of(NamedValues.number(text));
            } catch (IllegalArgumentException none) {
                return Optional.empty();
            }
        }
    }

    /** Whether the values lie on one scale. A warm-up is a number of instances or a time, and the two share none. */
    static boolean isNumeric(List<String> values) {
        return values.stream().allMatch(text -> number(text).isPresent())
                && values.stream()
                                .filter(text -> !text.equals("0"))
                                .map(AxisValues::isTime)
                                .distinct()
                                .count()
                        <= 1;
    }

    /** The name of the axis, with the unit if its values are times. */
    static String heading(GridAxis axis) {
        boolean time = isNumeric(axis.values()) && axis.values().stream().anyMatch(AxisValues::isTime);
        return axis.name() + (time ? " in ms" : "");
    }

    /** Whether these numeric values are above 0, and differ tenfold. */
    static boolean spansDecade(List<String> texts) {
        double[] values = texts.stream()
                .mapToDouble(text -> number(text).orElseThrow())
                .sorted()
                .toArray();
        return values[0] > 0 && values[values.length - 1] / values[0] >= 10;
    }

    private static boolean isTime(String text) {
        return text.matches(".*[smh]");
    }
}
