package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.sources.ContentHash;
import dev.earshot.cli.sources.SourceFile;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.LegacyDefaults;
import dev.earshot.experiments.LoadedFile;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.WarmUpRule;
import dev.earshot.experiments.file.ExperimentFile;
import dev.earshot.runtime.progress.RuleSet;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The part of a study's results with which it can be repeated elsewhere: its files, and a script with its command. */
@NullMarked
final class RepeatFolder {
    static final String NAME = "repeat";
    static final String SCRIPT = "run.sh";

    private final Console console;
    private final StudyInputs inputs;
    private final List<String> arguments = new ArrayList<>();
    /** What the script needs besides the copies. */
    private final List<String> remarks = new ArrayList<>();

    private RepeatFolder(Console console) {
        this.console = console;
        this.inputs = new StudyInputs(console.directory());
    }

    /** Reads the files of a study that was given as a file and with {@code --set}. */
    static RepeatFolder of(Console console, Optional<Path> file, List<String> settings, StudyText text) {
        if (file.filter(path -> !Files.isRegularFile(console.resolve(path))).isPresent()) {
            return of(console, text);
        }
        RepeatFolder folder = new RepeatFolder(console);
        file.ifPresent(path -> {
            folder.inputs.add(console.resolve(path));
            folder.arguments.add(folder.spelling(path));
        });
        settings.forEach(folder::set);
        return folder;
    }

    /** The same for a study that came from shards or from a pipe. A file is made of its keys. */
    static RepeatFolder of(Console console, StudyText text) {
        RepeatFolder folder = new RepeatFolder(console);
        Path file = console.resolve(text.folder()).resolve("study.yaml");
        folder.inputs.add(file, ExperimentFile.text(text.entries()).getBytes(StandardCharsets.UTF_8));
        folder.arguments.add(folder.path(file));
        return folder;
    }

