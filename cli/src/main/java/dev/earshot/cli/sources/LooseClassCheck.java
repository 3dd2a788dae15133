package dev.earshot.cli.sources;

import dev.earshot.specs.loading.ClassOrigin;
import dev.earshot.specs.loading.ClassPathLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether classes outside a project's folders are those of the sources near them. A class may hold a constant of any
 * library, or source below the root of its own. So none of those may be newer than it, or else the sources must compile to the
 * same class files.
 */
final class LooseClassCheck {
    private LooseClassCheck() {}

    /**
     * The file whose change may have outdated a class; empty if all are current.
     *
     * @param sources the source files of the classes that the type uses
     * @param places the folders and jars that the command loads
     * @param caches holds copies of sources, which do not count
     */
    static Optional<Path> changedInput(
            Class<?> type, Map<Class<?>, List<Path>> sources, List<Path> places, Path caches) {
        List<Path> units =
                sources.values().stream().flatMap(List::stream).distinct().toList();
        List<Path> roots = units.stream()
                .map(SourceFile::read)
                .map(SourceFile::root)
                .distinct()
                .toList();
        Optional<FileTimes> compiled =
                sources.keySet().stream().flatMap(LooseClassCheck::timesOf).reduce(FileTimes::earliest);
        List<Path> own = sources.keySet().stream()
                .flatMap(used -> ClassOrigin.location(used).stream())
                .toList();
        Stream<Path> ofLibraries =
                places.stream().filter(place -> !own.contains(place)).flatMap(place -> FileTree.codeIn(place).stream());
        Optional<Path> changed = Stream.of(
                        units.stream(), roots.stream().flatMap(LooseClassCheck::sourcesBelow), ofLibraries)
                .flatMap(Function.identity())
                .filter(source -> !source.startsWith(caches))
                .filter(source -> compiled.filter(FileTimes.of(source)::isAfter).isPresent())
                .min(Comparator.comparing((Path source) -> !units.contains(source)));
        List<Path> libraries = Stream.concat(places.stream(), ProjectLibraries.ofEarshot().stream())
                .toList();
        TrialCompilation trial = new TrialCompilation(units, roots, libraries);
        return changed.filter(
                unused -> trial.gives(type, files(sources.keySet())).isEmpty());
    }

    private static Stream<Path> sourcesBelow(Path root) {
        return FileTree.below(root, StaleClassCheck.MAX_ENTRIES).files().stream()
                .filter(file -> SourceFile.isNamedBy(file.toString()));
    }

    private static Set<String> files(Set<Class<?>> classes) {
        return classes.stream().map(it -> ClassPathLoader.fileOf(it.getName())).collect(Collectors.toSet());
    }

    private static Stream<FileTimes> timesOf(Class<?> type) {
        return ClassOrigin.location(type).stream()
                .map(place -> Files.isDirectory(place) ? place.resolve(ClassPathLoader.fileOf(type.getName())) : place)
                .map(FileTimes::of);
    }
}
