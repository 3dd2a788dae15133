package dev.earshot.experiments.latency;

import dev.earshot.runtime.faults.Links;
import java.util.Arrays;

/** Delays that are drawn in proportion to their weights. */
final class WeightedDelays {
    /** The most rows of a histogram or a table of percentiles. */
    static final int MAX_ROWS = 1_000_000;

    private final String file;
    private long[] nanos = new long[16];
    private double[] cumulative = new double[16];
    private double total;
    private int count;

    WeightedDelays(DelayFileOptions options) {
        this.file = options.file();
        if (options.isTrace()) {
            throw new IllegalArgumentException(
                    file + " is a distribution, which has no order to replay; read it with measured(…)");
        }
    }

    void add(long delay, double weight) {
        if (!(weight >= 0 && weight < 1e30)) {
            throw new IllegalArgumentException(weight + " is not a weight, from 0 on");
        } else if (count == MAX_ROWS) {
            throw new IllegalArgumentException("a table with weights has at most " + MAX_ROWS + " rows");
        } else if (count == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * count);
            cumulative = Arrays.copyOf(cumulative, 2 * count);
        }
        total += weight;
        nanos[count] = delay;
        cumulative[count++] = total;
    }

    int count() {
        return count;
    }

    Links links() {
        if (total == 0) {
            throw new IllegalArgumentException(file + " has no delay with a weight above 0");
        }
        return Links.all(random -> {
            double drawn = random.nextDouble() * total;
            int low = 0;
            int high = count - 1;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (cumulative[middle] > drawn) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
            return nanos[low];
        });
    }
}
