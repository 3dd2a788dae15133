package dev.earshot.experiments.statistics;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A lower confidence bound that holds for any distribution, and for any number of runs, however it was chosen. It is
 * weak, but rules out with two runs a value that is a hundred times too slow.
 *
 * <p>No figure of a run is negative. So by Markov's inequality, the product of k figures, each divided by their
 * expectation, reaches 1 / risk with a probability of at most the risk. For a mean the figure is the run's mean, and for a
 * quantile it is the share of the run's instances that lie beyond it. With a risk of 0.1 %, two runs with means of 8 s show
 * a mean of at least 253 ms.
 */
@NullMarked
final class MarkovBound {
    private MarkovBound() {}

    /**
     * The bound, in nanoseconds.
     *
     * @param runs independent, and with equally many instances
     */
    static double of(List<LatencyHistogram> runs, LatencyStatistic statistic, double risk) {
        double slack = StrictMath.pow(risk, 1.0 / runs.size());
        if (statistic.isMean()) {
            double logarithm = runs.stream()
                    .mapToDouble(run -> StrictMath.log(run.sum() / (double) run.count()))
                    .average()
                    .orElseThrow();
            return slack * StrictMath.exp(logarithm);
        }
        double beyond = (1 - statistic.part()) / slack;
        return beyond >= 1
                ? 0
                : runs.stream().mapToDouble(run -> run.at(1 - beyond)).min().orElseThrow();
    }
}
