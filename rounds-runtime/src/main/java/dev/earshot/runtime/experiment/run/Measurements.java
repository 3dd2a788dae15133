package dev.earshot.runtime.experiment.run;

import dev.earshot.runtime.statistics.Latencies;
import dev.earshot.runtime.statistics.Tally;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The measurements of one run; a missing value is NaN. */
public final class Measurements {
    private static final String HISTOGRAM = "latency_histogram";

    /** The names under which they are stored. */
    public static final List<String> COLUMNS = Stream.concat(
                    Stream.of(Metric.values()).map(Metric::column), Stream.of(HISTOGRAM))
            .toList();

    private static final Map<String, Metric> METRICS =
            Stream.of(Metric.values()).collect(Collectors.toMap(Metric::column, metric -> metric));
    private static final Set<Metric> QUANTILES = Set.of(
            Metric.LATENCY, Metric.LATENCY_P99, Metric.FIRST, Metric.AFTER_CHANGE, Metric.ROUNDS, Metric.UNTIL_GOOD);

    private final double[] values = new double[METRICS.size()];
    private Latencies histogram;
    private List<String> rows = List.of();

    /** Creates empty measurements. */
    public Measurements() {
        Arrays.fill(values, Double.NaN);
    }

    /**
     * Reads the {@link #texts} of these columns; unknown ones are ignored.
     *
     * @throws NumberFormatException if a text is no such value
     */
    public static Measurements parse(List<String> columns, List<String> texts) {
        Measurements measured = new Measurements();
        for (int i = 0; i < columns.size(); i++) {
            String text = texts.get(i);
            Metric metric = METRICS.get(columns.get(i));
            if (!text.isEmpty() && metric != null) {
                measured.set(metric, text.equals("inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(text));
            } else if (!text.isEmpty() && columns.get(i).equals(HISTOGRAM)) {
                measured.histogram = Latencies.parse(text);
            }
        }
        return measured;
    }

    /** Whether these columns are all known, and include those of 0.4.0. */
    public static boolean canRead(List<String> columns) {
        return COLUMNS.containsAll(columns)
                && Stream.of(Metric.values())
                        .filter(Metric::isOriginal)
                        .map(Metric::column)
                        .allMatch(columns::contains);
    }

    /** The stored form: a text for each of the {@link #COLUMNS}. */
    public List<String> texts() {
        List<String> texts = new ArrayList<>(COLUMNS.size());
        for (double value : values) {
            texts.add(Rows.number(value));
        }
        texts.add(histogram == null ? "" : histogram.text());
        return texts;
    }

    /** The value. */
    public double get(Metric metric) {
        return values[metric.ordinal()];
    }

    /** Adds a value, or replaces it. */
    public Measurements set(Metric metric, double value) {
        values[metric.ordinal()] = value;
        return this;
    }

    /** The latencies after the warm-up; empty for a run of 0.4.0 or before. */
    public Optional<Latencies> histogram() {
        return Optional.ofNullable(histogram);
    }

    Measurements histogram(Latencies latencies) {
        histogram = latencies;
        return this;
    }

    /** A row for each instance of a real-time run, if they were asked for. */
    public List<String> rows() {
        return rows;
    }

    /** Sets these rows. */
    public Measurements rows(List<String> ofInstances) {
        rows = List.copyOf(ofInstances);
        return this;
    }

    /** Whether these are the figures of a stored run, as far as it has them. */
    boolean repeats(Measurements stored) {
        if (stored.histogram != null && (histogram == null || !histogram.text().equals(stored.histogram.text()))) {
            return false;
        }
        // runs without a histogram have exact quantiles of any number of instances
        boolean rounded = stored.histogram == null && get(Metric.PROPOSED) > Tally.EXACT;
        return Stream.of(Metric.values())
                .filter(metric -> metric.isOriginal() || !Double.isNaN(stored.get(metric)))
                .allMatch(metric -> Double.compare(get(metric), stored.get(metric)) == 0
                        || (rounded
                                && QUANTILES.contains(metric)
                                && Math.abs(get(metric) / stored.get(metric) - 1) <= Tally.ERROR));
    }
}
