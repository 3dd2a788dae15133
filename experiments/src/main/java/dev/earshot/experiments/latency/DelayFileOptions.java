package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellSeparator;
import dev.earshot.experiments.table.DecimalMark;
import dev.earshot.experiments.table.SeparatorSniffer;
import dev.earshot.experiments.table.TableReader;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Links;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.runtime.text.TextFile;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The arguments of {@code measured(…)}, {@code trace(…)} or {@code matrix(…)}: a file, and options in any order. */
final class DelayFileOptions {
    private static final Pattern QUOTED_FILE = Pattern.compile("([\"'])(.+?)\\1\\s*(?:,(.*))?");
    private static final Pattern DIRECTION = Pattern.compile("(?i)(round[ -]?trips?|rtt)|one[ -]?way");
    private static final Pattern LABELLED = Pattern.compile("([A-Za-z]+)[\\s=:]+(.+)");

    /** Whether the numbers are the times of one message, or of a message and its answer. */
    enum Direction {
        ONE_WAY,
        ROUND_TRIP
    }

    private enum Start {
        FIRST,
        RANDOM
    }

    /** What a delay of 0 is. */
    private enum Zeros {
        LOST,
        KEPT
    }

    /** What an empty line of a trace is. */
    private enum EmptyLines {
        LOST,
        SKIPPED
    }

    private enum Name {
        BARE_UNIT("ms", true, true),
        DIRECTION("round trip, one way", true, true),
        UNIT("unit ms", true, true),
        COLUMN("column NAME", true, true),
        WEIGHTS("weights NAME", true, true),
        CUMULATIVE("cumulative", true, false),
        OVERFLOW("overflow 2s", true, false),
        ZEROS("zeros lost", true, true),
        LOST("lost ignored", true, true),
        METRIC("metric NAME", true, true),
        HOST("host NAME", true, false),
        PLACES("places NAMES", false, true),
        SIGMA("sigma 0.3", false, true),
        SIZE("size 3", false, true),
        DIAGONAL("diagonal none", false, true),
        SEPARATOR("separator comma", true, true),
        DECIMAL("decimal comma", true, true),
        SKIP("skip 2", true, true),
        TIME("time COLUMN", false, false),
        TIME_UNIT("times in s", false, false),
        EVERY("every 100ms", false, false),
        EMPTY("empty lines lost", false, false),
        START("start random", false, false);

        private final String example;
        private final boolean ofList;
        private final boolean ofMatrix;

        Name(String example, boolean ofList, boolean ofMatrix) {
            this.example = example;
            this.ofList = ofList;
            this.ofMatrix = ofMatrix;
        }

        String word() {
            return example.split(" ", 2)[0];
        }

        /** Whether its word stands before its value. */
        boolean isLabelled() {
            return this != BARE_UNIT && this != DIRECTION && this != CUMULATIVE;
        }
    }

    private final boolean matrix;
    private final boolean trace;
    private final String file;
    private final Map<Name, String> values = new EnumMap<>(Name.class);

    /** What the readers took from the file in place of an option. It is printed, and has no effect. */
    private final Map<Name, String> inferred = new EnumMap<>(Name.class);

    /** What the readers could not tell from the file and the options, each with the option that settles it. */
    private final Set<String> doubts = new LinkedHashSet<>();

    /** Whether runs were made with this file already, so that it is too late to doubt it. */
    final boolean stored;

    private Direction direction = Direction.ONE_WAY;
    private double lostShare;
    /** Counted from 0; negative if no column reports losses. */
    private int lossColumn = -1;

    private DelayFileOptions(String form, String file, DelayFileRules rules) {
        this.stored = rules != DelayFileRules.NEW_STUDY;
        this.matrix = form.equals("matrix");
        this.trace = form.equals("trace");
        this.file = file;
    }

