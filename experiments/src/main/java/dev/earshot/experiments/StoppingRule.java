package dev.earshot.experiments;

import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.Quantiles;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.text.UnknownFormException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides when a setting has enough runs: the mean or a quantile of the latencies is known within a relative error, with
 * 95 % confidence. Repeated checks stop too early more than 5 % of the time, so they are rare.
 *
 * @param within the relative error, above 0
 */
public record StoppingRule(LatencyStatistic statistic, double within) {
    static final String ALLOWED = "mean, gap or a quantile, and how exactly it is to be known, as in p50 within 5%";
    private static final Pattern FORM =
            Pattern.compile("(mean|gap|p[0-9]{1,2}(?:\\.[0-9]{1,4})?)\\s+within\\s+([0-9.]+)\\s*%");

    static StoppingRule of(String text) {
        Matcher form = FORM.matcher(text.replace(',', '.'));
        if (!form.matches() || form.group(1).matches("p[0.]+")) {
            throw new UnknownFormException(text);
        }
        double within = NamedValues.number(form.group(2)) / 100;
        if (!(within > 0)) {
            throw new IllegalArgumentException("the precision must be above 0%");
        }
        return new StoppingRule(LatencyStatistic.of(form.group(1)), within);
    }

    /** Whether these instances are enough. A mean allows for timeouts that have not expired yet. */
    public boolean holds(PooledLatencies pool) {
        // stored shards have just the runs that this formula asked for
        double error = statistic.isMean()
                ? StrictMath.hypot(pool.sampledMean().relativeError(), pool.unseen(CostRatio.RISK))
                : pool.interval(statistic).relativeError();
        return error <= within;
    }

    /** Whether these latencies, one for each run, are enough for a quantile. */
    public boolean holds(double... latencies) {
        return Quantiles.of(latencies).interval(statistic.part()).relativeError() <= within;
    }
}
