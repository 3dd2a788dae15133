package dev.earshot.cli.sources;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the times of a project's class files with those of all its inputs. A class file need not name the classes whose
 * constants it holds, so it may depend on any input, also through a class that was itself outdated.
 */
final class ClassAges {
    private final Project project;
    private final Map<Path, FileTimes> inputs = new TreeMap<>();
    private final Map<Path, FileTimes> oldestInFolder = new TreeMap<>();

    /** @param libraries jars and class files that count as inputs, beside those that the script has recorded */
    ClassAges(Project project, List<Path> libraries) {
        this.project = project;
        Stream.of(
                        project.compilerInputs(),
                        project.sourceFolders(),
                        ProjectLibraries.of(project).all(),
                        libraries)
                .flatMap(List::stream)
                .forEach(input -> inputs.put(input, FileTimes.of(input)));
        for (Path folder : project.classFolders()) {
            FileTree.withSuffix(folder, ".class").stream()
                    .map(FileTimes::of)
                    .reduce(FileTimes::earliest)
                    .ifPresent(oldest -> oldestInFolder.put(folder, oldest));
        }
    }

    /** The folders with a class that is older than an input. An incremental build may have been right to keep it. */
    List<Path> doubtfulFolders() {
        return oldestInFolder.entrySet().stream()
                .filter(folder -> inputs.values().stream().anyMatch(input -> input.isAfter(folder.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The files and folders that have changed since the oldest class was compiled, the latest first. */
    List<Path> changedInputs() {
        Optional<FileTimes> oldest = oldestInFolder.values().stream().reduce(FileTimes::earliest);
        return inputs.entrySet().stream()
                .filter(input -> oldest.filter(input.getValue()::isAfter).isPresent())
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(FileTimes::placed).reversed()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The changed sources that are newer than the class of their name, or have none. */
    List<Path> uncompiledSources() {
        return changedInputs().stream()
                .filter(file -> project.builtClassOf(file)
                        .filter(own -> FileTimes.of(file).isAfter(FileTimes.of(own)))
                        .isPresent())
                .toList();
    }

    /** Whether all classes in the folder are newer than the inputs that the filter accepts. */
    boolean isNewerThan(Path classes, Predicate<Path> counts) {
        FileTimes oldest = oldestInFolder.get(classes);
        return oldest == null
                || inputs.entrySet().stream()
                        .filter(input -> counts.test(input.getKey()))
                        .noneMatch(input -> input.getValue().isAfter(oldest));
    }
}
