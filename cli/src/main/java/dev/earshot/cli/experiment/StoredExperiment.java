package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.shard.StoredAlgorithm;
import dev.earshot.cli.sources.CompilationException;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.SettingLine;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The experiment of stored runs, as labels, and how the classes and files that are here compare with those that made
 * the runs. What is not here has not changed. Nothing is run, and no delay file is parsed.
 */
@NullMarked
final class StoredExperiment {
    private final Map<String, String> hashes;
    private final boolean isUpgraded;
    private final List<String> doubts = new ArrayList<>();
    private final Map<String, StoredAlgorithm> absent = new LinkedHashMap<>();
    private final ClassPath classes;
    private final Experiment experiment;

    /**
     * @param text with the defaults that the runs were made with
     * @param hashes the {@link Experiment#origins} of the runs
     * @param isUpgraded whether another Earshot made the runs
     * @throws dev.earshot.experiments.BadExperimentException if the text describes no grid
     */
    StoredExperiment(
            Console console,
            ClassPathOption classPath,
            StudyText text,
            Map<String, String> hashes,
            boolean isUpgraded) {
        this.hashes = hashes;
        this.isUpgraded = isUpgraded;
        this.classes = classes(console, classPath, text, doubts);
        this.experiment = Experiment.stored(
                text.entries(),
                this::algorithm,
                new Models(classes.loader(), ExperimentLoader.directories(console, text)));
    }

    private static ClassPath classes(Console console, ClassPathOption classPath, StudyText text, List<String> doubts) {
        List<String> code = new ArrayList<>(text.protocolNames());
        text.values(Experiment.SOURCES).stream().map(SettingLine.Value::text).forEach(code::add);
        try {
            ClassPath classes = classPath.including(console, code).get(console);
            classes.checkClassesIn(text.entries());
            return classes;
        } catch (InputException | CompilationException e) {
            doubts.add(String.valueOf(e.getMessage()));
            return ClassPath.empty();
        }
    }

    private Protocol<?> algorithm(String name, int n) {
        StoredAlgorithm found = StoredAlgorithm.find(
                () -> ExperimentLoader.protocol(name, n, classes), isUpgraded, here -> hashes.getOrDefault(name, ""));
        if (found.protocol().isEmpty() && absent.putIfAbsent(name, found) == null && found.isChanged()) {
            doubts.add(changed(name));
        }
        return found.protocol().orElseThrow(() -> new IllegalArgumentException(found.obstacle()));
    }

    private static String changed(String name) {
        return name + " has another hash than when the runs were made";
    }

    /** Its settings cannot be run. */
    Experiment experiment() {
        return experiment;
    }

    ClassPath classes() {
        return classes;
    }

    /** Why the classes and files that are here may not be those of the runs; empty if they are. */
    Optional<String> doubt() {
        return doubt(true);
    }

    private Optional<String> doubt(boolean comparesClasses) {
        return Stream.concat(
                        doubts.stream(),
                        experiment.changedSince(hashes, comparesClasses).stream()
                                .map(StoredExperiment::changed))
                .findFirst();
    }

    /**
     * The same for runs up to 0.9.0, whose hash of a policy or a model changes with Earshot. The copies of the sources in
     * their folder stand in for it.
     */
    Optional<String> doubtByCopies(Path folder) {
        return doubt(false)
                .or(() -> classes.compiledSources().stream()
                        .filter(source -> !uncompared().isEmpty() && differsFromCopies(source, folder))
                        .map(source -> source.getFileName() + " differs from its copy in " + RepeatFolder.NAME)
                        .findFirst());
    }

    private static boolean differsFromCopies(Path source, Path folder) {
        List<Path> copies = RepeatFolder.copiesOf(source, folder);
        return !copies.isEmpty() && copies.stream().noneMatch(copy -> RepeatFolder.isCopy(copy, source));
    }

    /** The values of such runs of which no copy tells whether their classes have changed. */
    List<String> unconfirmed(Path folder) {
        boolean lacksCopy = classes.compiledSources().stream()
                .anyMatch(source -> RepeatFolder.copiesOf(source, folder).isEmpty());
        return uncompared().stream()
                .filter(value -> lacksCopy || classes.usesPrecompiled(value))
                .toList();
    }

    /** The values whose classes are here, and of which such runs have no hash to compare with. */
    private List<String> uncompared() {
        List<String> values = new ArrayList<>(experiment.changedSince(hashes, true));
        values.removeAll(experiment.changedSince(hashes, false));
        return values;
    }

    /** Why the runs cannot be made again with what is here, even by the Earshot that made them; empty if they can. */
    Optional<String> obstacle() {
        return doubt().or(() ->
                        absent.values().stream().map(StoredAlgorithm::obstacle).findFirst())
                .or(() -> experiment.absent().stream()
                        .map(name -> name + " is not here")
                        .findFirst());
    }

    /** A sentence for each algorithm whose claims cannot be judged. */
    List<String> lacking() {
        List<String> sentences = new ArrayList<>();
        absent.forEach((name, algorithm) -> algorithm.lacking(name).ifPresent(sentences::add));
        return sentences;
    }
}
