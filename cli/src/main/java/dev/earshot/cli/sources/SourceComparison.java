package dev.earshot.cli.sources;

import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether a project's sources, compiled afresh, give the very class files that a class uses. No class file of the
 * project takes part in that compilation, so javac follows every dependency, also one on a constant.
 *
 * <p>Equal files show that the classes are current. Different ones may also come from another compiler.
 */
final class SourceComparison {
    private final Project project;
    private final List<Path> uncompiled;
    private final List<Path> sources;
    private final List<SourceFile> generated;

    /**
     * @param uncompiled sources whose classes must be equal too, although nothing may refer to them, as to a file of claims
     * @param named the source files that the command has compiled itself
     */
    SourceComparison(Project project, List<Path> uncompiled, List<Path> named) {
        this.project = project;
        this.uncompiled = Stream.concat(named.stream(), uncompiled.stream()).toList();
        this.sources = project.javaSources();
        this.generated =
                project.generatedSources().stream().map(SourceFile::read).toList();
    }

    /**
     * @param libraries the class path without the project's classes
     * @param isOnClassPath whether the command has the classes of the module with this source
     */
    TrialCompilation.Result of(Class<?> type, List<Path> libraries, Predicate<Path> isOnClassPath) {
        Set<Path> units = unitsOf(type, libraries);
        TrialCompilation.withClaims(sourceOf(type).stream().toList(), project.sourceRoots()).stream()
                .filter(isOnClassPath)
                .forEach(units::add);
        List<Path> roots = Stream.of(
                        units.stream().map(SourceFile::read).map(SourceFile::root),
                        project.sourceRoots().stream(),
                        generated.stream().map(SourceFile::root))
                .flatMap(Function.identity())
                .distinct()
                .toList();
        Set<String> required = Stream.concat(Stream.of(type), used(type, libraries).stream())
                .map(SourceComparison::fileOf)
                .collect(Collectors.toSet());
        return new TrialCompilation(units, roots, libraries).comparedWith(type, required);
    }

    /** Whether the classes are equal, and none of them comes from a generated source that may be outdated itself. */
    boolean areCurrent(TrialCompilation.Result result) {
        return result.areAllEqual()
                && generated.stream().noneMatch(source -> isUsedAndOutdated(source, result.equal()));
    }

    /** The sources from which the compiler finds all others that the class needs. */
    Set<Path> unitsOf(Class<?> type, List<Path> libraries) {
        Set<Path> units = new LinkedHashSet<>();
        used(type, libraries).forEach(each -> sourceOf(each).ifPresent(units::add));
        units.addAll(secondaryClassesBeside(units));
        units.addAll(uncompiled);
        return units;
    }

    private static List<Class<?>> used(Class<?> type, List<Path> libraries) {
        return CodeIdentity.classes(type).stream()
                .filter(each -> each.getClassLoader() == type.getClassLoader())
                .filter(each -> ClassOrigin.location(each)
                        .filter(place -> Files.isDirectory(place) && !libraries.contains(place))
                        .isPresent())
                .toList();
    }

    /** The source with the name and package that the class file states. A copy elsewhere in the project comes last. */
    private Optional<Path> sourceOf(Class<?> type) {
        String name = ClassOrigin.sourceFile(type);
        Optional<Path> place = ClassOrigin.location(type);
        boolean isOfProject = place.filter(project.classFolders()::contains).isPresent();
        return (isOfProject ? sources : uncompiled)
                .stream()
                        .filter(file -> name.equals(String.valueOf(file.getFileName())))
                        .filter(file -> SourceFile.read(file).packageName().equals(type.getPackageName()))
                        .min(Comparator.comparing((Path file) -> isOfProject
                                        && !project.classFolderOf(file).equals(place))
                                .thenComparing(file -> isOfProject
                                        && project.builtClassOf(file).isEmpty()));
    }

    /** Javac finds a class only in the file of its name, unless it is given the file. */
    private List<Path> secondaryClassesBeside(Set<Path> units) {
        return units.stream()
                .map(unit -> unit.resolveSibling(".").normalize())
                .distinct()
                .flatMap(folder -> SourceFile.in(folder).stream())
                .filter(file ->
                        project.builtClassOf(file).filter(Files::notExists).isPresent())
                .toList();
    }

    /** Only the build can tell what a generator would now make of the files that are not Java sources. */
    private boolean isUsedAndOutdated(SourceFile source, Set<String> used) {
        FileTimes made = FileTimes.of(source.path());
        return used.contains(ClassPathLoader.fileOf(source.className()))
                && project.buildInputs().stream()
                        .filter(input -> !project.tree().isBelow(Project.SOURCES, input))
                        .anyMatch(input -> FileTimes.of(input).isAfter(made));
    }

    private static String fileOf(Class<?> type) {
        return ClassPathLoader.fileOf(type.getName());
    }
}
