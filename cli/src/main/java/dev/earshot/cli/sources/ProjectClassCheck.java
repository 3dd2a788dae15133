package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.specs.loading.ClassOrigin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a project's classes are those of its sources. They are doubted unless one of these things shows it:
 *
 * <ol>
 *   <li>no input is newer than any class ({@link ClassAges});
 *   <li>the inputs and classes are as the project's script has left them ({@link ProjectLibraries});
 *   <li>in Maven's plugin, the times are those of an incremental build that has missed nothing;
 *   <li>the sources compile to the same class files ({@link SourceComparison}).
 * </ol>
 *
 * <p>The last accepts what an incremental build has rightly kept. A build into empty folders always gives the first.
 */
final class ProjectClassCheck {
    private final Console console;
    private final Project project;
    private final List<Path> places;
    private final List<Path> named;
    private final boolean areOfBuild;
    private final Set<Comparison> passed = new HashSet<>();

    /** A class that was compared with the sources when they had these times. */
    private record Comparison(Class<?> type, List<FileTimes> changes) {}

    /**
     * @param places the folders and jars that the command loads, apart from the project's libraries
     * @param named the source files that the command has compiled against those
     * @param areOfBuild whether a build has chosen the places, and not the user
     */
    ProjectClassCheck(Console console, Project project, List<Path> places, List<Path> named, boolean areOfBuild) {
        this.areOfBuild = areOfBuild;
        this.console = console;
        this.project = project;
        this.places = places;
        this.named = named;
    }

    /** Why the class, or one that it uses, may be outdated, and what to do; empty if all are current. */
    Optional<String> doubt(Class<?> type) {
        List<Path> changed = new ClassAges(project, givenLibraries()).changedInputs();
        Comparison comparison =
                new Comparison(type, changed.stream().map(FileTimes::of).toList());
        if (changed.isEmpty() || passed.contains(comparison)) {
            return Optional.empty();
        }
        // in the workbench, sources may have been added since the project was opened
        Project now = project.reopened();
        ClassAges ages = new ClassAges(now, givenLibraries());
        List<Path> uncompiled = ages.uncompiledSources().stream()
                .filter(source ->
                        now.classFolderOf(source).filter(places::contains).isPresent())
                .toList();
        ProjectLibraries recorded = ProjectLibraries.of(now);
        if ((recorded.isKnown()
                        && recorded.folderOutsideBuild(type).isEmpty()
                        && recorded.isUnchanged()
                        && givenLibraries().isEmpty())
                || (areOfBuild && looksJustBuilt(type, ages))
                || new SourceComparison(now, uncompiled, named).givesClassesOf(type, libraries(type))) {
            passed.add(comparison);
            return Optional.empty();
        }
        Path cause = Stream.of(uncompiled, ages.changedInputs(), changed)
                .flatMap(List::stream)
                .min((one, other) -> Boolean.compare(named.contains(one), named.contains(other)))
                .orElseThrow();
        return Optional.of(message(cause, ages));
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
