package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.Protocols;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.file.ExperimentFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A study as it was written, in its file and in {@code --set}. Source files have their paths from the working directory.
 *
 * @param entries of which a later one overrides an earlier one with its key
 * @param folder that of the study file, where delay files are looked for after the working directory
 */
@NullMarked
record StudyText(List<SettingLine> entries, Path folder) {
    /** No value of a list begins as the second half of 0,05 does. */
    private static final Pattern FRACTION = Pattern.compile("[0-9],0[0-9]");

    static StudyText read(Console console, @Nullable Path file, List<String> settings) {
        List<SettingLine> entries = new ArrayList<>();
        if (file != null) {
            for (SettingLine entry : ExperimentFile.read(console.resolve(file), file.toString())) {
                boolean namesSources =
                        List.of(Key.PROTOCOL.word(), Experiment.SOURCES).contains(entry.key());
                entries.add(namesSources ? withSourcesBeside(file, entry, console) : entry);
            }
        } else if (settings.isEmpty()) {
            throw new InputException(
                    "no experiment is given; name a file, or give settings such as --set protocol=LastVoting;"
                            + " see earshot experiment --help");
        }
        settings.forEach(setting -> entries.add(entry(setting)));
        Path folder = file == null ? null : file.getParent();
        return new StudyText(entries, folder == null ? Path.of("") : folder);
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
                values.add(new SettingLine.Value(
                        "--set", setting.substring(begin, i).strip()));
                begin = i + 1;
            }
        }
        return new SettingLine("--set", setting.substring(0, equals).strip(), values);
    }
}