    /** Refuses the copy of a study that another release ran, if its rules have kept only their name. */
    static void requireSameRules(Path studyFile, Experiment experiment) {
        Path script = studyFile.resolveSibling(SCRIPT);
        Optional<String> changed = experiment.axes().getOrDefault(Key.RULES, List.of()).stream()
                .flatMap(rules -> RuleSet.changedIn(rules).stream())
                .findFirst();
        try {
            if (changed.isPresent() && RepeatScript.isOfAnotherRelease(script, StudyReport.version())) {
                throw new InputException("the study cannot be repeated, so use the release that " + SCRIPT
                        + " names, or measure anew with --set rules=default: " + changed.get());
            }
        } catch (IOException e) {
            throw new InputException(script + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The copies among the results that have the name of this file. */
    static List<Path> copiesOf(Path file, Path results) {
        if (!Files.isDirectory(results.resolve(NAME))) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(results.resolve(NAME))) {
            return files.filter(it -> Objects.equals(it.getFileName(), file.getFileName()) && Files.isRegularFile(it))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("the copies in " + results.resolve(NAME) + " cannot be read", e);
        }
    }

    /** Whether the copy has the content of the file. */
    static boolean isCopy(Path copy, Path file) {
        try {
            return Files.mismatch(copy, file) < 0;
        } catch (IOException e) {
            throw new UncheckedIOException(copy + " cannot be compared with " + file, e);
        }
    }

    /** Adds the sources and delay files of the experiment, and the defaults that it has taken. */
    RepeatFolder with(Experiment experiment, StudyText text, ClassPath classes) {
        addDefaults(experiment, text);
        addCode(text, classes);
        for (LoadedFile file : experiment.files()) {
            if (new File(file.name()).isAbsolute() || file.name().startsWith("~")) {
                remarks.add("It reads " + file.name() + ", which is not copied, since it is named by that very path.");
                inputs.addUncopied(file.path());
            } else {
                inputs.add(file.path());
            }
        }
        inputs.missing().forEach(name -> remarks.add("It reads " + name + ", which could not be copied."));
        return this;
    }

    /** Adds the defaults of a study whose classes or files are not here, or may not be those of its runs. */
    RepeatFolder withoutFiles(Experiment experiment, StudyText text) {
        addDefaults(experiment, text);
        remarks.add("The classes and delay files that made its runs are not copied.");
        return this;
    }

    /** Adds an option of the command. */
    RepeatFolder with(String option, List<String> values) {
        values.forEach(value -> arguments.addAll(List.of(option, value)));
        return this;
    }

    /** A later release may have other defaults, and a stored study may have kept those of an earlier one. */
    private void addDefaults(Experiment experiment, StudyText text) {
        for (Key key :
                LegacyDefaults.ALL.stream().map(Map.Entry::getKey).distinct().toList()) {
            List<String> values = experiment.axes().getOrDefault(key, List.of());
            List<String> written = text.values(key.word()).stream()
                    .map(SettingLine.Value::text)
                    .toList();
            if (key == Key.RULES
                    ? !values.equals(written)
                    : written.isEmpty() && !values.get(0).equals(key.byDefault())) {
                set(key.word() + "=" + String.join(",", values));
            }
        }
        if (experiment.warmsUpWithin() && text.values(WarmUpRule.KEY).isEmpty()) {
            set(WarmUpRule.KEY + "=" + WarmUpRule.WITHIN.word());
        }
    }

    private void addCode(StudyText text, ClassPath classes) {
        List<String> sources = text.values(Experiment.SOURCES).stream()
                .map(SettingLine.Value::text)
                .toList();
        if (sources.stream().anyMatch(source -> Path.of(source).isAbsolute())) {
            set(Experiment.SOURCES + "="
                    + sources.stream().map(source -> path(Path.of(source))).collect(Collectors.joining(",")));
        }
        List<String> classPath = new ArrayList<>();
        for (String entry : classes.entries()) {
            Path place = console.resolve(Path.of(entry));
            if (!SourceFile.isNamedBy(entry)) {
                classPath.add(place.toAbsolutePath().normalize().toString());
                remarks.add("The classes in " + entry + " are not copied; adjust --classpath.");
                continue;
            }
            inputs.add(place);
            if (text.protocolNames().contains(entry) && !isSpelledInCopy(Path.of(entry))) {
                remarks.add("Seeds depend on the path of an algorithm, so a copy of " + entry
                        + " may get other random numbers.");
            } else if (!text.protocolNames().contains(entry) && !sources.contains(entry)) {
                classPath.add(path(place));
            }
        }
        addUsedSources(classes);
        if (!classPath.isEmpty()) {
            with("--classpath", List.of(String.join(":", classPath)));
        }
    }

    /** The compiler knows them by their real paths, and the copies must lie as they do beside the first named source. */
    private void addUsedSources(ClassPath classes) {
        for (Path used : classes.compiledSources()) {
            if (!classes.sources().contains(used)) {
                Path fromFirst = classes.sources().get(0).relativize(used);
                inputs.addAs(
                        used, console.resolve(Path.of(classes.entries().get(0))).resolve(fromFirst));
            }
        }
    }

    private void set(String setting) {
        with("--set", List.of(setting));
    }

    /** The path of a protocol beside the study file begins as that file's does, and seeds depend on its spelling. */
    private String spelling(Path studyFile) {
        return isSpelledInCopy(studyFile) && studyFile.startsWith(".")
                ? StudyInputs.portable(studyFile)
                : path(studyFile);
    }

    /** Whether the path, as it is written, also leads to the copy of its file. */
    private boolean isSpelledInCopy(Path file) {
        String written = StudyInputs.portable(file);
        return written.replaceFirst("^(\\./)+", "").equals(inputs.relative(file));
    }

    private String path(Path file) {
        String path = inputs.relative(file);
        // else it would be read as an option
        return path.startsWith("-") || path.startsWith("@") ? "./" + path : path;
    }

    /** Writes it into the folder of the results. A folder of this name that has no such script is the user's, and stays. */
    void write(Path results, String version) {
        Path folder = results.resolve(NAME);
        try {
            if (Files.exists(folder) && !RepeatScript.isAt(folder.resolve(SCRIPT))) {
                console.err()
                        .println("note: " + folder
                                + " is not Earshot's, so the files of the study are not copied to it");
                return;
            }
            Files.createDirectories(folder);
            replaceCopies(folder.toRealPath(), version);
        } catch (IOException e) {
            throw new UncheckedIOException("the files of the study cannot be copied to " + folder, e);
        }
    }

    /** Only an earlier copy is deleted or replaced, and only if it is unchanged and the study does not read it. */
    private void replaceCopies(Path folder, String version) throws IOException {
        List<Path> disposable = new ArrayList<>();
        for (Path earlier : RepeatScript.unchangedCopies(folder.resolve(SCRIPT))) {
            if (!inputs.contains(earlier)) {
                disposable.add(earlier);
            }
        }
        Map<String, byte[]> copies = new LinkedHashMap<>();
        for (Map.Entry<String, byte[]> file : inputs.byPlace().entrySet()) {
            Path target = folder.resolve(file.getKey());
            if (disposable.contains(target) || !Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                copies.put(file.getKey(), file.getValue());
            } else if (!Files.isRegularFile(target)
                    || !ContentHash.of(target).equals(ContentHash.of(file.getValue()))) {
                console.err()
                        .println(
                                "note: a copy would replace your file " + target + ", so the folder " + NAME
                                        + " stays as it is and does not repeat this study; move that file, and run the study again");
                return;
            }
        }
        // an earlier copy of a delay file could be found in place of the present one
        for (Path earlier : disposable) {
            Files.deleteIfExists(earlier);
        }
        Files.writeString(
                folder.resolve(SCRIPT),
                RepeatScript.text(version, remarks, copies, inputs.workingDirectory(), arguments));
        for (Map.Entry<String, byte[]> copy : copies.entrySet()) {
            Path target = folder.resolve(copy.getKey());
            Files.createDirectories(target.resolveSibling(".").normalize());
            Files.write(target, copy.getValue());
        }
    }
}