    static DelayFileOptions of(String text, DelayFileRules rules) {
        NamedValues call = NamedValues.of(text);
        Matcher quoted = QUOTED_FILE.matcher(
                text.substring(text.indexOf('(') + 1, text.lastIndexOf(')')).strip());
        boolean isQuoted = quoted.matches();
        DelayFileOptions options = new DelayFileOptions(
                call.name(), isQuoted ? quoted.group(2) : call.values().get(0), rules);
        List<String> rest = new ArrayList<>();
        if (!isQuoted) {
            rest.addAll(call.values().subList(1, call.values().size()));
        } else if (quoted.group(3) != null) {
            rest.addAll(List.of(quoted.group(3).split(",", -1)));
        }
        // the two halves of 0,5ms or sigma 0,3
        for (int i = rest.size() - 2; i >= 0; i--) {
            if (rest.get(i).strip().matches("(sigma |unit |every |overflow )?[0-9]+")
                    && rest.get(i + 1).matches("[0-9]+ ?\\p{L}*")) {
                rest.set(i, rest.get(i) + "," + rest.remove(i + 1));
            }
        }
        boolean inPlaces = false;
        for (String value : rest) {
            inPlaces = options.add(value.strip(), inPlaces);
        }
        if (options.time().isPresent() && options.interval().isPresent()) {
            throw new IllegalArgumentException(
                    "'time' and 'every' both say when the rows were measured; give one of them");
        } else if (options.timeUnit().isPresent() && options.time().isEmpty()) {
            throw new IllegalArgumentException(
                    "the unit of the times needs their column; add the option 'time COLUMN'");
        } else if (options.matrix && options.weights().isPresent()) {
            throw new IllegalArgumentException(
                    "a matrix has no weights; keep one row for each link, or one for each sample");
        }
        // a wrong value is an error even if the file does not need the option
        options.zerosAreLost();
        options.emptyLinesAreLost();
        options.lacksDiagonal();
        options.overflow();
        if (!options.get(Name.LOST).orElse("ignored").equals("ignored")) {
            throw new IllegalArgumentException("the option is 'lost ignored'; 'loss' says how many messages are lost");
        }
        return options;
    }

    /** Returns whether a further name of a place may follow. */
    private boolean add(String value, boolean inPlaces) {
        Matcher labelled = LABELLED.matcher(value);
        Optional<Name> label = names().stream()
                .filter(Name::isLabelled)
                .filter(name -> labelled.matches() && name.word().equals(labelled.group(1)))
                .findFirst();
        if (DIRECTION.matcher(value).matches()) {
            put(Name.DIRECTION, value);
        } else if (!matrix && value.matches("(not )?cumulative")) {
            put(Name.CUMULATIVE, value);
        } else if (label.isPresent()) {
            put(label.get(), labelled.group(2).strip());
            return label.get() == Name.PLACES;
        } else if (DelayUnit.of(value).isPresent() && !(inPlaces && values.containsKey(Name.BARE_UNIT))) {
            put(Name.BARE_UNIT, value);
        } else if (inPlaces) {
            values.merge(Name.PLACES, value, (before, next) -> before + ", " + next);
            return true;
        } else if (matrix && values.size() == 1 && values.containsKey(Name.BARE_UNIT) && value.matches("[-+.0-9eE]+")) {
            put(Name.SIGMA, value);
        } else {
            throw new IllegalArgumentException("'" + value + "' is neither a unit, such as ms or 500us, nor an option"
                    + Nearest.question(
                            value.split(" ", 2)[0],
                            names().stream().skip(2).map(Name::word).toList(),
                            "the options are ")
                    + names().stream().skip(1).map(name -> name.example).collect(Collectors.joining(", ")));
        }
        return false;
    }

    private List<Name> names() {
        return Arrays.stream(Name.values())
                .filter(name -> matrix ? name.ofMatrix : name.ofList || (trace && !name.ofMatrix))
                .toList();
    }

