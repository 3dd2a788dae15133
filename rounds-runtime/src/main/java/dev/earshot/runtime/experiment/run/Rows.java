package dev.earshot.runtime.experiment.run;

import dev.earshot.runtime.experiment.Experiment;
import dev.earshot.runtime.experiment.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs as lines of comma-separated values (RFC 4180), one a line, without line breaks in values. */
public final class Rows {
    /** The file of a folder in which runs are kept. */
    public static final String FILE = "runs.csv";

    /** The last keys. Their columns follow the measurements, and only an experiment that uses one of them has these. */
    static final List<Key> LAST_KEYS =
            Stream.of(Key.values()).filter(Key::isOptional).toList();

    private static final int FIRST_METRIC = 3 + Key.values().length - LAST_KEYS.size();
    private static final int END_OF_METRICS = FIRST_METRIC + Metric.values().length;

    private Rows() {}

    /** The names of all columns. */
    public static String header() {
        List<String> names = new ArrayList<>(List.of("cell", "repetition", "seed"));
        Stream.of(Key.values()).map(Rows::column).forEach(names::add);
        names.addAll(
                FIRST_METRIC, Stream.of(Metric.values()).map(Metric::column).toList());
        return String.join(",", names);
    }

    /** The names of the columns that the experiment has. */
    static String header(Experiment experiment) {
        return hasLastKeys(experiment)
                ? header()
                : String.join(",", fields(header()).subList(0, END_OF_METRICS));
    }

    private static boolean hasLastKeys(Experiment experiment) {
        return LAST_KEYS.stream().anyMatch(key -> key.isNamed(experiment.axes().get(key)));
    }

    static String column(Key key) {
        return key.word().replace('-', '_');
    }

    /** The run as a line, without its end. */
    static String row(Run run, Experiment experiment) {
        List<String> fields = new ArrayList<>(List.of("" + run.setting(), "" + run.repetition(), "" + run.seed()));
        experiment.settings().get(run.setting()).texts().values().forEach(text -> fields.add(quoted(text)));
        for (Metric metric : Metric.values()) {
            fields.add(FIRST_METRIC + metric.ordinal(), number(run.measured().get(metric)));
        }
        return String.join(",", hasLastKeys(experiment) ? fields : fields.subList(0, END_OF_METRICS));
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
        return text.matches("[^\",\r\n]*")
                ? text
                : '"' + text.replace("\"", "\"\"").replaceAll("\\R", " ") + '"';
    }

    /** Parses a line as a run; empty if it is not one. */
    public static Optional<Run> run(String row) {
        return run(fields(row));
    }

    static Optional<Run> run(List<String> fields) {
        if (fields.size() != END_OF_METRICS && fields.size() != END_OF_METRICS + LAST_KEYS.size()) {
            return Optional.empty();
        }
        try {
            Measurements measured = new Measurements();
            for (Metric metric : Metric.values()) {
                String field = fields.get(FIRST_METRIC + metric.ordinal());
                measured.set(metric, value(field));
            }
            return Optional.of(new Run(
                    Integer.parseInt(fields.get(0)),
                    Integer.parseInt(fields.get(1)),
                    Long.parseLong(fields.get(2)),
                    measured));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static double value(String field) {
        return field.isEmpty()
                ? Double.NaN
                : field.equals("inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(field);
    }

    /** The values of the keys in the line, which {@link #run} could read. */
    public static List<String> texts(String row) {
        return texts(fields(row));
    }

    static List<String> texts(List<String> fields) {
        List<String> texts = new ArrayList<>(fields.subList(3, FIRST_METRIC));
        for (int i = 0; i < LAST_KEYS.size(); i++) {
            String text = END_OF_METRICS + i < fields.size() ? fields.get(END_OF_METRICS + i) : "";
            texts.add(text.isEmpty() ? LAST_KEYS.get(i).byDefault() : text);
        }
        return texts;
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
