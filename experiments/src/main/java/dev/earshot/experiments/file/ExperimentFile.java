package dev.earshot.experiments.file;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.SettingLine;
import dev.earshot.runtime.text.TextFile;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * The entries of a file: keys with a value or a list of values. Values are taken as they are written, whatever they
 * look like.
 */
public final class ExperimentFile {
    private static final int MAX_BYTES = 1_000_000;
    private static final Pattern WITHOUT_BLANK = Pattern.compile("([a-z][a-z-]*):(\\H.*)");

    private final String name;
    private final List<String> problems = new ArrayList<>();

    private ExperimentFile(String name) {
        this.name = name;
    }

    /**
     * The entries of a file in any encoding that {@link TextFile} reads.
     *
     * @param name what the file is called, for messages
     * @throws BadExperimentException if the file cannot be read, is larger than 1 MB, or is malformed
     */
    public static List<SettingLine> read(Path file, String name) {
        try {
            return read(name, TextFile.read(file, MAX_BYTES));
        } catch (IllegalArgumentException e) {
            throw new BadExperimentException(
                    List.of(String.valueOf(e.getMessage()).replace("'" + file + "'", name)));
        }
    }

    /**
     * The entries of the text.
     *
     * @param name what the file is called, for messages
     * @throws BadExperimentException if the file is malformed, listing all its format errors
     */
    public static List<SettingLine> read(String name, String text) {
        ExperimentFile file = new ExperimentFile(name);
        Node root = file.compose(text.replace('\u00A0', ' '));
        if (root instanceof ScalarNode) {
            file.refuseMissingBlanks(text);
        }
        List<SettingLine> entries = file.entries(root);
        if (!file.problems.isEmpty()) {
            throw new BadExperimentException(file.problems);
        }
        return entries;
    }

    /** A file that has these entries; of those with the same key, the last. */
    public static String text(List<SettingLine> entries) {
        Map<String, Object> keys = new LinkedHashMap<>();
        for (SettingLine entry : entries) {
            List<String> values =
                    entry.values().stream().map(SettingLine.Value::text).toList();
            keys.put(entry.key(), values.size() == 1 ? values.get(0) : values);
        }
        return new Yaml().dumpAsMap(keys);
    }

    private Node compose(String text) {
        try {
            return new Yaml(new LoaderOptions()).compose(new StringReader(text));
        } catch (MarkedYAMLException e) {
            refuseMissingBlanks(text);
            int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
            throw new BadExperimentException(List.of(name + ":" + line + ": this is no YAML: " + e.getProblem()
                    + (text.lines().skip(line - 1L).limit(1).anyMatch(one -> one.matches(".*\".*\\\\.*"))
                            ? "; put a path with backslashes in single quotes"
                            : "")));
        } catch (YAMLException e) {
            throw new BadExperimentException(List.of(name + ": this is no YAML: " + e.getMessage()));
        }
    }

    /** YAML takes {@code n:5} for one word, and complains of a later line. */
    private void refuseMissingBlanks(String text) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher entry = WITHOUT_BLANK.matcher(lines.get(i));
            if (entry.matches()) {
                problems.add(name + ":" + (i + 1) + ": a blank must follow the colon, as in \"" + entry.group(1) + ": "
                        + entry.group(2).strip() + '"');
            }
        }
        if (!problems.isEmpty()) {
            throw new BadExperimentException(problems);
        }
    }

    private String where(Node node) {
        return name + ":" + (node.getStartMark().getLine() + 1);
    }

    private List<SettingLine> entries(Node root) {
        List<SettingLine> entries = new ArrayList<>();
        if (!(root instanceof MappingNode mapping)) {
            problems.add(name + ":1: a study is lines such as \"protocol: LastVoting\" and \"n: [3, 5]\"");
            return entries;
        }
        Map<String, String> seen = new HashMap<>();
        for (NodeTuple tuple : mapping.getValue()) {
            Node key = tuple.getKeyNode();
            if (!(key instanceof ScalarNode scalar)) {
                problems.add(where(key) + ": a key is a word");
                continue;
            }
            String before = seen.put(scalar.getValue(), where(key));
            if (before != null) {
                problems.add(where(key) + ": " + scalar.getValue() + " was given before, at " + before);
            }
            entries.add(
                    new SettingLine(where(key), scalar.getValue(), values(scalar.getValue(), tuple.getValueNode())));
        }
        return entries;
    }

    /** In brackets YAML splits {@code uniform(1ms, 9ms)} at its comma, so the halves are joined again. */
    private void add(List<SettingLine.Value> values, ScalarNode scalar, String comma) {
        SettingLine.Value value =
                new SettingLine.Value(where(scalar), scalar.getValue().strip());
        SettingLine.Value last = values.isEmpty() ? null : values.get(values.size() - 1);
        if (scalar.isPlain()
                && last != null
                && last.text().length() < 1000
                && last.text().lastIndexOf('(') > last.text().lastIndexOf(')')) {
            values.set(values.size() - 1, new SettingLine.Value(last.where(), last.text() + comma + value.text()));
        } else {
            values.add(value);
        }
    }

    private List<SettingLine.Value> values(String key, Node node) {
        List<SettingLine.Value> values = new ArrayList<>();
        List<Node> nodes = node instanceof SequenceNode sequence ? sequence.getValue() : List.of(node);
        int end = 0;
        for (Node one : nodes) {
            if (one instanceof ScalarNode scalar) {
                add(values, scalar, one.getStartMark().getIndex() == end + 1 ? "," : ", ");
                end = one.getEndMark().getIndex();
            } else {
                problems.add(where(one) + ": a value of " + key + " is a word, a number or a text, or a list of such");
            }
        }
        if (nodes.isEmpty()) {
            problems.add(where(node) + ": " + key + " has no value; give one, or leave the line out");
        }
        return values;
    }
}
