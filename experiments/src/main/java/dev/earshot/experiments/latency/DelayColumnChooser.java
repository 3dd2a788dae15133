package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.CellSeparator;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Says what the columns of a table hold. A table in which several may hold the delays is refused. */
final class DelayColumnChooser {
    static final Pattern DELAY = Pattern.compile(
            "\\b(s?rtts?|latenc(y|ies|e|ia)|latenz|lat(?= ?[mun]?s\\b)|delays?|owd|ping|round ?trips?|one ?way|laufzeit)\\b");
    private static final Pattern BOOKKEEPING = Pattern.compile("unnamed.*|i|n|x|run|sample|probe|packet|row|iteration"
            + "|(.* )?(seq|seqno|sequence|index|idx|id|no|nr|num|number|ttl|bytes|size|port|hops?|status|code|count)"
            + "|(.* )?(retries|attempts?|[kmg]?bps)|percentile|quantile"
            + "|(.* )?(timestamp|time stamp|ts|epoch|date|unix|loss|lost|latitude|longitude)( .*)?");
    private static final Pattern WEIGHT =
            Pattern.compile("counts?|freq|frequency|weights?|probability|occurrences|samples|anzahl|haufigkeit");
    private static final Pattern BIN = Pattern.compile("le|(bucket|bin|upper)s?( .*)?");
    private static final Pattern CLOCK = Pattern.compile(
            "(time|t|zeit|elapsed|offset|clock|start|sent)( (in )?[mun]?s| secs?| seconds)?|s|secs?|seconds?");

    /** The names of columns that number the rows, or tell their time. */
    private static final Pattern POSITION = Pattern.compile("i|run|probe|row|iteration|unnamed 0"
            + "|(.* )?(seq|seqno|sequence|index|idx|id|uuid|nr|timestamp|time stamp|ts|epoch|date|datetime|datum|utc)");

    /** Dates, times of day, addresses and sequence numbers, whose digits are no quantities. */
    private static final Pattern STAMP = Pattern.compile(
            "[0-9]{1,4}([-./])\\w{1,3}\\1[0-9][0-9.]*|[0-9]{1,4}:[0-9][-+0-9:.,]*|1[0-9]{9}[0-9.]*|(seq|id)=[0-9]+");

    /** A number within a text that is no part of a name: a time, a share, a decimal, a bound or a range. */
    private static final Pattern QUANTITY =
            Pattern.compile("[0-9] ?(%|[mnuµμ]?s(ec)?\\b)|(?<![\\p{L}0-9.-])[0-9]+\\.[0-9]"
                    + "|([=<≤≥]|^>) ?\"?[0-9]|^[(\\[][0-9]+[KM]?(,|$)|^[0-9]+ ?(-|–|\\.\\.|to) ?[0-9]+:?$");

    private static final int SHOWN_COLUMNS = 20;
    private static final int SHOWN_VALUES = 3;

    private final ColumnLayout columns;

    DelayColumnChooser(ColumnLayout columns) {
        this.columns = columns;
    }

    static boolean namesDelays(String name) {
        return DELAY.matcher(LabelMatcher.words(name)).find()
                || DelayUnit.inColumnName(name).isPresent();
    }

    static boolean namesBins(String name) {
        String words = LabelMatcher.words(name);
        return BIN.matcher(words).matches() && !BOOKKEEPING.matcher(words).matches();
    }

