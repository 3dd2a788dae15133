package dev.earshot.experiments.run;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.Suspicion;
import dev.earshot.runtime.text.CsvCell;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs as lines of comma-separated values (RFC 4180), one a line, without line breaks in values. */
public final class Rows {
    /** The file of a folder in which runs are kept. */
    public static final String FILE = "runs.csv";

    /**
     * The newest version of the columns. Each appends to the one before: 1 to 5 are those of 0.4.0 to 0.8.0, 7 is
     * that of 0.9.0, and 8 that of 0.10.0. Version 1 ends with {@code cold}, 2 before {@code algorithm_messages}, 3 with
     * {@code time_series}, 4 with {@code fell_back}, 5 with {@code overridden}, 6 with {@code sidelined_processes}, 7 with
     * {@code longest_gap_ns} and the named arguments, 8 with {@code length_ns} and the measures, and 9 with {@code traits}.
     */
    static final int LAYOUT = 9;

    /** The columns of these keys follow the original measurements, if an experiment uses one of them. */
    private static final List<Key> AFTER_ORIGINAL = List.of(Key.JOURNAL, Key.SUSPECT_AFTER);

    private static final int ORIGINAL =
            (int) Stream.of(Metric.values()).filter(Metric::isOriginal).count();

    private static final Pattern LINE_BREAK = Pattern.compile("\\R");

    private Rows() {}

    /**
     * The names of the columns that the experiment has.
     *
     * @param ofSingleMeasures the {@link MeasureColumns}, which end a line of layout 8
     * @param layout from 1 to {@link #LAYOUT}
     */
    static String header(Experiment experiment, String ofSingleMeasures, int layout) {
        return header(used(experiment), arguments(experiment, GridAxis::name, layout), ofSingleMeasures, layout);
    }

    /** The same without swept arguments, for a study that uses these optional keys. */
    static String header(Predicate<Key> used, int layout) {
        return header(used, List.of(), "", layout);
    }

    private static String header(Predicate<Key> used, List<String> arguments, String ofSingleMeasures, int layout) {
        return line(
                used, "cell,repetition,seed", Rows::column, Measurements.COLUMNS, arguments, ofSingleMeasures, layout);
    }

    private static Predicate<Key> used(Experiment experiment) {
        return key -> key.isNamed(experiment.axes().get(key));
    }

    /** The columns of swept arguments, which end a line of layout 7. */
    private static List<String> arguments(Experiment experiment, Function<GridAxis, String> text, int layout) {
        return layout < 7
                ? List.of()
                : experiment.arguments().stream().map(text).map(Rows::quoted).toList();
    }

    static String column(Key key) {
        return key.word().replace('-', '_');
    }

    /** The run as a line under the experiment's header, without its end. */
    static String row(Run run, Experiment experiment, String ofSingleMeasures, int layout) {
        Setting setting = experiment.settings().get(run.setting());
        return row(
                run,
                experiment,
                arguments(experiment, argument -> argument.valueIn(setting), layout),
                ofSingleMeasures,
                layout);
    }

    /** The same without swept arguments. */
    static String withoutArguments(Run run, Experiment experiment, int layout) {
        return row(run, experiment, List.of(), "", layout);
    }

    private static String row(
            Run run, Experiment experiment, List<String> arguments, String ofSingleMeasures, int layout) {
        Map<Key, String> texts =
                new EnumMap<>(experiment.settings().get(run.setting()).texts());
        if (!used(experiment).test(Key.SUSPECT_AFTER)) {
            texts.put(Key.SUSPECT_AFTER, Suspicion.unnamedUnder(texts.get(Key.RULES)));
        }
        return line(
                used(experiment),
                run.setting() + "," + run.repetition() + "," + run.seed(),
                key -> quoted(texts.get(key)),
                run.measured().texts(),
                arguments,
                ofSingleMeasures,
                layout);
    }

    /** No column of a release ever moves, so keys and measurements alternate. */
    private static String line(
            Predicate<Key> used,
            String start,
            Function<Key, String> text,
            List<String> measured,
            List<String> arguments,
            String ofSingleMeasures,
            int layout) {
        List<String> fields = new ArrayList<>(List.of(start));
        Stream.of(Key.values()).filter(key -> !key.isOptional()).map(text).forEach(fields::add);
        fields.addAll(measured.subList(0, ORIGINAL));
        if (AFTER_ORIGINAL.stream().anyMatch(used)) {
            AFTER_ORIGINAL.stream().map(text).forEach(fields::add);
        }
        if (layout >= 2) {
            fields.addAll(measured.subList(ORIGINAL, Measurements.HISTOGRAM_AT + 1));
            Stream.of(Key.values())
                    .filter(key -> key.isOptional() && !AFTER_ORIGINAL.contains(key) && used.test(key))
                    .map(text)
                    .forEach(fields::add);
        }
        if (layout >= 3) {
            fields.addAll(measured.subList(Measurements.HISTOGRAM_AT + 1, Measurements.SERIES_AT + 1));
        }
        if (layout >= 4) {
            fields.addAll(measured.subList(Measurements.SERIES_AT + 1, Measurements.FELL_BACK_AT + 1));
        }
        if (layout >= 5) {
            fields.addAll(measured.subList(Measurements.FELL_BACK_AT + 1, Measurements.OVERRIDDEN_AT + 1));
        }
        if (layout >= 6) {
            fields.addAll(measured.subList(Measurements.OVERRIDDEN_AT + 1, Measurements.SIDELINED_AT + 1));
        }
        if (layout >= 7) {
            fields.addAll(measured.subList(Measurements.SIDELINED_AT + 1, Measurements.GAP_AT + 1));
        }
        fields.addAll(arguments);
        if (layout >= 8) {
            fields.addAll(measured.subList(Measurements.GAP_AT + 1, Measurements.MEASURES_AT + 1));
        }
        return String.join(",", fields)
                + ofSingleMeasures
                + (layout < 9
                        ? ""
                        : "," + String.join(",", measured.subList(Measurements.MEASURES_AT + 1, measured.size())));
    }

    static double parse(String number) {
        return number.equals("inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(number);
    }

    /** Formats a missing value as empty, and a whole number without a decimal point. */
    public static String number(double value) {
        if (Double.isNaN(value)) {
            return "";
        }
        if (Double.isInfinite(value)) {
            return "inf";
        }
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }

    private static String quoted(String text) {
        return CsvCell.of(onOneLine(text));
    }

    /** A value as it is read back. */
    static String onOneLine(String text) {
        return LINE_BREAK.matcher(text).replaceAll(" ");
    }

    static List<String> fields(String row) {
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < row.length(); i++) {
            char c = row.charAt(i);
            if (quoted && c == '"' && i + 1 < row.length() && row.charAt(i + 1) == '"') {
                field.append(row.charAt(++i));
            } else if (c == '"') {
                quoted = !quoted;
            } else if (c == ',' && !quoted) {
                fields.add(field.toString());
                field.setLength(0);
            } else {
                field.append(c);
            }
        }
        fields.add(field.toString());
        return fields;
    }
}
