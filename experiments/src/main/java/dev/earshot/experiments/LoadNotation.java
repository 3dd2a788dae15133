package dev.earshot.experiments;

import dev.earshot.experiments.Parameters.Load;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.text.UnknownFormException;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Reads loads such as {@code window(20)} and {@code rate(100/s) + rate(300/s)@2s..4s}. */
@NullMarked
final class LoadNotation {
    private static final Load NO_ARRIVALS = new Load(Integer.MAX_VALUE, 0);
    private static final Load NO_WINDOW = new Load(0, 0);

    private LoadNotation() {}

    static Load load(String text) {
        String[] terms = text.split("\\+(?![^(]*\\))", -1);
        Load first = step(terms[0].strip());
        if (isPause(first)) {
            throw new IllegalArgumentException("a load cannot begin with a pause; expected a rate or a window above 0");
        }
        NavigableMap<Long, Load> steps = new TreeMap<>();
        for (int i = 1; i < terms.length; i++) {
            String[] parts = terms[i].split("@", -1);
            if (parts.length != 2) {
                throw new IllegalArgumentException("the step '" + terms[i].strip() + "' needs one time, such as @2s");
            }
            Load step = step(parts[0].strip());
            if ((step.rate() > 0 || step.equals(NO_ARRIVALS)) != (first.rate() > 0)) {
                throw new IllegalArgumentException("the steps must be all rates or all windows");
            }
            String[] times = parts[1].split("\\.\\.", 2);
            long from = NamedValues.span(times[0].strip()).toNanos();
            long to = times.length == 1
                    ? Long.MAX_VALUE
                    : NamedValues.span(times[1].strip()).toNanos();
            if (to <= from || steps.higherKey(from) != null) {
                throw new IllegalArgumentException("the times of the steps must rise");
            }
            if (times.length == 2) {
                steps.put(to, steps.isEmpty() ? first : steps.lastEntry().getValue());
            }
            if (from == 0 && isPause(step)) {
                throw new IllegalArgumentException("a pause must begin after the start of the run");
            }
            steps.put(from, step);
        }
        if (!steps.isEmpty() && isPause(steps.lastEntry().getValue())) {
            throw new IllegalArgumentException("the last pause never ends, so give it an interval such as @2s..3s");
        }
        return new Load(first.window(), first.rate(), first.period(), steps);
    }

    private static boolean isPause(Load step) {
        return step.equals(NO_ARRIVALS) || step.equals(NO_WINDOW);
    }

    private static Load step(String text) {
        NamedValues call = NamedValues.of(text);
        if (call.is("window", 1) && call.value(0, "size").equals("0")) {
            return NO_WINDOW;
        }
        return call.is("rate", 1) && call.values().get(0).matches("0+(\\.0+)?/s") ? NO_ARRIVALS : steady(text);
    }

    private static Load steady(String text) {
        NamedValues call = NamedValues.of(text);
        if (text.equals("sequential")) {
            return new Load(1, 0);
        } else if (call.is("window", 1)) {
            return new Load(NamedValues.count(call.value(0, "size"), 1), 0);
        } else if (call.is("rate", 1)) {
            return new Load(
                    Integer.MAX_VALUE, FaultNotation.perSecond(call.values().get(0)));
        } else if (call.is("every", 1)) {
            long period = call.span(0, "period").toNanos();
            if (period == 0) {
                throw new IllegalArgumentException("the period must be above 0");
            }
            return Load.periodic(period);
        }
        throw text.contains("@")
                ? new IllegalArgumentException("the first load begins at once, so leave out its @ and time")
                : new UnknownFormException(text);
    }
}
