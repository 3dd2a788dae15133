package dev.earshot.runtime.experiment;

import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.statistics.Interval;
import dev.earshot.runtime.statistics.Quantiles;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides when a setting has enough runs: a quantile of the latency over runs is known within a relative error, with 95
 * % confidence.
 *
 * <p>Repeated checks stop too early more than 5 % of the time. So checks are rare, and use the conservative interval of
 * {@link Quantiles}.
 *
 * @param part which quantile, 0.5 for the median
 * @param within the relative error, above 0
 */
public record StoppingRule(double part, double within) {
    static final String ALLOWED = "a quantile and how exactly it is to be known, as in p50 within 5%";

    private static final Pattern FORM = Pattern.compile("p([0-9]{1,2})\\s+within\\s+([0-9.]+)\\s*%");

    static StoppingRule of(String text) {
        Matcher form = FORM.matcher(text.replace(',', '.'));
        if (!form.matches() || form.group(1).matches("0+")) {
            throw new IllegalArgumentException("there is no such condition");
        }
        double within = NamedValues.number(form.group(2)) / 100;
        if (!(within > 0)) {
            throw new IllegalArgumentException("nothing is ever known within 0%");
        }
        return new StoppingRule(Double.parseDouble(form.group(1)) / 100, within);
    }

    /** Whether these latencies are enough. */
    public boolean holds(double... latencies) {
        Interval interval = Quantiles.of(latencies).interval(part);
        return interval.relativeError() <= within;
    }
}
