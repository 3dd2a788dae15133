package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether classes outside a project's folders are those of the sources near them. The sources must compile to the same
 * class files. Times only name the likely cause, since a copy gives old classes new times: a class may hold a
 * constant of any library, or of any source below the root of its own.
 */
final class LooseClassCheck {
    private LooseClassCheck() {}

    /**
     * Why a class may be outdated, and what to do; empty if all are current.
     *
     * @param sources the source files of the classes that the type uses
     * @param places the folders and jars that the command loads
     */
    static Optional<String> doubt(
            Class<?> type, Map<Class<?>, List<Path>> sources, List<Path> places, Console console) {
        List<Path> units =
                sources.values().stream().flatMap(List::stream).distinct().toList();
        List<Path> roots = units.stream()
                .map(SourceFile::read)
                .map(SourceFile::root)
                .distinct()
                .toList();
        List<Path> libraries = Stream.concat(places.stream(), ProjectLibraries.ofEarshot().stream())
                .toList();
        TrialCompilation.Result result = new TrialCompilation(
                        TrialCompilation.withClaims(units, roots), roots, libraries)
                .comparedWith(type, files(sources.keySet()));
        if (result.areAllEqual()) {
            return Optional.empty();
        }
        List<Path> own = sources.keySet().stream()
                .flatMap(used -> ClassOrigin.location(used).stream())
                .distinct()
                .toList();
        Stream<Path> ofLibraries =
                places.stream().filter(place -> !own.contains(place)).flatMap(place -> FileTree.codeIn(place).stream());
        Optional<FileTimes> compiled =
                sources.keySet().stream().flatMap(LooseClassCheck::timesOf).reduce(FileTimes::earliest);
        return Stream.of(units.stream(), roots.stream().flatMap(LooseClassCheck::sourcesBelow), ofLibraries)
                .flatMap(Function.identity())
                .filter(input -> !input.startsWith(console.caches()))
                .filter(input -> compiled.filter(FileTimes.of(input)::isAfter).isPresent())
                .findFirst()
                .map(input -> message(input, own, console.directory()))
                .or(() -> Optional.of(result.doubt(type)));
    }

    private static String message(Path changed, List<Path> places, Path directory) {
        String folders = places.stream()
                .map(place -> "'" + FileTree.shown(place, directory) + "'")
                .collect(Collectors.joining(" and "));
        return "'" + FileTree.shown(changed, directory) + "' has changed since the classes in " + folders
                + " were compiled, so they may be outdated; delete them and compile again, or name the algorithm's"
                + " source file without them";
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
