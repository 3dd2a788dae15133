package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.TableRow;
import dev.earshot.runtime.notation.QuantityNormaliser;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Keeps apart the metrics of a table whose rows name what they measure, such as a duration or a number of bytes. */
final class MetricRowFilter {
    private static final int MAX_LABELS = 1000;
    private static final Pattern HEADER =
            Pattern.compile("(metric|measure|field|variable|quantity|kpi|unit)s?( name)?");
    /** A column of labels and one of numbers whose headers say nothing, so that repeated labels must name metrics. */
    private static final Pattern KEY_AND_VALUE =
            Pattern.compile("(name|key|series|item|stat|sensor|counter|parameter|messgroße),(value|val|wert)");

    private static final Pattern PLACE = Pattern.compile("host|node|target|server|url|path|endpoint|from|to|src|dst");
    private static final Pattern TIME = Pattern.compile("\\b(duration|time|ms|seconds)\\b|" + DelayColumnChooser.DELAY);
    private static final Pattern OTHER = Pattern.compile(
            "\\b(bytes|size|count|reqs|requests|errors|retries|packets|loss"
                    + "|jitter|rate|throughput|bandwidth|[kmg]?bps|[qr]ps|iops|cpu|mem|memory|percent|received|sent)\\b");

    private final ColumnLayout columns;
    private final Optional<String> wanted;
    private final int delays;
    private final OptionalInt units;
    private final Map<Integer, Set<String>> labels = new TreeMap<>();
    private long taken;
    private long others;

    MetricRowFilter(ColumnLayout columns, int delays, DelayFileOptions options) {
        this.columns = columns;
        this.wanted = options.stored ? Optional.of(options.metric().orElse("all")) : options.metric();
        this.delays = delays;
        this.units = IntStream.range(0, columns.width())
                .filter(column -> !options.isUnitForced()
                        && LabelMatcher.words(columns.name(column)).matches("units?"))
                .findFirst();
        IntStream.range(0, columns.width())
                .filter(column -> column != delays && !columns.numeric().contains(column))
                .forEach(column -> labels.put(column, new LinkedHashSet<>()));
    }

    /** Whether a header says that its column has places or units, which differ among the rows of one metric. */
    static boolean namesPlacesOrUnits(String header) {
        String words = LabelMatcher.words(header);
        return PLACE.matcher(words).matches() || words.matches("units?");
    }

    /** Notes the labels of the row, and tells whether the option {@code metric} admits it. */
    boolean admits(TableRow row) {
        labels.forEach((column, seen) -> {
            if (seen.size() < MAX_LABELS && !CellNumberParser.isMissing(row.cell(column))) {
                seen.add(row.cell(column));
            }
        });
        boolean admitted =
                wanted.isEmpty() || wanted.get().equals("all") || row.cells().contains(wanted.get());
        taken += admitted ? 1 : 0;
        others += admitted ? 0 : 1;
        return admitted;
    }

    /** The delay in a row, with the unit of time that a column of units gives it. */
    String delay(TableRow row) {
        String cell = row.cell(delays);
        return units.isPresent() && cell.matches(".*[0-9]")
                ? cell + QuantityNormaliser.unit(row.cell(units.getAsInt())).orElse("")
                : cell;
    }

    /** Refuses the rows that were seen if they mix metrics, or lack the chosen one. */
    void requireOne() {
        String file = columns.table().file().name();
        if (wanted.isPresent() && taken == 0) {
            throw new IllegalArgumentException(
                    file + " has no row of the metric '" + wanted.get() + "'; " + columns.example());
        }
        labels.forEach((column, seen) -> {
            if (wanted.isEmpty() && seen.size() > 1 && areMetrics(LabelMatcher.words(columns.name(column)), seen)) {
                throw new IllegalArgumentException(
                        file + " mixes the metrics " + LabelMatcher.list(List.copyOf(seen))
                                + " in column " + columns.label(column)
                                + "; add the option 'metric NAME' to choose one, or 'metric all' if all are delays in one unit");
            }
        });
    }

    /** Hosts, operations and outcomes label rows too, so the header or the labels themselves must speak of quantities. */
    private boolean areMetrics(String header, Set<String> seen) {
        List<String> names = seen.stream()
                .filter(name -> !name.matches("(\\w+[ :])?/.*|.*\\.(com|org|net|io)"))
                .map(LabelMatcher::words)
                .toList();
        long times = names.stream().filter(TIME.asPredicate()).count();
        long rest = names.stream().filter(OTHER.asPredicate()).count();
        boolean mixed = (times > 0 && (rest > 0 || times < seen.size())) || 2 * rest >= seen.size();
        return HEADER.matcher(header).matches()
                || (taken > seen.size()
                        && seen.size() < MAX_LABELS
                        && names.size() > 1
                        && KEY_AND_VALUE
                                .matcher(header + "," + LabelMatcher.words(columns.name(delays)))
                                .matches())
                || (mixed
                        && !DelayColumnChooser.namesDelays(columns.name(delays))
                        && !PLACE.matcher(header).matches());
    }

    /** What the summary of the file says about the rows that were not admitted. */
    String remark() {
        return others == 0 ? "" : "; " + LabelMatcher.count(others, "row") + " of other metrics left out";
    }
}