    /**
     * The only one of these numeric columns. Counters and clocks do not count beside a column that is called a delay, as
     * in {@code seq,rtt_ms}.
     */
    int among(List<Integer> numeric) {
        String file = columns.table().file().name();
        if (numeric.isEmpty()) {
            throw new IllegalArgumentException(file + " has no column of delays; " + columns.example());
        }
        Optional<Integer> called =
                only(numeric, column -> !namesPosition(column)).filter(this::isDelay);
        return called.or(() -> only(numeric, any -> true).filter(this::mayHoldDelays))
                .orElseThrow(() -> new IllegalArgumentException(file
                        + " does not say which column has the delays; add the option 'column NAME' with one of "
                        + numeric.stream()
                                .limit(SHOWN_COLUMNS)
                                .map(this::withFirstValues)
                                .collect(Collectors.joining(", "))
                        + (numeric.size() > SHOWN_COLUMNS ? " and " + (numeric.size() - SHOWN_COLUMNS) + " more" : "")
                        + "; " + columns.example()
                        + (numeric.size() > 1
                                ? "; a histogram also needs 'weights NAME', and perhaps 'cumulative'"
                                : "")));
    }

    private String withFirstValues(int column) {
        return columns.label(column)
                + columns.cells(column).stream()
                        .limit(SHOWN_VALUES)
                        .map(CellNumberParser::shorten)
                        .collect(Collectors.joining(" ", " (", ")"));
    }

    /** Whether the only column of numbers can be read without an option. */
    private boolean mayHoldDelays(int column) {
        boolean isOther = isBookkeeping(column)
                && (columns.names().size() > 1
                        || columns.isIndex(column)
                        || LabelMatcher.key(columns.name(column)).endsWith("tile"));
        return !isOther && (isDelay(column) || (isOneSeries(column) && (hasUnit(column) || isUnrivalled(column))));
    }

    /** Not a report in which only some rows are called delays, nor the numbered steps of a route, nor the ticks of a clock. */
    private boolean isOneSeries(int column) {
        int rows = columns.body().size();
        long called = columns.cells(0).stream()
                .filter(cell -> !cell.contains(".")
                        && DELAY.matcher(LabelMatcher.words(cell)).find())
                .count();
        // Metrics refuses a table whose labels repeat, and names them
        boolean repeats = Set.copyOf(columns.cells(0)).size() < rows && !hasUnit(column);
        boolean report = called > 0 && called < rows && !repeats && !PercentileTableReader.mayLabel(columns, 0);
        boolean route = column > 1
                && columns.names().isEmpty()
                && columns.table().separator() == CellSeparator.BLANKS
                && mostlyRises(column)
                && columns.cells(0).get(0).matches("1[.:]?")
                && Set.copyOf(columns.cells(1)).size() == rows;
        double[] values = columns.values(column);
        var steps = IntStream.range(1, values.length)
                .mapToDouble(i -> values[i] - values[i - 1])
                .summaryStatistics();
        double wobble = (steps.getMax() - steps.getMin()) / steps.getMin();
        boolean ticks = rows > 3
                && steps.getMin() > 0
                && wobble < 0.02
                && (wobble > 1e-9 || (namesClock(column) && columns.width() > 1));
        return !report && !route && !ticks;
    }

    /** A column that nothing calls a delay must be no count or clock, and no text beside it may hold varying quantities. */
    private boolean isUnrivalled(int column) {
        boolean numbering = column == 0
                && columns.width() > 1
                && columns.body().size() > 2
                && MatrixLayout.isCount(columns.cells(0));
        return !numbering
                && columns.names().stream()
                        .map(LabelMatcher::words)
                        .noneMatch(name ->
                                BIN.matcher(name).matches() && !name.equals(LabelMatcher.words(columns.name(column))))
                && !isUnixTime(column)
                && !(isWeight(column) && columns.width() > 1)
                && IntStream.range(0, columns.width())
                        .filter(other -> !columns.numeric().contains(other))
                        .noneMatch(this::holdsQuantities);
    }

    boolean holdsQuantities(int column) {
        List<String> found = columns.cells(column).stream()
                .map(cell -> STAMP.matcher(cell).replaceAll("T"))
                .filter(QUANTITY.asPredicate())
                .toList();
        return 2 * found.size() >= columns.body().size()
                && (columns.body().size() == 1 || Set.copyOf(found).size() > 1);
    }

