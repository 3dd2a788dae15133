package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Screen;
import dev.earshot.specs.loading.ClassOrigin;
import dev.earshot.specs.loading.ClassPathLoader;
import dev.earshot.specs.loading.ProtocolScanner;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares class files with their sources. Outdated classes of a project are refused, unless the user has chosen them with
 * {@code --classpath}. Outside a project there are only warnings: a source is then a file nearby with the right name and package.
 */
public final class StaleClassCheck {
    private static final int MAX_ENTRIES = 5_000;

    /** From a folder of classes or a jar to its sources, the likeliest first. */
    private static final List<String> ROOTS = List.of(
            ".",
            "..",
            "../src",
            "../../src/main/java",
            "../../src/test/java",
            "../../../../src/main/java",
            "../../../../src/test/java");

    private final Console console;
    private final Optional<Project> project;
    private final List<Path> places;
    private final List<Path> dependentSources;
    private final boolean areOfBuild;
    private final Map<Path, Optional<ProjectClassCheck>> projectChecks = new HashMap<>();
    private final Set<String> warned = new HashSet<>();
    private @Nullable FileTree tree;

    /**
     * Checks the classes of these folders and jars, which are the project's if there is one.
     *
     * @param dependentSources source files that could not be compiled without the classes of the project
     * @param areOfBuild whether a build has chosen the places, and not the user
     */
    public StaleClassCheck(
            Console console,
            Optional<Project> project,
            Collection<Path> places,
            List<Path> dependentSources,
            boolean areOfBuild) {
        this.console = console;
        this.project = project;
        this.places =
                places.stream().map(place -> place.toAbsolutePath().normalize()).toList();
        this.dependentSources = dependentSources;
        this.areOfBuild = areOfBuild;
    }

    /**
     * Checks a class and those that it uses.
     *
     * @throws InputException if the classes of the project may be outdated, or one is in two modules
     */
    public synchronized void check(Class<?> type) {
        if (places.isEmpty() || !(type.getClassLoader() instanceof ClassPathLoader)) {
            return;
        }
        Set<ProjectClassCheck> projects = new LinkedHashSet<>();
        if (!dependentSources.isEmpty()) {
            project.flatMap(it -> projectCheck(it.root())).ifPresent(projects::add);
        }
        for (Class<?> used : CodeIdentity.classes(type)) {
            Optional<Path> place = ClassOrigin.location(used).filter(places::contains);
            // a nested class is compiled with the class around it
            if (place.isPresent() && (used == type || !used.getName().startsWith(type.getName() + "$"))) {
                requireOneCopy(used);
                projectCheck(place.get())
                        .ifPresentOrElse(
                                projects::add,
                                () -> sources(used, place.get()).forEach(it -> compare(it, used, place.get())));
            }
        }
        projects.forEach(each -> checkInProject(type, each));
        Optional<Path> place = ClassOrigin.location(type).filter(places::contains);
        if (project.isPresent() && place.isPresent() && !hasSource(type, project.get())) {
            warn("the project has no source of " + type.getName() + "; its class in '" + shown(place.get())
                    + "' may be left over from an earlier build");
        }
    }

    private Optional<ProjectClassCheck> projectCheck(Path place) {
        return projectChecks.computeIfAbsent(
                project.map(Project::root).orElse(place),
                unused -> project.or(() -> Project.ofClasses(place, console))
                        .map(it -> new ProjectClassCheck(console, it, places, dependentSources)));
    }

    /** A build with a compiler of its own must keep working, so a mere doubt about what it has just made is a warning. */
    private void checkInProject(Class<?> type, ProjectClassCheck check) {
        check.doubt(type).ifPresent(doubt -> {
            if (project.isPresent() || (areOfBuild && !check.looksJustBuilt(type))) {
                throw new InputException(doubt);
            }
            warn(doubt);
        });
    }

    private boolean hasSource(Class<?> type, Project own) {
        String name = ClassOrigin.sourceFile(type);
        return Stream.concat(filesNamed(name).stream(), own.generatedSources().stream())
                .anyMatch(file -> file.endsWith(name) && isSourceOf(type, file));
    }

    private static boolean isSourceOf(Class<?> type, Path file) {
        return Files.isRegularFile(file)
                && (!SourceFile.isNamedBy(file.toString())
                        || SourceFile.read(file).packageName().equals(type.getPackageName()));
    }

