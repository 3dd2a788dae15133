package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.LegacyDefaults;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.WarmUpRule;
import dev.earshot.experiments.file.ExperimentFile;
import dev.earshot.experiments.latency.DelayFileRules;
import dev.earshot.experiments.run.Origin;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads an experiment from its file and from {@code --set}. */
@NullMarked
final class ExperimentLoader {
    /** No value of a list begins as the second half of 0,05 does. */
    private static final Pattern FRACTION = Pattern.compile("[0-9],0[0-9]");

    private ExperimentLoader() {}

    static List<SettingLine> entries(Console console, @Nullable Path file, List<String> settings) {
        List<SettingLine> entries = new ArrayList<>();
        if (file != null) {
            for (SettingLine entry : ExperimentFile.read(console.resolve(file), file.toString())) {
                entries.add(isProtocol(entry) ? withSourcesBeside(file, entry, console) : entry);
            }
        } else if (settings.isEmpty()) {
            throw new InputException(
                    "no experiment is given; name a file, or give settings such as --set protocol=LastVoting;"
                            + " see earshot experiment --help");
        }
        settings.forEach(setting -> entries.add(entry(setting)));
        return entries;
    }

    private static boolean isProtocol(SettingLine entry) {
        return Key.of(entry.key()).equals(Optional.of(Key.PROTOCOL));
    }

    private static SettingLine withSourcesBeside(Path file, SettingLine protocols, Console console) {
        List<SettingLine.Value> values = new ArrayList<>();
        for (SettingLine.Value value : protocols.values()) {
            String name = protocolName(value.text());
            values.add(new SettingLine.Value(
                    value.where(),
                    Protocols.namedIn(file, name, console) + value.text().substring(name.length())));
        }
        return new SettingLine(protocols.where(), protocols.key(), values);
    }

    /** The text before the parameters. The path of a source may have parentheses too. */
    private static String protocolName(String text) {
        int open = text.indexOf('(', text.lastIndexOf(".java"));
        return open < 0 ? text : text.substring(0, open).strip();
    }

    static Experiment read(Console console, ClassPathOption classPath, List<SettingLine> entries) {
        return read(console, classPath, entries, DelayFileRules.NEW_STUDY);
    }

    /** The experiment of shards. Those from before 0.6.0 name no rules. */
    static Experiment stored(Console console, ClassPathOption classPath, List<SettingLine> entries) {
        return read(
                console,
                classPath,
                LegacyDefaults.under(LegacyDefaults.ALL, WarmUpRule.WITHIN.under(entries)),
                names(entries, Key.RULES) ? DelayFileRules.STORED_STUDY : DelayFileRules.RELEASE_0_5);
    }

    /** The experiment to run into a folder. A study that is there keeps the defaults and delays that it was made with. */
    static Experiment continuing(Console console, ClassPathOption classPath, List<SettingLine> entries, Path folder) {
        Path out = console.resolve(folder);
        if (!Origin.hasStudy(out)) {
            return read(console, classPath, entries);
        }
        List<Map.Entry<Key, String>> kept = LegacyDefaults.ALL.stream()
                .filter(it -> !names(entries, it.getKey()) && Origin.has(out, it.getKey(), it.getValue()))
                .toList();
        Experiment experiment = read(
                console,
                classPath,
                LegacyDefaults.under(kept, Origin.warmsUpWithin(out) ? WarmUpRule.WITHIN.under(entries) : entries),
                kept.contains(Map.entry(Key.RULES, Key.RULES.ifUnnamed()))
                        ? DelayFileRules.RELEASE_0_5
                        : DelayFileRules.STORED_STUDY);
        for (Map.Entry<Key, String> former : kept) {
            console.err()
                    .println("note: the study in " + folder + " keeps "
                            + former.getKey().word() + ": "
                            + former.getValue()
                            + ", with which it was made; another --out or --replace gets the default, "
                            + former.getKey().byDefault());
        }
        return experiment;
    }

    private static boolean names(List<SettingLine> entries, Key key) {
        return entries.stream().anyMatch(entry -> entry.key().equals(key.word()));
    }

    private static Experiment read(
            Console console, ClassPathOption classPath, List<SettingLine> entries, DelayFileRules rules) {
        // a later line overrides an earlier one
        List<String> protocols =
                entries.stream().filter(ExperimentLoader::isProtocol).reduce((earlier, later) -> later).stream()
                        .flatMap(entry -> entry.values().stream())
                        .map(value -> protocolName(value.text()))
                        .toList();
        ClassPath classes = classPath.including(console, protocols).get(console);
        classes.checkClassesIn(entries);
        Experiment experiment = Experiment.of(
                entries,
                (text, n) -> protocol(text, n, classes),
                new Models(classes.loader(), console.directory(), rules));
        experiment
                .settings()
                .forEach(setting -> Assumed.requireLiars(
                        setting.protocol(), experiment.axes().getOrDefault(Key.ADVERSARY, List.of())));
        Set<Class<?>> tested = new HashSet<>();
        for (var setting : experiment.settings()) {
            requireAcknowledged(setting);
            if (tested.add(setting.protocol().type())) {
                Protocols.warnOfHashOrder(setting.protocol(), console);
            }
        }
        return experiment;
    }

    private static void requireAcknowledged(Setting setting) {
        if (setting.protocol().spec().synchrony() == Spec.Synchrony.SYNCHRONOUS
                && !setting.parameters().synchronous()) {
            throw new InputException(setting.protocol().name()
                    + " is synchronous, so a late message can make it decide wrongly; to study it anyway, add"
                    + " 'synchrony: acknowledged' to the file, or --set synchrony=acknowledged");
        }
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

    /** An algorithm with parameters in parentheses. */
    private static Protocol<?> protocol(String text, int n, ClassPath classes) {
        String name = protocolName(text);
        int open = text.indexOf('(', name.length());
        List<String> parameters = new ArrayList<>();
        if (open >= 0 && text.endsWith(")")) {
            for (String parameter : text.substring(open + 1, text.length() - 1).split(",", 0)) {
                parameters.add(parameter.strip());
            }
        }
        try {
            Class<?> type = Protocols.find(name, classes);
            return Protocols.make(type, new ParameterOption(parameters).values(type, n), n);

        } catch (InputException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
