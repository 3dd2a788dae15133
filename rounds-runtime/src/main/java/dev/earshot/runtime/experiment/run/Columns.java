package dev.earshot.runtime.experiment.run;

import dev.earshot.runtime.experiment.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The columns of a {@code runs.csv}, found by name. Their order is free, unknown ones are ignored, and a figure without
 * a column is missing. An optional key has its default if it has no column.
 */
@NullMarked
public final class Columns {
    private static final List<String> CURRENT = Rows.fields(Rows.header());
    private static final Set<Metric> REQUIRED = Set.of(Metric.DECIDED, Metric.LATENCY, Metric.BROKEN);

    /** For each current column, its index in the file; -1 if the file has none. */
    private final List<Integer> indices = new ArrayList<>();

    private final int width;
    private final boolean firstLayout;

    /**
     * The columns that the first line names.
     *
     * @throws IllegalArgumentException if one is missing that a comparison needs, or one comes twice
     */
    public Columns(String header) {
        List<String> names = Rows.fields(header);
        width = names.size();
        // in the first layout, the number of proposed instances has the name of the key
        int last = names.lastIndexOf(Key.INSTANCES.word());
        firstLayout = last > names.indexOf(Key.INSTANCES.word()) && !names.contains(Metric.PROPOSED.column());
        if (firstLayout) {
            names.set(last, Metric.PROPOSED.column());
        }
        for (String name : CURRENT) {
            int index = names.indexOf(name);
            boolean optional = Rows.LAST_KEYS.stream().map(Rows::column).anyMatch(name::equals);
            if (index < 0 && Metric.of(name).map(REQUIRED::contains).orElse(!optional)) {
                throw new IllegalArgumentException("has no column " + name);
            }
            if (index != names.lastIndexOf(name)) {
                throw new IllegalArgumentException("has the column " + name + " twice");
            }
            indices.add(index);
        }
    }

    /** Parses a line as a run; empty if it is not one. */
    public Optional<Run> run(String row) {
        List<String> fields = Rows.fields(row);
        Optional<Run> run = fields.size() == width ? Rows.run(current(fields)) : Optional.empty();
        // the first layout has this quantile of any number of instances, where it is just their maximum
        run.map(Run::measured)
                .filter(measured -> firstLayout && measured.get(Metric.PROPOSED) < RunTotals.TAILED)
                .ifPresent(measured -> measured.set(Metric.LATENCY_P99, Double.NaN));
        return run;
    }

    /** The values of the keys in a line that {@link #run} could read. */
    public List<String> texts(String row) {
        return Rows.texts(current(Rows.fields(row)));
    }

    private List<String> current(List<String> fields) {
        return indices.stream().map(index -> index < 0 ? "" : fields.get(index)).toList();
    }
}