    private void put(Name name, String value) {
        String before = values.put(name, value);
        if (before != null || (values.containsKey(Name.UNIT) && values.containsKey(Name.BARE_UNIT))) {
            throw new IllegalArgumentException("'" + value + "' sets what another option has set; give one of them");
        }
    }

    private Optional<String> get(Name name) {
        return Optional.ofNullable(values.get(name));
    }

    private Optional<String> unquoted(Name name) {
        return get(name).map(value -> value.replaceFirst("^([\"'])(.*)\\1$", "$2"));
    }

    void noteUnit(String symbol) {
        if (unit().isEmpty()) {
            inferred.put(Name.BARE_UNIT, symbol);
        }
    }

    /** Notes that so many probes have no delay, beside those that have one. Of several such counts, the worst holds. */
    void noteLost(double lost, double answered) {
        lostShare = lost > 0 ? Math.max(lostShare, lost / (lost + answered)) : lostShare;
    }

    void noteLossColumn(int column) {
        lossColumn = column;
    }

    void noteDirection(Direction direction) {
        this.direction = direction;
        inferred.put(Name.DIRECTION, direction == Direction.ONE_WAY ? "one way" : "round trip");
    }

    /** The delay of a message, if these delays were read and are drawn at random. */
    Delay ofMessage(Delay read) {
        return direction == Direction.ROUND_TRIP ? RoundTripSplit.of(read) : read;
    }

    void noteColumn(ColumnLayout columns, int column) {
        if (columns.width() > 1 && column().isEmpty()) {
            inferred.put(Name.COLUMN, columns.option(column));
            // 'column 2' also bears on which separator is found
            if (columns.option(column).equals("2")) {
                inferred.put(Name.SEPARATOR, columns.table().separator().name().toLowerCase(Locale.ROOT));
            }
        }
    }

    void noteWeights(ColumnLayout columns, int column) {
        inferred.put(Name.WEIGHTS, columns.option(column));
    }

    void noteTimeUnit(DelayUnit unit) {
        inferred.put(Name.TIME_UNIT, "in " + unit);
    }

    /** Makes {@link #reading} refuse the file, so that one error names all options that it needs. */
    void doubt(String why) {
        if (!stored) {
            doubts.add(why);
        }
    }

    /** Whether a delay is a measurement. One of 0 is a doubt unless an option says what it is. */
    boolean isMeasured(long nanos) {
        if (nanos == 0 && !values.containsKey(Name.ZEROS)) {
            doubt(
                    "it has a delay of 0, which many tools write for a lost probe; add the option 'zeros lost' or 'zeros kept'");
        }
        return nanos > 0 || !zerosAreLost();
    }

    boolean zerosAreLost() {
        return oneOf(get(Name.ZEROS).orElse("kept"), List.of(Zeros.values())) == Zeros.LOST;
    }

    boolean saysWhatEmptyLinesAre() {
        return values.containsKey(Name.EMPTY);
    }

    boolean emptyLinesAreLost() {
        return oneOf(get(Name.EMPTY).orElse("skipped").replaceFirst("^lines\\s+", ""), List.of(EmptyLines.values()))
                == EmptyLines.LOST;
    }

    /** Whether an option says that the longest edge of a triangle has links. */
    boolean lacksDiagonal() {
        if (!get(Name.DIAGONAL).orElse("none").equals("none")) {
            throw new IllegalArgumentException(
                    "the option is 'diagonal none'; a triangle with a diagonal takes 'size N'");
        }
        return values.containsKey(Name.DIAGONAL);
    }

    /** The nanoseconds that stand for what exceeds the highest bound of a histogram, or the highest percentile. */
    Optional<Long> overflow() {
        return get(Name.OVERFLOW).map(text -> NamedValues.span(text).toNanos());
    }

