package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.specs.engine.loading.ClassOrigin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a project's classes are those of its sources. They are doubted unless one of these things shows it:
 *
 * <ol>
 *   <li>the inputs and classes are as the project's script has left them ({@link ProjectLibraries});
 *   <li>in Maven's plugin, the times are those of a build that has missed nothing ({@link ClassAges});
 *   <li>the sources compile to the same class files ({@link SourceComparison}).
 * </ol>
 *
 * <p>Times alone show nothing, since a copy of the project gives old classes new times.
 */
final class ProjectClassCheck {
    /** Who has chosen the folders and jars. */
    enum Chooser {
        BUILD,
        /** They are those of the project. {@link BuildDependence} refuses sources that need the build. */
        EARSHOT,
        USER
    }

    private final Console console;
    private final Project project;
    private final List<Path> places;
    private final List<Path> named;
    private final Chooser chooser;
    private final Set<Comparison> passed = new HashSet<>();

    /** A class that was compared with the sources when they had these times. */
    private record Comparison(Class<?> type, List<FileTimes> changes) {}

    /**
     * @param places the folders and jars that the command loads, apart from the project's libraries
     * @param named the source files that the command has compiled against those
     */
    ProjectClassCheck(Console console, Project project, List<Path> places, List<Path> named, Chooser chooser) {
        this.chooser = chooser;
        this.console = console;
        this.project = project;
        this.places = places;
        this.named = named;
    }

    /** Why the class, or one that it uses, may be outdated, and what to do; empty if all are current. */
    Optional<String> doubt(Class<?> type) {
        boolean areOfBuild = chooser == Chooser.BUILD;
        List<Path> changed = new ClassAges(project, givenLibraries()).changedInputs();
        Comparison comparison =
                new Comparison(type, changed.stream().map(FileTimes::of).toList());
        if ((areOfBuild && changed.isEmpty()) || passed.contains(comparison)) {
            return Optional.empty();
        }
        // in the workbench, sources may have been added since the project was opened
        Project now = project.reopened();
        ClassAges ages = new ClassAges(now, givenLibraries());
        if (isLeftByScript(type, now) || (areOfBuild && looksJustBuilt(type, ages))) {
            passed.add(comparison);
            return Optional.empty();
        }
        Predicate<Path> isOnClassPath =
                source -> now.classFolderOf(source).filter(places::contains).isPresent();
        List<Path> uncompiled =
                ages.uncompiledSources().stream().filter(isOnClassPath).toList();
        SourceComparison sources = new SourceComparison(now, uncompiled, named);
        TrialCompilation.Result result = sources.of(type, libraries(type), isOnClassPath);
        if (changed.isEmpty()
                && chooser == Chooser.USER
                && !result.isComplete()
                && !now.tree().named(ClassOrigin.sourceFile(type)).isEmpty()) {
            return Optional.of(result.doubt(type));
        }
        if (changed.isEmpty() ? result.different().isEmpty() : sources.areCurrent(result)) {
            passed.add(comparison);
            return Optional.empty();
        }
        return Optional.of(Stream.of(uncompiled, ages.changedInputs(), changed)
                .flatMap(List::stream)
                .min((one, other) -> Boolean.compare(named.contains(one), named.contains(other)))
                .map(cause -> message(cause, ages))
                .orElseGet(() -> result.doubt(type)));
    }

    private boolean isLeftByScript(Class<?> type, Project now) {
        ProjectLibraries recorded = ProjectLibraries.of(now);
        return recorded.isKnown()
                && recorded.folderOutsideBuild(type).isEmpty()
                && recorded.isUnchanged()
                && givenLibraries().isEmpty();
    }

    /**
     * Whether each module on the class path is newer than all that it may use: the libraries, and the sources of those
     * modules. No other module can use that of this class. So a build with a compiler of its own keeps working.
     */
    private boolean looksJustBuilt(Class<?> type, ClassAges ages) {
        List<Path> modules = project.classFolders().stream()
                .filter(module -> places.stream().anyMatch(place -> place.startsWith(project.resultsOf(module))))
                .toList();
        Optional<Path> own = ClassOrigin.location(type);
        Set<Path> libraries = Set.copyOf(givenLibraries());
        return modules.stream()
                .allMatch(module -> ages.isNewerThan(
                        module,
                        input -> libraries.contains(input)
                                || (!Project.isBuildFile(input)
                                        && project.classFolderOf(input)
                                                .filter(modules::contains)
                                                .filter(other ->
                                                        other.equals(module) || !own.equals(Optional.of(other)))
                                                .isPresent())));
    }

    /** The jars and class files that the command loads beside the project's. */
    private List<Path> givenLibraries() {
        return places.stream()
                .filter(place -> !project.isBuilt(place))
                .flatMap(place -> FileTree.codeIn(place).stream())
                .toList();
    }

    /** What a compiler needs beside the project's sources. */
    private List<Path> libraries(Class<?> type) {
        ProjectLibraries recorded = ProjectLibraries.of(project);
        List<Path> ofModule =
                named.isEmpty() ? recorded.preferring(type.getName()) : recorded.preferringModuleOf(named.get(0));
        return Stream.of(places, ProjectLibraries.ofEarshot(), ofModule)
                .flatMap(List::stream)
                .filter(place -> !project.isBuilt(place))
                .toList();
    }

    private String message(Path cause, ClassAges ages) {
        String changed = Files.isDirectory(cause) ? "the files in " + quoted(cause) + " have" : quoted(cause) + " has";
        return changed + " changed since the project was compiled, so its classes may be outdated; run "
                + compilation(project, console) + "; if this message stays, first delete "
                + ages.doubtfulFolders().stream().map(this::quoted).collect(Collectors.joining(" and "));
    }

    /** The command that compiles the project, and where to run it. */
    static String compilation(Project project, Console console) {
        String root = FileTree.shown(project.root(), console.directory());
        return BuildCommand.of(project, "compile", "classes").line() + (root.equals(".") ? "" : " in '" + root + "'");
    }

    private String quoted(Path path) {
        return "'" + FileTree.shown(path, console.directory()) + "'";
    }
}
