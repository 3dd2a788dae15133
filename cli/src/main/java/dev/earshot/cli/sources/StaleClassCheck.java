package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import dev.earshot.specs.engine.loading.ProtocolScanner;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses classes that may not be those of their sources. Outside a project, a source is a file nearby with the right name and
 * package.
 */
public final class StaleClassCheck {
    static final int MAX_ENTRIES = 5_000;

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
    private final List<Path> named;
    private final boolean areDependent;
    private final boolean areOfBuild;
    private final Map<Path, Optional<ProjectClassCheck>> projectChecks = new HashMap<>();
    private @Nullable FileTree tree;
    private @Nullable List<Path> earshot;

    /**
     * Checks the classes of these folders and jars, which are the project's if there is one.
     *
     * @param named the source files that the command has compiled itself
     * @param areDependent whether those could not be compiled without the classes of the project
     * @param areOfBuild whether a build has chosen the places, and not the user
     */
    public StaleClassCheck(
            Console console,
            Optional<Project> project,
            Collection<Path> places,
            List<Path> named,
            boolean areDependent,
            boolean areOfBuild) {
        this.console = console;
        this.project = project;
        this.places =
                places.stream().map(place -> place.toAbsolutePath().normalize()).toList();
        this.named = named;
        this.areDependent = areDependent;
        this.areOfBuild = areOfBuild;
    }

    /**
     * Checks a class and those that it uses.
     *
     * @throws InputException if one may be outdated, or is in two modules
     */
    public synchronized void check(Class<?> type) {
        if (!(type.getClassLoader() instanceof ClassPathLoader)) {
            return;
        }
        Set<ProjectClassCheck> projects = new LinkedHashSet<>();
        if (areDependent) {
            project.flatMap(it -> projectCheck(it.root())).ifPresent(projects::add);
        }
        Map<Class<?>, List<Path>> loose = new LinkedHashMap<>();
        for (Class<?> used : places.isEmpty() ? List.<Class<?>>of() : CodeIdentity.classes(type)) {
            Optional<Path> place = ClassOrigin.location(used).filter(places::contains);
            // a nested class is compiled with the class around it
            if (place.isPresent() && (used == type || !used.getName().startsWith(type.getName() + "$"))) {
                requireOneCopy(used);
                projectCheck(place.get())
                        .ifPresentOrElse(projects::add, () -> loose.put(used, sources(used, place.get())));
            }
        }
        // the cache has copies of the sources beside their classes
        loose.values().removeIf(found -> found.stream().allMatch(source -> source.startsWith(console.caches())));
        // Earshot's own classes may be on the path too
        loose.keySet().removeIf(this::isOfEarshot);
        if (!loose.isEmpty()) {
            LooseClassCheck.doubt(type, loose, places, console).ifPresent(doubt -> {
                throw new InputException(doubt);
            });
        }
        for (ProjectClassCheck each : projects) {
            each.doubt(type).ifPresent(doubt -> {
                throw new InputException(doubt);
            });
        }
        project.ifPresent(it -> checkUnlessJustBuilt(type, it, !projects.isEmpty()));
    }

    private boolean isOfEarshot(Class<?> type) {
        return ClassOrigin.location(type).filter(earshot()::contains).isPresent();
    }

    private boolean usesOnlyEarshot(Class<?> type) {
        return isOfEarshot(type) && earshot().containsAll(CodeIdentity.places(type));
    }

    private List<Path> earshot() {
        if (earshot == null) {
            earshot = ProjectLibraries.ofEarshot();
        }
        return earshot;
    }

    private void checkUnlessJustBuilt(Class<?> type, Project own, boolean usesClasses) {
        ProjectLibraries libraries = ProjectLibraries.of(own);
        if (own.isOfScript() && libraries.isKnown()) {
            libraries.folderOutsideBuild(type).ifPresent(folder -> {
                throw new InputException(type.getName() + " would use '" + shown(folder)
                        + "', which the project's build does not make; delete that folder, or give --classpath");
            });
            return;
        }
        Optional<Path> place = ClassOrigin.location(type).filter(places::contains);
        if (place.isPresent() && !hasSource(type, own)) {
            throw new InputException(
                    "the project has no source of " + type.getName() + ", so its class may be left over"
                            + " from an earlier build; delete '" + shown(place.get()) + "' and run "
                            + ProjectClassCheck.compilation(own, console) + ", or to use it give --classpath "
                            + shown(place.get()));
        }
        if (usesClasses || (libraries.exceedsEarshot() && !usesOnlyEarshot(type))) {
            BuildDependence.refuse(type, named, own, console);
        }
    }

    private Optional<ProjectClassCheck> projectCheck(Path place) {
        return projectChecks.computeIfAbsent(
                project.map(Project::root).orElse(place),
                unused -> project.or(() -> Project.ofClasses(place, console))
                        .map(it -> new ProjectClassCheck(
                                console, it, places, areDependent ? named : List.of(), chooser())));
    }

    private ProjectClassCheck.Chooser chooser() {
        if (areOfBuild) {
            return ProjectClassCheck.Chooser.BUILD;
        }
        return project.isPresent() ? ProjectClassCheck.Chooser.EARSHOT : ProjectClassCheck.Chooser.USER;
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
     * @throws InputException if there is one, or may be one in a project that is not searched
     */
    public synchronized void checkUncompiled(String name, Optional<String> builtIn) {
        String file = ProtocolScanner.simpleName(name) + SourceFile.SUFFIX;
        boolean isCatalogueAlone = builtIn.isPresent() && project.isEmpty() && places.isEmpty();
        if (isCatalogueAlone) {
            Project.anyRootAround(console.directory()).ifPresent(root -> {
                throw new InputException("'" + name + "' may mean a class of the project '" + root
                        + "', which is not searched; give its classes with --classpath, or name " + builtIn.get());
            });
        }
        // a command on the catalogue alone does not pay for a search
        List<Path> candidates = isCatalogueAlone
                ? SourceFile.in(console.directory().toAbsolutePath().normalize()).stream()
                        .filter(it -> file.equalsIgnoreCase(String.valueOf(it.getFileName())))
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
            throw new InputException("'" + name + "' may mean your source or the algorithm of the catalogue; name "
                    + shown(source) + " or " + builtIn.get());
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
                .orElseGet(() -> {
                    requireWholeSearch(type, place);
                    return filesNamed(name).stream().filter(fits).toList();
                });
    }

    /** A jar is also run far from any source, as by a deployed member. */
    private void requireWholeSearch(Class<?> type, Path place) {
        if (Files.isDirectory(place)
                && !place.startsWith(console.caches())
                && !tree().isComplete()
                && !isOfEarshot(type)) {
            throw new InputException("the working directory has more than " + MAX_ENTRIES
                    + " files and folders, too many to search for " + ClassOrigin.sourceFile(type)
                    + ", so the classes in '" + shown(place) + "' may be outdated; run the command in the folder of"
                    + " their sources, or name the algorithm's source file without them");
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
}
