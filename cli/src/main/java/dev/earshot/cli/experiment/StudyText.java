package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.sources.SourceFile;
import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.file.ExperimentFile;
import dev.earshot.runtime.text.UserPaths;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A study as it was written, in its file and in {@code --set}. Source files have their paths from the working directory.
 *
 * @param entries of which a later one overrides an earlier one with its key
 * @param folder that of the study file, where delay files are looked for besides the working directory
 */
@NullMarked
record StudyText(List<SettingLine> entries, Path folder) {
    private static final String SET = "--set";

    /** No value of a list begins as the second half of 0,05 does. */
    private static final Pattern FRACTION = Pattern.compile("[0-9],0[0-9]");

    static StudyText read(Console console, @Nullable Path file, List<String> settings) {
        List<SettingLine> entries = new ArrayList<>();
        if (file != null) {
            for (SettingLine entry : entriesOf(console.resolve(file), file.toString())) {
                boolean namesSources =
                        List.of(Key.PROTOCOL.word(), Experiment.SOURCES).contains(entry.key());
                entries.add(namesSources ? withSourcesBeside(file, entry, console) : entry);
            }
        } else if (settings.isEmpty()) {
            throw new InputException(
                    "no study is given; name a file, or give settings such as --set protocol=LastVoting;"
                            + " see earshot experiment --help");
        }
        settings.forEach(setting -> entries.add(entry(setting)));
        Path folder = file == null ? null : file.getParent();
        return new StudyText(entries, folder == null ? Path.of("") : folder);
    }

    private static List<SettingLine> entriesOf(Path file, String name) {
        try {
            return ExperimentFile.read(file, name);
        } catch (BadExperimentException refusal) {
            return StoredStudyCopy.read(file, name).orElseThrow(() -> refusal);
        }
    }

    /** The same folder with other entries. */
    StudyText with(List<SettingLine> others) {
        return new StudyText(others, folder);
    }

    /** The values that count for a key; empty if it is not named. */
    List<SettingLine.Value> values(String key) {
        return entries.stream()
                .filter(entry -> entry.key().equals(key))
                .reduce((earlier, later) -> later)
                .map(SettingLine::values)
                .orElse(List.of());
    }

    boolean names(Key key) {
        return !values(key.word()).isEmpty();
    }

    /** The protocols without their parameters. */
    List<String> protocolNames() {
        return values(Key.PROTOCOL.word()).stream()
                .map(value -> protocolName(value.text()))
                .toList();
    }

    /** Refuses a source beside the study file whose name is also that of another in the working directory. */
    void requireUnambiguousSources(Console console) {
        Stream.concat(values(Key.PROTOCOL.word()).stream(), values(Experiment.SOURCES).stream())
                .filter(value -> !value.where().equals(SET))
                .map(value -> protocolName(value.text()))
                .filter(name -> SourceFile.isNamedBy(name)
                        && !folder.toString().isEmpty()
                        && name.startsWith(folder + File.separator))
                .forEach(beside -> {
                    String written =
                            beside.substring(folder.toString().length()).substring(1);
                    try {
                        UserPaths.requireUnambiguous(
                                written, List.of(console.resolve(Path.of(beside)), console.resolve(Path.of(written))));
                    } catch (IllegalArgumentException e) {
                        throw new InputException(String.valueOf(e.getMessage()), e);
                    }
                });
    }

    private static SettingLine withSourcesBeside(Path file, SettingLine entry, Console console) {
        List<SettingLine.Value> values = new ArrayList<>();
        for (SettingLine.Value value : entry.values()) {
            String name = protocolName(value.text());
            values.add(new SettingLine.Value(
                    value.where(),
                    Protocols.namedIn(file, name, console) + value.text().substring(name.length())));
        }
        return new SettingLine(entry.where(), entry.key(), values);
    }

    /** The text before the parameters. The path of a source may have parentheses too. */
    static String protocolName(String text) {
        int open = text.indexOf('(', text.lastIndexOf(".java"));
        return open < 0 ? text : text.substring(0, open).strip();
    }

    /** Values are separated by commas outside of parentheses. */
    private static SettingLine entry(String setting) {
        int equals = setting.indexOf('=');
        if (equals <= 0) {
            throw new InputException("--set " + setting + " is not KEY=VALUES, as in --set n=3,5");
        }
        List<SettingLine.Value> values = new ArrayList<>();
        int depth = 0;
        int begin = equals + 1;
        for (int i = begin; i <= setting.length(); i++) {
            char c = i == setting.length() ? ',' : setting.charAt(i);
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
            boolean decimal = c == ','
                    && i < setting.length()
                    && FRACTION.matcher(setting).region(i - 1, setting.length()).lookingAt();
            if (c == ',' && !decimal && (depth <= 0 || i == setting.length())) {
                values.add(
                        new SettingLine.Value(SET, setting.substring(begin, i).strip()));
                begin = i + 1;
            }
        }
        return new SettingLine(SET, setting.substring(0, equals).strip(), values);
    }
}
