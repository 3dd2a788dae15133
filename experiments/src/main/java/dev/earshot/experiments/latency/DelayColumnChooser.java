package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.CellSeparator;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Decides which column of a table holds the delays, and refuses a table in which several might. */
final class DelayColumnChooser {
    static final Pattern DELAY = Pattern.compile(
            "\\b(s?rtts?|latenc(y|ies|e|ia)|latenz|lat(?= ?[mun]?s\\b)|delays?|owd|ping|round ?trips?|one ?way|laufzeit)\\b");
    private static final Pattern DURATION = Pattern.compile("\\b(time|duration|elapsed|values?|took)\\b");
    private static final Pattern DURATION_ONLY =
            Pattern.compile("[mnuμ]s|(duration|dauer|value|took|response|wait) .*");
    private static final Pattern SPREAD = Pattern.compile("\\b(jitter|m?dev|std|stddev|var|variance)\\b");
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

    /** The counts of a histogram mostly differ by more than this factor, and delays seldom do. */
    private static final int COUNT_SPREAD = 100;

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

    /** The column of delays among these numeric ones. */
    int among(List<Integer> numeric) {
        if (numeric.isEmpty()) {
            throw new IllegalArgumentException(
                    columns.table().file().name() + " has no column of delays; " + columns.example());
        }
        boolean named = numeric.stream().anyMatch(column -> CellNumberParser.isText(columns.name(column)));
        return (named ? byName(numeric) : byValues(numeric))
                .filter(column -> isDelay(column) || (isOneSeries(column) && (hasUnit(column) || isUnrivalled(column))))
                .orElseThrow(() ->
                        new IllegalArgumentException(columns.table().file().name()
                                + " does not say which column has the delays; add the option 'column NAME' with one of "
                                + LabelMatcher.list(
                                        numeric.stream().map(columns::label).toList()) + "; " + columns.example()));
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

    /**
     * The bins of a histogram whose counts this column may be. They rise, and nothing calls them a counter or a clock.
     * Between blanks any title looks like a header, so there a name does not outweigh the spread that counts have.
     */
    Optional<Integer> bins(int column) {
        if (isTitledHistogram(column)) {
            return Optional.of(0);
        }
        var values = Arrays.stream(columns.values(column)).summaryStatistics();
        boolean mayBeTitle = columns.table().separator() == CellSeparator.BLANKS
                && !(isDelay(column) && hasUnit(column) && !columns.name(0).equals("#"));
        boolean isVouchedFor = (isDelay(column) || hasUnit(column))
                && !(mayBeTitle && values.getMax() >= COUNT_SPREAD * values.getMin());
        if (isVouchedFor || columns.body().size() <= 2 || hasFractions(column) || hasUnitsInCells(column)) {
            return Optional.empty();
        }
        return columns.numeric().stream()
                .filter(other -> other < column && rises(other) && !isUnixTime(other) && !namesClock(other))
                .filter(other -> columns.name(other).equals("#") ? mayBeTitle : !isBookkeeping(other))
                .findFirst();
    }

    /** A comment stands above the rows, and it calls them a histogram, or the first column is no numbering of the rows. */
    private boolean isTitledHistogram(int column) {
        return column > 0
                && columns.name(0).equals("#")
                && columns.table().separator() == CellSeparator.BLANKS
                && columns.numeric().contains(0)
                && columns.body().size() > 2
                && rises(0)
                && !isUnixTime(0)
                && !hasUnitsInCells(column)
                && (LabelMatcher.words(columns.name(column)).contains("histogram")
                        || (columns.values(0)[0] > 1 && !hasFractions(column)));
    }

    private boolean isWeight(int column) {
        return WEIGHT.matcher(LabelMatcher.key(columns.name(column))).matches();
    }

    private Optional<Integer> byName(List<Integer> numeric) {
        if (numeric.size() == 1) {
            int column = numeric.get(0);
            boolean others = columns.names().size() > 1;
            return isBookkeeping(column)
                            && (others
                                    || columns.isIndex(column)
                                    || LabelMatcher.key(columns.name(column)).endsWith("tile"))
                    ? Optional.empty()
                    : Optional.of(column);
        }
        List<Integer> candidates = numeric.stream()
                .filter(column -> !isBookkeeping(column) && !isWeight(column))
                .filter(column -> !SPREAD.matcher(LabelMatcher.words(columns.name(column)))
                        .find())
                .filter(column -> isDelay(column) || isSortedDurations(column) || !isClock(column))
                .toList();
        if (candidates.stream().anyMatch(this::isDelay)) {
            // "time_ms" beside "rtt_ms" is a clock, but "wait_ms" in the first column may be what is meant
            int first = candidates.get(0);
            return only(
                    candidates,
                    column -> isDelay(column) || (column == first && first == 0 && hasUnit(0) && !rises(0)));
        } else if (candidates.size() > 1 && candidates.stream().anyMatch(this::hasUnit)) {
            return only(candidates, this::hasUnit)
                    .filter(column -> !isClock(column)
                            || DURATION_ONLY
                                    .matcher(LabelMatcher.words(columns.name(column)))
                                    .matches())
                    .filter(column -> !(namesClock(column) && mostlyRises(column)));
        }
        return only(
                        candidates,
                        column -> candidates.size() == 1
                                || DURATION.matcher(LabelMatcher.words(columns.name(column)))
                                        .find())
                .filter(column -> candidates.size() == 1 || candidates.stream().noneMatch(this::mostlyRises));
    }

    /** A first column with a unit rises if the delays are sorted, too. */
    private boolean isSortedDurations(int column) {
        return column == 0
                && hasUnit(0)
                && !namesClock(0)
                && columns.values(0)[0] < 1e9
                && columns.numeric().stream().noneMatch(other -> other != 0 && hasUnit(other));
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

    /** Whether the header says that the column has lengths of time. A unit alone may be that of a clock. */
    boolean namesDurations(int column) {
        return isDelay(column)
                || LabelMatcher.words(columns.name(column)).matches("(.* )?(duration|dauer|took|response time)( .*)?");
    }

    /** The first other column that has times, or numbers that nothing explains and that may be times. */
    Optional<Integer> possibleTimes(int delays) {
        return times(delays)
                .or(() -> columns.numeric().stream()
                        .filter(column -> column != delays && !columns.isIndex(column) && !isDelay(column))
                        .filter(column ->
                                namesClock(column) || columns.name(column).isEmpty() || !isBookkeeping(column))
                        .findFirst());
    }

    boolean namesClock(int column) {
        return CLOCK.matcher(LabelMatcher.words(columns.name(column))).matches();
    }

    private Optional<Integer> byValues(List<Integer> numeric) {
        if (numeric.size() == 1) {
            return Optional.of(numeric.get(0));
        }
        int first = numeric.get(0);
        Optional<Integer> withUnit = only(numeric, this::hasUnit);
        if (withUnit.isPresent()) {
            return withUnit;
        } else if (columns.isIndex(first)) {
            int second = numeric.get(1);
            boolean index = columns.values(first)[0] <= 1
                    && (!columns.names().isEmpty()
                            || (!rises(second)
                                    && Arrays.stream(columns.values(second)).anyMatch(value -> value % 1 != 0)));
            return numeric.size() == 2 && index ? Optional.of(second) : Optional.empty();
        }
        CellSeparator separator = columns.table().separator();
        List<Integer> rivals = numeric.stream()
                .skip(1)
                .filter(other -> isMeasurement(other) && (mostlyRises(first) || !isCode(other)))
                .toList();
        boolean plain = rivals.isEmpty()
                ? (numeric.size() == 2 || columns.body().size() > 1)
                        && (hasFractions(first)
                                || numeric.stream().noneMatch(other -> hasFractions(other) && !isUnixTime(other)))
                : (hasFractions(first) || columns.isSeparatorGiven())
                        && !mostlyRises(first)
                        && rivals.stream().noneMatch(this::hasFractions);
        return plain
                        && first == 0
                        && (separator == CellSeparator.COMMA || separator == CellSeparator.SEMICOLON)
                        && !isClock(first)
                        && !isCounter(first)
                ? Optional.of(first)
                : Optional.empty();
    }

    /** Whether the column is neither a constant, a flag, an index nor the time of day. */
    private boolean isMeasurement(int column) {
        double[] values = columns.values(column);
        return Arrays.stream(values).anyMatch(value -> value != values[0])
                && Arrays.stream(values).anyMatch(value -> value != 0 && value != 1)
                && !columns.isIndex(column)
                && !isUnixTime(column);
    }

    /** A few whole numbers that repeat, as sizes and states do. */
    private boolean isCode(int column) {
        long distinct = Arrays.stream(columns.values(column)).distinct().count();
        return !hasFractions(column)
                && distinct <= 3
                && 2 * distinct <= columns.body().size();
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

    /** Values that rise from 0, or in whole numbers from 1; or only zeros, which is what {@code 0,4,} splits into. */
    private boolean isCounter(int column) {
        double[] values = columns.values(column);
        return Arrays.stream(values).allMatch(value -> value == 0)
                || (values.length > 3
                        && rises(column)
                        && (values[0] == 0 || (values[0] == 1 && !hasFractions(column))));
    }

    private boolean hasFractions(int column) {
        return columns.cells(column).stream().anyMatch(cell -> cell.contains(".") || cell.contains(","));
    }

    private boolean isDelay(int column) {
        return DELAY.matcher(LabelMatcher.words(columns.name(column))).find();
    }

    private boolean isBookkeeping(int column) {
        String name = LabelMatcher.words(columns.name(column));
        return name.isEmpty() || (BOOKKEEPING.matcher(name).matches() && !(isDelay(column) && hasUnit(column)));
    }

    private boolean hasUnit(int column) {
        return DelayUnit.inColumnName(columns.name(column)).isPresent() || hasUnitsInCells(column);
    }

    private boolean hasUnitsInCells(int column) {
        return columns.cells(column).stream()
                .anyMatch(
                        cell -> CellNumberParser.isNumber(cell) && Character.isLetter(cell.charAt(cell.length() - 1)));
    }

    /** Whether the values are those of a clock or a counter: huge, in even steps, or rising for long. */
    private boolean isClock(int column) {
        double[] values = columns.values(column);
        boolean even = values.length > 2
                && IntStream.range(2, values.length)
                        .allMatch(i -> Math.abs(values[i] - 2 * values[i - 1] + values[i - 2])
                                < 0.02 * (values[1] - values[0]));
        return rises(column) && (values[0] > 1e9 || even || values.length >= 8);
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