    /** A column that says how often each delay occurred, as in a histogram. */
    Optional<Integer> weights(int delays) {
        return only(columns.numeric(), column -> column != delays && isWeight(column) && !columns.isIndex(column));
    }

    private boolean isWeight(int column) {
        return WEIGHT.matcher(LabelMatcher.key(columns.name(column))).matches();
    }

    /** The first other column that looks like the times at which the delays were measured. */
    private Optional<Integer> times(int delays) {
        return IntStream.range(0, columns.width())
                .filter(column -> column != delays)
                .filter(column ->
                        TimestampParser.isTimestamp(columns.cells(column).get(0))
                                || (rises(column)
                                        && (namesClock(column)
                                                || hasUnit(column)
                                                || LabelMatcher.words(columns.name(column))
                                                        .contains("time")
                                                || (columns.name(column).isEmpty() && !columns.isIndex(column)))))
                .boxed()
                .findFirst();
    }

    /** Whether the header says that the column numbers the rows or has their times, as that of pandas does by its gap. */
    boolean namesPosition(int column) {
        return namesClock(column)
                || POSITION.matcher(LabelMatcher.words(columns.name(column))).matches()
                || (column == 0 && !columns.names().isEmpty() && columns.name(0).isEmpty() && columns.isIndex(0));
    }

    /** Whether the header says that the column has something else than the frequencies of a histogram. */
    boolean namesNoWeights(int column) {
        return namesPosition(column)
                || LabelMatcher.words(columns.name(column))
                        .matches("packet|(.* )?(ttl|bytes|port|hops?|status|code|retries|attempts?|loss|jitter)");
    }

    /** The first other column that has times, or numbers that nothing explains and that may be times. */
    Optional<Integer> possibleTimes(int delays) {
        return times(delays)
                .or(() -> columns.numeric().stream()
                        .filter(column -> column != delays && !columns.isIndex(column) && !isDelay(column))
                        .filter(column -> namesClock(column) || !isBookkeeping(column))
                        .findFirst());
    }

    boolean namesClock(int column) {
        return CLOCK.matcher(LabelMatcher.words(columns.name(column))).matches();
    }

    /** Huge numbers that differ by less than a hundredth. */
    private boolean isUnixTime(int column) {
        double[] values = columns.values(column);
        return values.length > 1
                && Arrays.stream(values).allMatch(value -> value > 1e9 && Math.abs(value / values[0] - 1) < 0.01);
    }

    /** As bins do, and clocks that start again. */
    private boolean mostlyRises(int column) {
        double[] values = columns.values(column);
        long up = IntStream.range(1, values.length)
                .filter(i -> values[i] > values[i - 1])
                .count();
        long down = IntStream.range(1, values.length)
                .filter(i -> values[i] < values[i - 1])
                .count();
        return up > 1 && up >= 3 * down;
    }

    private boolean isDelay(int column) {
        return DELAY.matcher(LabelMatcher.words(columns.name(column))).find();
    }

    private boolean isBookkeeping(int column) {
        String name = LabelMatcher.words(columns.name(column));
        return BOOKKEEPING.matcher(name).matches() && !(isDelay(column) && hasUnit(column));
    }

    private boolean hasUnit(int column) {
        return DelayUnit.inColumnName(columns.name(column)).isPresent() || hasUnitsInCells(column);
    }

    private boolean hasUnitsInCells(int column) {
        return columns.cells(column).stream()
                .anyMatch(
                        cell -> CellNumberParser.isNumber(cell) && Character.isLetter(cell.charAt(cell.length() - 1)));
    }

    private boolean rises(int column) {
        double[] values = columns.values(column);
        return values.length > 1
                && values[0] < values[values.length - 1]
                && IntStream.range(1, values.length).allMatch(i -> values[i] >= values[i - 1]);
    }

    static Optional<Integer> only(List<Integer> columns, IntPredicate test) {
        List<Integer> found = columns.stream().filter(test::test).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
