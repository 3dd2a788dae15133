package dev.earshot.experiments.report;

import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.statistics.LatencyHistogram;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the runs of one setting that finished. Latencies are pooled by instance, so in a closed loop a slow run that its
 * limit cuts off weighs less than a fast one. It counts only if it has at least half as many latencies as the run that has
 * the most. Under a rate, chance decides how many instances a run has, and not its speed.
 */
@NullMarked
final class FinishedRunCounter {
    /** The number of latencies of each closed loop that was still deciding at its limit. */
    private final List<Long> cutOff = new ArrayList<>();

    private long mostLatencies;
    private int complete;
    private int runs;

    void add(Measurements run, boolean isClosedLoop) {
        runs++;
        if (!run.isFinished()) {
            return;
        }
        if (!isClosedLoop) {
            complete++;
            return;
        }
        long latencies = run.histogram().map(LatencyHistogram::count).orElse(0L);
        mostLatencies = Math.max(mostLatencies, latencies);
        if (run.get(Metric.CUT_OFF) > 0) {
            cutOff.add(latencies);
        } else {
            complete++;
        }
    }

    FinishedRuns count() {
        long longEnough = cutOff.stream().filter(it -> 2 * it >= mostLatencies).count();
        return new FinishedRuns(complete + (int) longEnough, runs);
    }
}
