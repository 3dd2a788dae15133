package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.sources.SourceFile;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.LegacyDefaults;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.RequiredKeys;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.WarmUpRule;
import dev.earshot.experiments.run.Origin;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Makes the experiment of a {@link StudyText}, with its classes and files. */
@NullMarked
final class ExperimentLoader {
    private ExperimentLoader() {}

    /** The experiment of a study that is to get runs, whether its folder has some or not. */
    static Experiment read(Console console, ClassPathOption classPath, StudyText text) {
        Experiment experiment = unchecked(console, classPath, text);
        RequiredKeys.check(experiment, text::names);
        return experiment;
    }

    /** The keys of shards, with the defaults of the releases that did not name them. */
    static StudyText withFormerDefaults(StudyText text) {
        return text.with(LegacyDefaults.under(LegacyDefaults.ALL, WarmUpRule.WITHIN.under(text.entries())));
    }

    /** The text, with the defaults that the study in the folder was made with. */
    static StudyText withDefaultsOf(Path folder, StudyText text) {
        List<SettingLine> entries =
                Origin.warmsUpWithin(folder) ? WarmUpRule.WITHIN.under(text.entries()) : text.entries();
        List<SettingLine> pinned = Origin.defaultRules(folder)
                .map(row -> LegacyDefaults.withDefaultRules(row, entries))
                .orElse(entries);
        return text.with(LegacyDefaults.under(keptDefaults(folder, text), pinned));
    }

    private static List<Map.Entry<Key, String>> keptDefaults(Path folder, StudyText text) {
        return LegacyDefaults.ALL.stream()
                .filter(it -> !text.names(it.getKey()) && Origin.has(folder, it.getKey(), it.getValue()))
                .toList();
    }

    /** Where delay files are looked for. */
    static List<Path> directories(Console console, StudyText text) {
        return List.of(console.directory(), console.resolve(text.folder()));
    }

    private static Experiment unchecked(Console console, ClassPathOption classPath, StudyText text) {
        text.requireUnambiguousSources(console);
        List<String> code = new ArrayList<>(text.protocolNames());
        text.values(Experiment.SOURCES).forEach(value -> code.add(source(value, console)));
        ClassPath classes = classPath.including(console, code).get(console);
        classes.checkClassesIn(text.entries());
        Experiment experiment = Experiment.of(
                text.entries(),
                (name, n) -> protocolOfValue(name, n, classes),
                new Models(classes.loader(), directories(console, text)));
        experiment
                .settings()
                .forEach(setting -> Assumed.requireLiars(
                        setting.protocol(), experiment.axes().getOrDefault(Key.ADVERSARY, List.of())));
        Set<List<?>> tested = new HashSet<>();
        for (var setting : experiment.settings()) {
            requireAcknowledged(setting);
            if (tested.add(List.of(setting.protocol().type(), setting.protocol().parameters()))) {
                Protocols.noteLeftOut(setting.protocol(), console);
                Protocols.checkRuns(setting.protocol(), console);
            }
        }
        return experiment;
    }

    private static String source(SettingLine.Value value, Console console) {
        String problem = value.where() + ": " + Experiment.SOURCES + ": ";
        if (!SourceFile.isNamedBy(value.text())) {
            throw new InputException(
                    problem + "'" + value.text()
                            + "' is no .java file; list several as [A.java, B.java], and give jars and folders with --classpath");
        }
        try {
            if (Files.isRegularFile(console.resolve(Path.of(value.text())))) {
                return value.text();
            }
        } catch (InvalidPathException e) {
            throw new InputException(problem + "'" + value.text() + "' is not a valid path", e);
        }
        throw new InputException(
                problem + "there is no file '" + value.text() + "' beside the study file or in the working directory");
    }

    private static void requireAcknowledged(Setting setting) {
        if (setting.protocol().spec().synchrony() == Spec.Synchrony.SYNCHRONOUS
                && !setting.parameters().policy().synchronousAcknowledged()) {
            throw new InputException(setting.protocol().name()
                    + " is synchronous, so a late message can make it decide wrongly; to study it anyway, add"
                    + " 'synchrony: acknowledged' to the file, or --set synchrony=acknowledged");
        }
    }

    private static Protocol<?> protocolOfValue(String text, int n, ClassPath classes) {
        try {
            return protocol(text, n, classes);
        } catch (InputException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * An algorithm with parameters in parentheses.
     *
     * @throws InputException if there is none
     */
    static Protocol<?> protocol(String text, int n, ClassPath classes) {
        String name = StudyText.protocolName(text);
        int open = text.indexOf('(', name.length());
        List<String> parameters = new ArrayList<>();
        if (open >= 0 && text.endsWith(")")) {
            for (String parameter : text.substring(open + 1, text.length() - 1).split(",", 0)) {
                parameters.add(parameter.strip());
            }
        }
        Class<?> type = Protocols.find(name, classes);
        return Protocols.make(type, new ParameterOption(parameters).values(type, n), n);
    }
}