    /**
     * The reading, with the options that were given and those that were noted.
     *
     * @throws IllegalArgumentException if a reader has a doubt
     */
    DelayFile.Reading reading(Links links, String summary) {
        Optional<String> losses = stored || values.containsKey(Name.LOST) ? Optional.empty() : aboutLosses();
        // no rate of loss reproduces an outage
        losses.filter(any -> isTimed()).ifPresent(doubts::add);
        if (!doubts.isEmpty()) {
            String all = String.join(". Also, ", doubts);
            doubts.clear();
            throw new IllegalArgumentException(file + " can mean two things: " + all);
        }
        Map<Name, String> all = new EnumMap<>(inferred);
        all.putAll(values);
        return new DelayFile.Reading(
                // a trace gives both directions the same half at the same time, and a matrix has split each link
                isTrace() || isMatrix() ? links : Links.all(ofMessage(links.between(0, 1))),
                summary,
                all.entrySet().stream()
                        .map(option ->
                                (option.getKey().isLabelled() ? option.getKey().word() + " " : "") + option.getValue())
                        .collect(Collectors.joining(", ")),
                Optional.empty(),
                losses.map(why -> file + " can mean two things: " + why));
    }

    private Optional<String> aboutLosses() {
        if (lostShare == 0 && lossColumn < 0) {
            return Optional.empty();
        }
        String lost = lostShare > 0
                ? String.format(Locale.ROOT, "%.3g %% of its probes were lost", 100 * lostShare)
                : "column " + (lossColumn + 1) + " reports lost probes";
        if (isTimed()) {
            return Optional.of(lost
                    + ", and a trace loses no message; add the option 'lost ignored' to keep the delay before them,"
                    + " and give the outage as 'partition' or 'loss'");
        }
        // a round trip needs both of its messages
        double loss = direction == Direction.ROUND_TRIP ? 1 - Math.sqrt(1 - lostShare) : lostShare;
        String rate = BigDecimal.valueOf(loss)
                .round(new MathContext(4))
                .stripTrailingZeros()
                .toPlainString();
        return Optional.of(lost + ", which no delay can show; set 'loss'" + (loss > 0 ? " to " + rate : "")
                + " to lose as many, or add the option 'lost ignored'");
    }

    Set<DelayTrait> traits() {
        Set<DelayTrait> traits = EnumSet.of(matrix ? DelayTrait.MATRIX : DelayTrait.LONG_TAIL);
        if (sigma() > 0) {
            traits.add(DelayTrait.LONG_TAIL);
        }
        if (trace) {
            traits.add(DelayTrait.TRACE);
        }
        if (trace && !isTimed()) {
            traits.add(DelayTrait.BY_ROWS);
        }
        if (startsAtRandom()) {
            traits.add(DelayTrait.RANDOM_START);
        } else if (trace && !saysWhereRunsStart()) {
            traits.add(DelayTrait.WHOLE_TRACE);
        }
        return traits;
    }

    boolean isMatrix() {
        return matrix;
    }

    boolean isTrace() {
        return trace;
    }

    /** Whether an option says when the rows were measured, as a trace must. */
    boolean isTimed() {
        return time().isPresent() || values.containsKey(Name.EVERY);
    }

    /**
     * Refuses a trace that does not say when its rows were measured.
     *
     * @param times the column that may have the times
     */
    void requireClock(Optional<String> times) {
        if (trace && !isTimed()) {
            throw new IllegalArgumentException("a trace is replayed by its clock, so say when the rows of " + file
                    + " were measured: add the option 'time " + times.orElse("COLUMN")
                    + "' or their interval, as in 'every 1s'; to draw them at random, use measured(…)");
        }
    }

    /** The column of times. */
    Optional<String> time() {
        return unquoted(Name.TIME).filter(name -> !name.equals("none"));
    }

    Optional<DelayUnit> timeUnit() {
        return get(Name.TIME_UNIT).map(text -> parseUnit(text.replaceFirst("^in\\s+", "")));
    }

