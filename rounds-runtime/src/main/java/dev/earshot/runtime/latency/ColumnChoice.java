package dev.earshot.runtime.latency;

import dev.earshot.runtime.table.Numbers;
import dev.earshot.runtime.table.Separator;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Decides which column of a table holds the delays, and refuses a table in which several might. */
final class ColumnChoice {
    private static final Pattern DELAY = Pattern.compile(
            "\\b(s?rtts?|latenc(y|ies|e|ia)|latenz|lat(?= ?[mun]?s\\b)|delays?|owd|ping|round ?trips?|one ?way|laufzeit)\\b");
    private static final Pattern DURATION = Pattern.compile("\\b(time|duration|elapsed|values?|took)\\b");
    private static final Pattern DURATION_ONLY =
            Pattern.compile("[mnuμ]s|(duration|dauer|value|took|response|wait) .*");
    private static final Pattern SPREAD = Pattern.compile("\\b(jitter|m?dev|std|stddev|var|variance)\\b");
    private static final Pattern BOOKKEEPING = Pattern.compile("unnamed.*|i|n|x|run|sample|probe|packet|row|iteration"
            + "|(.* )?(seq|seqno|sequence|index|idx|id|no|nr|num|number|ttl|bytes|size|port|hops?|status|code)"
            + "|(.* )?(timestamp|time stamp|ts|epoch|date|unix|loss|lost|latitude|longitude)( .*)?");
    private static final Pattern WEIGHT =
            Pattern.compile("counts?|freq|frequency|weights?|probability|occurrences|samples|anzahl|haufigkeit");
    private static final Pattern VAGUE_WEIGHT =
            Pattern.compile("n|share|percent|percentage|pct|fraction|proportion|prob");
    private static final Pattern CLOCK = Pattern.compile(
            "(time|t|zeit|elapsed|offset|clock|start|sent)( (in )?[mun]?s| secs?| seconds)?|s|secs?|seconds?");

    private final Columns columns;

    ColumnChoice(Columns columns) {
        this.columns = columns;
    }

    static boolean namesDelays(String name) {
        return DELAY.matcher(Names.words(name)).find()
                || Unit.inColumnName(name).isPresent();
    }

    /** The column of delays among these numeric ones. */
    int among(List<Integer> numeric) {
        boolean named = numeric.stream().anyMatch(column -> Numbers.isText(columns.name(column)));
        return (named ? byName(numeric) : byValues(numeric))
                .orElseThrow(() -> new IllegalArgumentException(
                        columns.table().file().name() + " does not say which column has the delays; add the option"
                                + " 'column NAME' with one of "
                                + Names.list(
                                        numeric.stream().map(columns::label).toList())));
    }

    /** A column that says how often each delay occurred, as in a histogram. */
    Optional<Integer> weights(int delays) {
        return only(
                columns.numeric(),
                column -> column != delays
                        && (isWeight(column) || isShareOfBins(column, delays))
                        && !columns.isIndex(column));
    }

    /** Such a name may mean other things, unless the delays are in order, as the bins of a histogram are. */
    private boolean isShareOfBins(int column, int delays) {
        return VAGUE_WEIGHT.matcher(Names.key(columns.name(column))).matches()
                && columns.body().size() > 2
                && rises(delays)
                && !rises(column);
    }

    private boolean isWeight(int column) {
        return WEIGHT.matcher(Names.key(columns.name(column))).matches();
    }

    private Optional<Integer> byName(List<Integer> numeric) {
        if (numeric.size() == 1) {
            int column = numeric.get(0);
            boolean others = columns.names().size() > 1;
            return isBookkeeping(column) && (others || columns.isIndex(column))
                    ? Optional.empty()
                    : Optional.of(column);
        }
        List<Integer> candidates = numeric.stream()
                .filter(column -> !isBookkeeping(column) && !isWeight(column))
                .filter(column ->
                        !SPREAD.matcher(Names.words(columns.name(column))).find())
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
                                    .matcher(Names.words(columns.name(column)))
                                    .matches())
                    .filter(column -> !(namesClock(column)
                            && rises(column)
                            && columns.body().size() > 2));
        }
        return only(
                candidates,
                column -> candidates.size() == 1
                        || DURATION.matcher(Names.words(columns.name(column))).find());
    }

    /** A first column with a unit rises if the delays are sorted, too. */
    private boolean isSortedDurations(int column) {
        return column == 0
                && hasUnit(0)
                && !namesClock(0)
                && columns.values(0)[0] < 1e9
                && columns.numeric().stream().noneMatch(other -> other != 0 && hasUnit(other));
    }

    private boolean namesClock(int column) {
        return CLOCK.matcher(Names.words(columns.name(column))).matches();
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
        Separator separator = columns.table().separator();
        boolean distribution = rises(first)
                && columns.body().size() > 2
                && numeric.stream().skip(1).anyMatch(column -> rises(column) && !columns.isIndex(column));
        boolean row = columns.body().size() == 1 && numeric.size() > 2;
        return first == 0
                        && (separator == Separator.COMMA || separator == Separator.SEMICOLON)
                        && !(isClock(first)
                                || isCounter(first)
                                || distribution
                                || row
                                || isMatrix(numeric)
                                || isIdentifier(numeric))
                ? Optional.of(first)
                : Optional.empty();
    }

    /** Values that rise from 0, or in whole numbers from 1; or only zeros, which is what {@code 0,4,} splits into. */
    private boolean isCounter(int column) {
        double[] values = columns.values(column);
        return Arrays.stream(values).allMatch(value -> value == 0)
                || (values.length > 3
                        && rises(column)
                        && (values[0] == 0 || (values[0] == 1 && !hasFractions(column))));
    }

    /** Whole numbers in the first column, and fractions in another: the first is more likely a number of a probe. */
    private boolean isIdentifier(List<Integer> numeric) {
        return !hasFractions(numeric.get(0))
                && numeric.stream()
                        .anyMatch(column -> hasFractions(column)
                                && Arrays.stream(columns.values(column)).anyMatch(value -> value > 1 && value < 1e9));
    }

    private boolean hasFractions(int column) {
        return columns.cells(column).stream().anyMatch(cell -> cell.contains(".") || cell.contains(","));
    }

    private boolean isMatrix(List<Integer> numeric) {
        return numeric.size() == columns.body().size()
                && IntStream.range(0, numeric.size())
                        .allMatch(i -> Numbers.estimate(columns.body().get(i).cell(numeric.get(i))) == 0);
    }

    private boolean isDelay(int column) {
        return DELAY.matcher(Names.words(columns.name(column))).find();
    }

    private boolean isBookkeeping(int column) {
        String name = Names.words(columns.name(column));
        return name.isEmpty() || (BOOKKEEPING.matcher(name).matches() && !(isDelay(column) && hasUnit(column)));
    }

    private boolean hasUnit(int column) {
        return Unit.inColumnName(columns.name(column)).isPresent()
                || columns.cells(column).stream()
                        .anyMatch(cell -> Numbers.isNumber(cell) && Character.isLetter(cell.charAt(cell.length() - 1)));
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

    private static Optional<Integer> only(List<Integer> columns, IntPredicate test) {
        List<Integer> found = columns.stream().filter(test::test).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
