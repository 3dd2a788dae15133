package dev.earshot.experiments.run;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.MeasuredWindow;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.outcome.ResultOriginsColumns;
import dev.earshot.experiments.statistics.LatencyHistogram;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The measurements of one run; a missing value is NaN. */
public final class Measurements {
    private static final String HISTOGRAM = "latency_histogram";

    private static final String SERIES = "time_series";
    private static final String MEASURES = "measures";
    private static final String TRAITS = "traits";

    /** The place of the histogram, with which the columns of 0.5.0 end. */
    static final int HISTOGRAM_AT = Metric.MEASURED.ordinal() + 1;

    /** The place of the time series, with which the columns of 0.6.0 end. */
    static final int SERIES_AT = Metric.CUT_OFF.ordinal() + 2;

    /** The place of the fallbacks, with which the columns of 0.7.0 end. */
    static final int FELL_BACK_AT = SERIES_AT + ResultOriginsColumns.WITHOUT_OVERRIDES.size();

    /** The place of the overridden instances, with which the columns of 0.8.0 end. */
    static final int OVERRIDDEN_AT = SERIES_AT + ResultOriginsColumns.WITHOUT_SIDELINED.size();

    /** The place of the sidelined processes, with which the columns of layout 6 end. */
    static final int SIDELINED_AT = SERIES_AT + ResultOriginsColumns.NAMES.size();

    /** The names under which they are stored. */
    public static final List<String> COLUMNS =
            inOrder(Metric::column, HISTOGRAM, SERIES, ResultOriginsColumns.NAMES, MEASURES, TRAITS);

    /** The place of the longest gap, with which the columns of 0.9.0 end. */
    static final int GAP_AT = COLUMNS.indexOf(Metric.LONGEST_GAP.column());

    /** The place of the measures, with which the columns of 0.10.0 end. */
    static final int MEASURES_AT = COLUMNS.indexOf(MEASURES);

    private static final Map<String, Metric> METRICS =
            Stream.of(Metric.values()).collect(Collectors.toMap(Metric::column, metric -> metric));

    private final double[] values = new double[METRICS.size()];
    private LatencyHistogram histogram;
    private TimeSeries series;
    private RunMeasures measures;
    private SettingTraits traits;
    private ResultOrigins origins = ResultOrigins.UNCOUNTED_RUN;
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
                measured.set(metric, Rows.parse(text));
            } else if (!text.isEmpty() && columns.get(i).equals(HISTOGRAM)) {
                measured.histogram = LatencyHistogram.parse(text);
            } else if (!text.isEmpty() && columns.get(i).equals(SERIES)) {
                measured.series = TimeSeries.parse(text);
            } else if (!text.isEmpty() && columns.get(i).equals(MEASURES)) {
                measured.measures = RunMeasures.parse(text);
            } else if (!text.isEmpty() && columns.get(i).equals(TRAITS)) {
                measured.traits = SettingTraits.parse(text);
            }
        }
        if (columns.containsAll(ResultOriginsColumns.WITHOUT_OVERRIDES)) {
            measured.origins = ResultOriginsColumns.parse(ResultOriginsColumns.NAMES.stream()
                    .map(name -> columns.contains(name) ? texts.get(columns.indexOf(name)) : "")
                    .toList());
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
        return inOrder(
                metric -> Rows.number(get(metric)),
                histogram == null ? "" : histogram.text(),
                series == null ? "" : series.text(),
                ResultOriginsColumns.texts(origins),
                measures == null ? "" : measures.text(),
                traits == null ? "" : traits.text());
    }

    private static List<String> inOrder(
            Function<Metric, String> text,
            String histogram,
            String series,
            List<String> origins,
            String measures,
            String traits) {
        List<String> texts =
                new ArrayList<>(Stream.of(Metric.values()).map(text).toList());
        texts.add(Metric.LENGTH.ordinal() + 1, measures);
        texts.add(HISTOGRAM_AT, histogram);
        texts.add(SERIES_AT, series);
        texts.addAll(SERIES_AT + 1, origins);
        texts.add(traits);
        return List.copyOf(texts);
    }

    /**
     * The version of the {@linkplain Rows#LAYOUT layout} that it was measured for. Layout 5 says all there is to say of a
     * stored run that sidelined nobody.
     */
    int layout() {
        if (!Double.isNaN(get(Metric.WINDOW_END))) {
            return 9;
        }
        if (!Double.isNaN(get(Metric.LENGTH))) {
            return 8;
        }
        if (!Double.isNaN(get(Metric.LONGEST_GAP)) || !Double.isNaN(get(Metric.WARM_UP))) {
            return 7;
        }
        if (origins.isComplete() && !origins.sidelined().isEmpty()) {
            return 6;
        }
        if (origins.isComplete()) {
            return origins.countsOverrides() ? 5 : 4;
        }
        return histogram == null ? 1 : Double.isNaN(get(Metric.CUT_OFF)) ? 2 : 3;
    }

    /** The course of the run; empty unless it had a duration. */
    public Optional<TimeSeries> series() {
        return Optional.ofNullable(series);
    }

    Measurements series(TimeSeries course) {
        series = course;
        return this;
    }

    /** Its measures; empty for a run of 0.9.0 or before. */
    public Optional<RunMeasures> measures() {
        return Optional.ofNullable(measures);
    }

    Measurements measures(RunMeasures recorded) {
        measures = recorded;
        return this;
    }

    /** The traits of its setting, which has these values. A run up to 0.10.0 has only what the values tell. */
    public SettingTraits traits(Function<Key, String> values) {
        return traits == null ? SettingTraits.ofValues(values) : traits;
    }

    Measurements traits(SettingTraits ofSetting) {
        traits = ofSetting;
        return this;
    }

    /** Where its results came from; uncounted for a run of 0.6.0 or before. */
    public ResultOrigins origins() {
        return origins;
    }

    Measurements origins(ResultOrigins counted) {
        origins = counted;
        return this;
    }

    /**
     * Whether the run did not hang: it decided all that it proposed, or is a stored one that was past its warm-up and still
     * deciding when its limit cut it off.
     */
    public boolean isFinished() {
        if (get(Metric.CUT_OFF) > 0) {
            return histogram().map(latencies -> latencies.count() > 0).orElse(true);
        }
        // a stored file need not have this column, and every run proposes something
        double proposed = Double.isNaN(get(Metric.PROPOSED)) ? 1 : get(Metric.PROPOSED);
        return get(Metric.DECIDED) >= proposed;
    }

    /** How many instances the run was to have, with a warm-up that came before these. */
    public double planned(double instances) {
        return instances + (Double.isNaN(get(Metric.WARM_UP)) ? 0 : get(Metric.WARM_UP));
    }

    /** In which its events are measured; not a number for a run up to 0.10.0. */
    public MeasuredWindow window() {
        return new MeasuredWindow(get(Metric.WINDOW_START), get(Metric.WINDOW_END));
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
    public Optional<LatencyHistogram> histogram() {
        return Optional.ofNullable(histogram);
    }

    Measurements histogram(LatencyHistogram latencies) {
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
        if (!origins.repeats(stored.origins) || (stored.measures != null && !stored.measures.equals(measures))) {
            return false;
        }
        return Stream.of(Metric.values())
                .filter(metric -> metric.isOriginal() || !Double.isNaN(stored.get(metric)))
                .allMatch(metric -> Double.compare(get(metric), stored.get(metric)) == 0);
    }
}
