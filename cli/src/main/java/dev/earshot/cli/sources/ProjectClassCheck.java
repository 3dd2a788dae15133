package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.specs.loading.ClassOrigin;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a project's classes are those of its sources. They are doubted unless one of three things shows it:
 *
 * <ol>
 *   <li>no input is newer than any class ({@link ClassAges});
 *   <li>the inputs and classes are as the project's script has left them ({@link ProjectBuild});
 *   <li>the sources compile to the same class files ({@link SourceComparison}).
 * </ol>
 *
 * <p>The third accepts what an incremental build has rightly kept. A build into empty folders always gives the first.
 */
final class ProjectClassCheck {
    private final Console console;
    private final Project project;
    private final List<Path> places;
    private final List<Path> named;
    private final Set<Comparison> passed = new HashSet<>();

    /** A class that was compared with the sources when they had these times. */
    private record Comparison(Class<?> type, List<FileTimes> changes) {}

    /**
     * @param places the folders and jars that the command loads, apart from the project's libraries
     * @param named the source files that the command has compiled against those
     */
    ProjectClassCheck(Console console, Project project, List<Path> places, List<Path> named) {
        this.console = console;
        this.project = project;
        this.places = places;
        this.named = named;
    }

    /** Why the class, or one that it uses, may be outdated, and what to do; empty if all are current. */
    Optional<String> doubt(Class<?> type) {
        List<Path> changed = new ClassAges(project).changedInputs();
        Comparison comparison =
                new Comparison(type, changed.stream().map(FileTimes::of).toList());
        if (changed.isEmpty() || passed.contains(comparison)) {
            return Optional.empty();
        }
        // in the workbench, sources may have been added since the project was opened
        Project now = project.reopened();
        ClassAges ages = new ClassAges(now);
        List<Path> uncompiled = ages.uncompiledSources().stream()
                .filter(source ->
                        now.classFolderOf(source).filter(places::contains).isPresent())
                .toList();
        if (isBuiltByScript(type, now)
                || new SourceComparison(now, uncompiled, named).givesClassesOf(type, libraries(type))) {
            passed.add(comparison);
            return Optional.empty();
        }
        Optional<Path> missing = ProjectLibraries.of(now).missing();
        if (uncompiled.isEmpty() && missing.isPresent()) {
            return Optional.of("the project's library " + quoted(missing.get())
                    + " is missing, so its classes cannot be compared with its sources; run ./earshot in the project,"
                    + " which asks the build for the libraries again");
        }
        Path cause = Stream.of(uncompiled, ages.changedInputs(), changed)
                .flatMap(List::stream)
                .min((one, other) -> Boolean.compare(named.contains(one), named.contains(other)))
                .orElseThrow();
        return Optional.of(message(cause, ages));
    }

    /**
     * Whether the times are as an incremental build leaves them that has just compiled the module of this class: that
     * module is newer than the sources of all modules on the class path, and each of those is newer than its own.
     */
    boolean looksJustBuilt(Class<?> type) {
        ClassAges ages = new ClassAges(project);
        Optional<Path> own = ClassOrigin.location(type);
        return project.classFolders().stream()
                .filter(module -> places.stream().anyMatch(place -> place.startsWith(project.resultsOf(module))))
                .allMatch(module ->
                        ages.isNewerThanSources(module, module) && ages.isNewerThanSources(own.orElse(module), module));
    }

    private static boolean isBuiltByScript(Class<?> type, Project project) {
        ProjectLibraries libraries = ProjectLibraries.of(project);
        return CodeIdentity.places(type).stream()
                        .filter(project.classFolders()::contains)
                        .allMatch(libraries::isInBuild)
                && new ProjectBuild(project).isCurrent();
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