    /**
     * Looks for a source with a name that no class of the user has, before the name is taken for one of the catalogue.
     *
     * @param builtIn the full name of the catalogue's class with that name, if there is one
     * @throws InputException if the name most likely means the source
     */
    public synchronized void checkUncompiled(String name, Optional<String> builtIn) {
        String file = ProtocolScanner.simpleName(name) + SourceFile.SUFFIX;
        // a command on the catalogue alone does not pay for a search
        List<Path> candidates = builtIn.isPresent() && project.isEmpty() && places.isEmpty()
                ? Stream.of(console.directory().resolve(file))
                        .filter(Files::isRegularFile)
                        .toList()
                : filesNamed(file);
        for (Path source : candidates) {
            String declared = SourceFile.read(source).className();
            if ((name.contains(".") && !name.equals(declared)) || isCompiled(source, declared)) {
                continue;
            }
            if (project.isPresent()) {
                String problem = tree().isBelow("src/main", source)
                        ? "is not compiled; run " + ProjectClassCheck.compilation(project.get(), console)
                                + ", or name the algorithm's source file"
                        : "is not among the project's main classes; name that file instead";
                throw new InputException("'" + shown(source) + "' " + problem
                        + builtIn.map(full -> "; the algorithm of the catalogue is " + full)
                                .orElse(""));
            } else if (builtIn.isEmpty()) {
                throw new InputException(
                        "there is no compiled class '" + name + "'; name its source instead: " + shown(source));
            }
            warn(name + " means the algorithm of the catalogue; for your own, name its source: " + shown(source));
        }
    }

    private boolean isCompiled(Path source, String className) {
        return places.stream()
                .map(place -> new File(place.toFile(), ClassPathLoader.fileOf(className)))
                .anyMatch(file ->
                        file.exists() && file.lastModified() >= source.toFile().lastModified());
    }

    /** What a removed module has left would hide the class that was just compiled. */
    private void requireOneCopy(Class<?> type) {
        String file = ClassPathLoader.fileOf(type.getName());
        List<String> holders = places.stream()
                .filter(place -> Files.exists(place.resolve(file)))
                .map(this::shown)
                .toList();
        if (project.isPresent() && holders.size() > 1) {
            throw new InputException(
                    "'" + file + "' is in more than one of '" + String.join(File.pathSeparator, holders)
                            + "'; remove the folder that the build does not make, or give --classpath");
        }
    }

    /** The source in a customary place, or else all that fit below the working directory. */
    private List<Path> sources(Class<?> type, Path place) {
        String name = ClassOrigin.sourceFile(type);
        Predicate<Path> fits = file -> isSourceOf(type, file);
        return ROOTS.stream()
                .map(root -> place.resolve(root).normalize())
                .flatMap(root -> Stream.of(root.resolve(type.getPackageName().replace('.', '/')), root))
                .map(folder -> folder.resolve(name))
                .filter(fits)
                .findFirst()
                .map(source -> List.of(source))
                .orElseGet(() -> filesNamed(name).stream().filter(fits).toList());
    }

    private void compare(Path source, Class<?> type, Path place) {
        FileTimes edited = FileTimes.of(source);
        FileTimes compiled =
                FileTimes.of(Files.isDirectory(place) ? place.resolve(ClassPathLoader.fileOf(type.getName())) : place);
        if (edited.isAfter(compiled)) {
            warn("'" + shown(source)
                    + (edited.isWrittenAfter(compiled) ? "' is newer than" : "' was moved or copied later than")
                    + " its class in '" + shown(place) + "', so the result may be about old code;"
                    + " delete the class and compile again, or name the algorithm's source file");
        }
    }

    /** The cache has copies of sources, and may lie below the working directory. */
    private List<Path> filesNamed(String name) {
        return tree().named(name).stream()
                .filter(file -> !file.startsWith(console.caches()))
                .toList();
    }

    private FileTree tree() {
        if (tree == null) {
            tree = project.map(Project::tree)
                    .orElseGet(() ->
                            FileTree.below(console.directory().toAbsolutePath().normalize(), MAX_ENTRIES));
        }
        return tree;
    }

    private String shown(Path path) {
        return FileTree.shown(path, console.directory());
    }

    private void warn(String warning) {
        if (warned.add(warning)) {
            Screen.printError(console, "warning: " + warning);
        }
    }
}
