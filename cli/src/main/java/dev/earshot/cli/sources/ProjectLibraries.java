package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.specs.loading.ClassOrigin;
import dev.earshot.specs.loading.ClassPathLoader;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The class path of each module, as the project's script has last learnt it from the build. Its file begins with a hash of
 * the build files, and counts only for those. Each further line has a module's folder of classes, a tab and one entry.
 */
public final class ProjectLibraries {
    private static final String FILE = ".earshot/target/libraries";

    private final Project project;
    private final boolean isKnown;
    private final Map<Path, List<Path>> byModule = new TreeMap<>();

    private ProjectLibraries(Project project) {
        this.project = project;
        this.isKnown = read();
        if (!isKnown) {
            byModule.clear();
        }
    }

    /** The libraries of the project; none if the script has not asked the present build. */
    public static ProjectLibraries of(Project project) {
        return new ProjectLibraries(project);
    }

    private boolean read() {
        try {
            List<String> lines = Files.readAllLines(project.root().resolve(FILE));
            for (String line : lines) {
                String[] words = line.split("\t", 2);
                if (words.length == 2) {
                    byModule.computeIfAbsent(project.root().resolve(words[0]), module -> new ArrayList<>())
                            .add(project.root().resolve(words[1]));
                }
            }
            return !lines.isEmpty() && lines.get(0).equals(key(project));
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    /** Stores the class paths, by the modules' folders of classes. Paths in the project still hold when it is moved. */
    static void write(Project project, String key, Map<Path, List<Path>> classPaths) throws IOException {
        Path root = project.root();
        List<String> lines = new ArrayList<>(List.of(key));
        classPaths.forEach((module, entries) -> entries.forEach(entry ->
                lines.add(root.relativize(module) + "\t" + (entry.startsWith(root) ? root.relativize(entry) : entry))));
        // the installed command reads the file without waiting for its turn
        Path fresh = Files.write(root.resolve(FILE + ".new"), lines);
        Files.move(fresh, root.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    /** A hash of the build files, and of the names of the project's own jars: a build may take all jars of a folder. */
    static String key(Project project) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Path file : project.buildFiles()) {
            lines.append(ContentHash.of(file))
                    .append(project.root().relativize(file))
                    .append('\n');
        }
        project.tree().files().stream()
                .filter(file -> file.toString().endsWith(".jar"))
                .forEach(jar -> lines.append(project.root().relativize(jar)).append('\n'));
        return ContentHash.of(lines.toString());
    }

    /** Whether the present build was asked, and the libraries that it named are still there. */
    boolean isCurrent() {
        return isKnown && missing().isEmpty();
    }

    /** A library that the build has named, and that is no longer there. */
    Optional<Path> missing() {
        return recorded().filter(library -> !Files.exists(library)).findFirst();
    }

    /** False if the build is known to leave out the module with this folder of classes. */
    boolean isInBuild(Path module) {
        return !isKnown || byModule.containsKey(module);
    }

    /** Whether the first module may use classes of the second, or is the second. */
    boolean mayUse(Path module, Path other) {
        return !isKnown || classPath(module).anyMatch(entry -> entry.startsWith(project.resultsOf(other)));
    }

    /** The jars and folders that any module uses, without the project's own classes. */
    public List<Path> all() {
        return recorded().filter(Files::exists).toList();
    }

    /** The same, beginning with those of the module that has this class. Modules may use different versions of a library. */
    public List<Path> preferring(String className) {
        return preferring(module -> new File(module.toFile(), ClassPathLoader.fileOf(className)).exists());
    }

    /** The same for the module that has this source file. */
    public List<Path> preferringModuleOf(Path source) {
        return preferring(module -> project.classFolderOf(source).equals(Optional.of(module)));
    }

    private List<Path> preferring(Predicate<Path> isOwn) {
        List<Path> all = all();
        Stream<Path> own = byModule.keySet().stream().filter(isOwn).flatMap(this::classPath);
        return Stream.concat(own.filter(all::contains), all.stream()).distinct().toList();
    }

    /**
     * Checks that a class of the project uses only the libraries of its own module.
     *
     * @throws InputException if it has got a class from the library of another module
     */
    public void requireOwn(Class<?> type) {
        Optional<Path> module = ClassOrigin.location(type).filter(byModule::containsKey);
        if (module.isEmpty()) {
            return;
        }
        List<Path> all = all();
        for (Path place : CodeIdentity.places(type)) {
            if (all.contains(place)
                    && classPath(module.get()).noneMatch(place::equals)
                    && !ofEarshot().contains(place)) {
                throw new InputException(type.getName() + " would use '" + place
                        + "', which is a library of another module; name the algorithms of one module at a time,"
                        + " or give --classpath");
            }
        }
    }

    /** Earshot's own class path. Its classes hide those of a project's libraries. */
    static List<Path> ofEarshot() {
        return Console.property("java.class.path").stream()
                .flatMap(path -> Stream.of(path.split(File.pathSeparator)))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .toList();
    }

    private Stream<Path> recorded() {
        return byModule.keySet().stream()
                .flatMap(this::classPath)
                .distinct()
                .filter(entry -> !byModule.containsKey(entry) && !project.isBuilt(entry));
    }

    private Stream<Path> classPath(Path module) {
        return byModule.getOrDefault(module, List.of()).stream();
    }
}
