package dev.earshot.experiments.latency;

import dev.earshot.runtime.faults.Links;
import java.util.Arrays;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Delays that are drawn in proportion to their weights. */
final class WeightedDelays {
    /** The most rows of a histogram or a table of percentiles. */
    static final int MAX_ROWS = 1_000_000;

    /** Rounded rates, and a scrape during which counters move, let cumulative counts fall by up to this share. */
    private static final double DIP = 0.02;

    private final DelayFileOptions options;
    private final String file;
    private long[] nanos = new long[16];
    private double[] cumulative = new double[16];
    private double total;
    private double lost;
    private int count;

    WeightedDelays(DelayFileOptions options) {
        this.options = options;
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
        if (weight > 0 && options.isMeasured(delay)) {
            total += weight;
        } else {
            lost += weight;
        }
        nanos[count] = delay;
        cumulative[count++] = total;
    }

    /** Adds the delays above the highest one that the file gives, in nanoseconds. Only the option says how long they are. */
    void addOverflow(DelayConverter scale, double highest, double weight, double whole) {
        Optional<Long> overflow = options.overflow();
        if (overflow.isEmpty()) {
            options.doubt(String.format(
                    Locale.ROOT,
                    "%.3g %% of the delays exceed the highest bound; say how long they are, as in 'overflow %dms'",
                    100 * weight / whole,
                    (long) Math.ceil(2 * highest / 1e6)));
        } else if (overflow.get() < Math.round(highest)) {
            throw new IllegalArgumentException("the option 'overflow' is below the highest bound of " + options.file()
                    + "; it is for the delays above that bound");
        } else {
            add(scale.oneWay((double) overflow.get()), weight);
        }
    }

    int count() {
        return count;
    }

    /** Whether the weights never fall as the delays rise: in the whole table, or in each of its series. */
    boolean areWeightsSorted() {
        NavigableMap<Long, Double> byDelay = new TreeMap<>();
        IntStream.range(0, count).forEach(row -> byDelay.merge(nanos[row], weight(row), Double::sum));
        double highest = 0;
        double fall = 0;
        for (double weight : byDelay.values()) {
            highest = Math.max(highest, weight);
            fall = Math.max(fall, highest - weight);
        }
        int[] continued = IntStream.range(1, count)
                .filter(row -> nanos[row] > nanos[row - 1])
                .toArray();
        return (byDelay.size() > 1 && fall <= DIP * highest)
                || (2 * continued.length > count
                        && IntStream.of(continued).allMatch(row -> weight(row) >= weight(row - 1) - 1e-9 * total));
    }

    private double weight(int row) {
        return cumulative[row] - (row == 0 ? 0 : cumulative[row - 1]);
    }

    Links links() {
        if (total == 0) {
            throw new IllegalArgumentException(file + " has no delay with a weight above 0");
        }
        options.noteLost(lost, total);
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
