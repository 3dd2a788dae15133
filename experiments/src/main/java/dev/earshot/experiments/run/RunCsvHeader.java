package dev.earshot.experiments.run;

import dev.earshot.experiments.Key;
import dev.earshot.runtime.text.CsvCell;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The columns of a {@code runs.csv}, found by name. Their order is free, unknown ones are ignored, and a figure without
 * a column is missing. An optional key has its default if it has no column.
 */
@NullMarked
public final class RunCsvHeader {
    private static final List<String> PLACE = List.of("cell", "repetition", "seed");
    private static final List<String> KEYS =
            Stream.of(Key.values()).map(Rows::column).toList();
    private static final Set<Metric> REQUIRED = Set.of(Metric.DECIDED, Metric.LATENCY, Metric.BROKEN);

    private final List<String> names;
    private final boolean firstLayout;

    /**
     * The columns that the first line names.
     *
     * @throws IllegalArgumentException if one is missing that a comparison needs, or one comes twice
     */
    public RunCsvHeader(String header) {
        names = Rows.fields(header);
        // in the first layout, the number of proposed instances has the name of the key
        int last = names.lastIndexOf(Key.INSTANCES.word());
        firstLayout = last > names.indexOf(Key.INSTANCES.word()) && !names.contains(Metric.PROPOSED.column());
        if (firstLayout) {
            names.set(last, Metric.PROPOSED.column());
        }
        PLACE.forEach(name -> check(name, true));
        Stream.of(Key.values()).forEach(key -> check(Rows.column(key), !key.isOptional()));
        Measurements.COLUMNS.forEach(
                name -> check(name, Metric.of(name).filter(REQUIRED::contains).isPresent()));
    }

    private void check(String name, boolean required) {
        if (required && !names.contains(name)) {
            throw new IllegalArgumentException("has no column " + name);
        }
        if (names.indexOf(name) != names.lastIndexOf(name)) {
            throw new IllegalArgumentException("has the column " + name + " twice");
        }
    }

    /** Parses a line as a run; empty if it is not one. */
    public Optional<Run> run(String row) {
        List<String> fields = Rows.fields(row);
        Optional<Run> run = fields.size() == names.size() ? parse(fields) : Optional.empty();
        // the first layout has this quantile of any number of instances, where it is just their maximum
        run.map(Run::measured)
                .filter(measured -> firstLayout && measured.get(Metric.PROPOSED) < RunTotals.TAILED)
                .ifPresent(measured -> measured.set(Metric.LATENCY_P99, Double.NaN));
        return run;
    }

    /** The values of the keys in a line that {@link #run} could read. */
    public List<String> texts(String row) {
        Iterator<String> texts = select(KEYS, Rows.fields(row)).iterator();
        List<String> values = new ArrayList<>();
        for (Key key : Key.values()) {
            String text = CsvCell.unmarked(texts.next());
            values.add(text.isEmpty() && key.isOptional() ? key.ifUnnamed() : text);
        }
        return values;
    }

    private Optional<Run> parse(List<String> fields) {
        List<String> place = select(PLACE, fields);
        try {
            return Optional.of(new Run(
                    Integer.parseInt(place.get(0)),
                    Integer.parseInt(place.get(1)),
                    Long.parseLong(place.get(2)),
                    Measurements.parse(names, fields)));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private List<String> select(List<String> columns, List<String> fields) {
        return columns.stream()
                .map(names::indexOf)
                .map(index -> index < 0 ? "" : fields.get(index))
                .toList();
    }
}
