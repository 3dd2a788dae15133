package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Screen;
import dev.earshot.specs.loading.ClassOrigin;
import dev.earshot.specs.loading.ClassPathLoader;
import dev.earshot.specs.loading.ProtocolScanner;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares class files with their sources. An outdated class of a project is refused, since Earshot chose it. One on
 * {@code --classpath} gets a warning: the user chose it, and its source is only a file nearby with the same name and package.
 */
public final class StaleClassCheck {
    private static final int MAX_ENTRIES = 5_000;
    private static final String MAVEN_ROOT = "../../src/main/java";
    private static final String GRADLE_ROOT = "../../../../src/main/java";

    /** From a folder of classes or a jar to its sources, the likeliest first. */
    private static final List<String> ROOTS =
            List.of(".", "..", "../src", MAVEN_ROOT, "../../src/test/java", GRADLE_ROOT, "../../../../src/test/java");

    /** Copying a whole folder gives its files change times in any order. */
    private static final Duration COPYING = Duration.ofSeconds(2);

    private final Console console;
    private final Optional<Project> project;
    private final List<Path> places;
    private final Set<String> warned = new HashSet<>();
    private @Nullable FileTree tree;

    /** Checks the classes of these folders and jars, which are the project's if there is one. */
    public StaleClassCheck(Console console, Optional<Project> project, Collection<Path> places) {
        this.console = console;
        this.project = project;
        this.places =
                places.stream().map(place -> place.toAbsolutePath().normalize()).toList();
    }

    /**
     * Checks a class and those that it uses.
     *
     * @throws InputException if a class of the project is older than its source, or is in two modules
     */
    public synchronized void check(Class<?> type) {
        if (places.isEmpty() || !(type.getClassLoader() instanceof ClassPathLoader)) {
            return;
        }
        for (Class<?> used : CodeIdentity.classes(type)) {
            Optional<Path> place = ClassOrigin.location(used).filter(places::contains);
            // a nested class is compiled with the class around it
            if (place.isPresent() && (used == type || !used.getName().startsWith(type.getName() + "$"))) {
                requireOneCopy(used);
                List<Path> sources = sources(used, place.get());
                sources.forEach(source -> compare(source, used, place.get()));
                if (sources.isEmpty() && used == type && project.isPresent()) {
                    warn("the project has no source of " + type.getName() + "; its class in '" + shown(place.get())
                            + "' may be left over from an earlier build");
                }
            }
        }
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
                        ? "is not compiled; " + remedy(project.get())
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

    /** The source in a customary place, or else all that fit in the project or below the working directory. */
    private List<Path> sources(Class<?> type, Path place) {
        String name = ClassOrigin.sourceFile(type);
        Predicate<Path> fits = file -> Files.isRegularFile(file)
                && (!SourceFile.isNamedBy(name)
                        || SourceFile.read(file).packageName().equals(type.getPackageName()));
        return project.map(it -> List.of(it.usesGradle() ? GRADLE_ROOT : MAVEN_ROOT)).orElse(ROOTS).stream()
                .map(root -> place.resolve(root).normalize())
                .flatMap(root -> Stream.of(root.resolve(type.getPackageName().replace('.', '/')), root))
                .map(folder -> folder.resolve(name))
                .filter(fits)
                .findFirst()
                .map(source -> List.of(source))
                .orElseGet(() -> filesNamed(name).stream().filter(fits).toList());
    }

    private void compare(Path source, Class<?> type, Path place) {
        Path compiled = Files.isDirectory(place) ? place.resolve(ClassPathLoader.fileOf(type.getName())) : place;
        boolean isNewer = source.toFile().lastModified() > compiled.toFile().lastModified();
        if (!(isNewer || wasReplaced(source, compiled))
                || project.filter(it -> new ProjectBuild(it).isCurrent()).isPresent()) {
            return;
        }
        String finding = "'" + shown(source) + (isNewer ? "' is newer than" : "' was moved or copied later than")
                + " its class in '" + shown(place) + "'";
        if (isNewer && project.isPresent()) {
            throw new InputException(finding + "; " + remedy(project.get()));
        }
        warn(
                finding
                        + ", so the result may be about old code; delete the class and compile again, or name the algorithm's source file");
    }

    /** A file that is moved back from a backup keeps its old time of modification, but not its time of change. */
    private static boolean wasReplaced(Path source, Path compiled) {
        try {
            return changed(source).isAfter(changed(compiled).plus(COPYING));
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static Instant changed(Path file) throws IOException {
        return ((FileTime) Files.getAttribute(file, "unix:ctime")).toInstant();
    }

    private String remedy(Project outdated) {
        String root = shown(outdated.root());
        return "run " + new ProjectBuild(outdated).advice() + (root.equals(".") ? "" : " in '" + root + "'")
                + ", or name the algorithm's source file";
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