    /** The nanoseconds from one row to the next. */
    Optional<Long> interval() {
        return get(Name.EVERY).map(DelayFileOptions::parseInterval);
    }

    private static long parseInterval(String text) {
        Duration interval = NamedValues.span(text);
        if (interval.isZero() || interval.toDays() >= TimedTrace.MAX_DAYS) {
            throw new IllegalArgumentException(
                    "'every " + text + "' must be above 0 and below " + TimedTrace.MAX_DAYS + " days");
        }
        return interval.toNanos();
    }

    boolean saysWhereRunsStart() {
        return values.containsKey(Name.START);
    }

    boolean startsAtRandom() {
        return oneOf(get(Name.START).orElse("first"), List.of(Start.values())) == Start.RANDOM;
    }

    String file() {
        return file;
    }

    Optional<DelayUnit> unit() {
        return get(Name.BARE_UNIT).or(() -> get(Name.UNIT)).map(DelayFileOptions::parseUnit);
    }

    private static DelayUnit parseUnit(String text) {
        return DelayUnit.of(text)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a unit, such as ms or 500us"));
    }

    /** Whether the unit holds whatever the header says. */
    boolean isUnitForced() {
        return values.containsKey(Name.UNIT);
    }

    Optional<Direction> direction() {
        return get(Name.DIRECTION)
                .map(text ->
                        text.toLowerCase(Locale.ROOT).startsWith("one") ? Direction.ONE_WAY : Direction.ROUND_TRIP);
    }

    Optional<String> column() {
        return unquoted(Name.COLUMN);
    }

    Optional<String> weights() {
        return unquoted(Name.WEIGHTS).filter(name -> !name.equals("none"));
    }

    /** Whether an option says that each row is one measurement. */
    boolean saysRowsAreSamples() {
        return (isTimed() || values.containsKey(Name.WEIGHTS)) && weights().isEmpty();
    }

    boolean isCumulative() {
        return get(Name.CUMULATIVE).equals(Optional.of("cumulative"));
    }

    boolean saysWhetherCumulative() {
        return values.containsKey(Name.CUMULATIVE);
    }

    Optional<String> metric() {
        return unquoted(Name.METRIC);
    }

    Optional<String> host() {
        return unquoted(Name.HOST);
    }

    Optional<String> places() {
        return get(Name.PLACES);
    }

    double sigma() {
        return get(Name.SIGMA).map(NamedValues::number).orElse(0.0);
    }

    Optional<Integer> size() {
        return get(Name.SIZE).map(text -> NamedValues.count(text, 1));
    }

    Optional<Integer> skip() {
        return get(Name.SKIP).map(text -> NamedValues.count(text, 0));
    }

    DecimalMark decimalMark() {
        return get(Name.DECIMAL)
                .map(word -> oneOf(word, List.of(DecimalMark.POINT, DecimalMark.COMMA)))
                .orElse(DecimalMark.DETECT);
    }

    /** The table in the file with these first lines. */
    TableReader table(TextFile text, List<String> head) {
        CellSeparator separator = get(Name.SEPARATOR)
                .map(word -> oneOf(word, List.of(CellSeparator.values())))
                .orElseGet(() -> {
                    SeparatorSniffer sniffer = new SeparatorSniffer(file, head, decimalMark());
                    return matrix
                                    || isCumulative()
                                    || time().isPresent()
                                    || column().filter("2"::equals).isPresent()
                            ? sniffer.ofColumns()
                            : sniffer.ofList();
                });
        return new TableReader(text, skip().orElse(0), separator);
    }

    private static <E extends Enum<E>> E oneOf(String word, List<E> all) {
        List<String> words =
                all.stream().map(one -> one.name().toLowerCase(Locale.ROOT)).toList();
        if (!words.contains(word)) {
            throw new IllegalArgumentException("'" + word + "' is none of " + String.join(", ", words));
        }
        return all.get(words.indexOf(word));
    }
}
