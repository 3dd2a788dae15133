package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import dev.earshot.specs.engine.plumbing.WholeFiles;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The class path of each module, as the project's script has last learnt it from the build. Its file begins with the time at
 * which that build began. Each further line has a module's folder of classes, a tab and one entry.
 */
public final class ProjectLibraries {
    private static final String FILE = ".earshot/target/libraries";

    private final Project project;
    private final Map<Path, List<Path>> byModule = new TreeMap<>();
    private Instant begun = Instant.MIN;

    private ProjectLibraries(Project project) {
        this.project = project;
        try {
            read();
        } catch (IOException | InvalidPathException | DateTimeParseException e) {
            byModule.clear();
        }
    }

    /** The libraries of the project; none unless the script's last build has succeeded. */
    public static ProjectLibraries of(Project project) {
        return new ProjectLibraries(project);
    }

    private void read() throws IOException {
        for (String line : Files.readAllLines(project.root().resolve(FILE))) {
            String[] words = line.split("\t", 2);
            if (words.length == 2) {
                byModule.computeIfAbsent(Path.of(words[0]), module -> new ArrayList<>())
                        .add(Path.of(words[1]));
            } else {
                begun = Instant.parse(line);
            }
        }
    }

    /** Stores the class paths. Each begins with the module's own classes. */
    static void write(Project project, Instant begun, List<BuildModule> modules) throws IOException {
        // a build may name a module by where its link leads
        Map<Path, Path> byRealPath = new HashMap<>();
        for (Path folder : project.classFolders()) {
            byRealPath.put(folder.toRealPath(), folder);
        }
        List<String> lines = new ArrayList<>(List.of(begun.toString()));
        for (BuildModule module : modules) {
            Path own = byRealPath.getOrDefault(module.classes(), module.classes());
            Stream.concat(Stream.of(own), module.libraries().stream())
                    .forEach(entry -> lines.add(own + "\t" + byRealPath.getOrDefault(entry, entry)));
        }
        // other commands read the file without waiting for their turn
        WholeFiles.replace(project.root().resolve(FILE), String.join("\n", lines) + "\n");
    }

    /** Whether the script's last build has succeeded. */
    public boolean isKnown() {
        return !byModule.isEmpty();
    }

    /** Whether a module uses a library that Earshot does not have itself. */
    public boolean exceedsEarshot() {
        List<Path> own = ofEarshot().stream().map(Path::getFileName).toList();
        return all().stream().anyMatch(library -> Files.isDirectory(library) || !own.contains(library.getFileName()));
    }

    /** A folder of the project that this class uses, and into which that build does not compile. */
    Optional<Path> folderOutsideBuild(Class<?> type) {
        return CodeIdentity.places(type).stream()
                .filter(place -> project.classFolders().contains(place) && !byModule.containsKey(place))
                .findFirst();
    }

    /** Whether no input has changed since that build began, and no result since it ended. */
    boolean isUnchanged() {
        Instant ended = FileTimes.of(project.root().resolve(FILE)).placed();
        Stream<Path> inputs = Stream.concat(project.buildInputs().stream(), project.sourceFolders().stream());
        Stream<Path> results = Stream.concat(
                Stream.concat(project.generatedSources().stream(), all().stream()),
                project.classFolders().stream().flatMap(folder -> FileTree.withSuffix(folder, ".class").stream()));
        return inputs.noneMatch(input -> FileTimes.of(input).placed().isAfter(begun))
                && results.noneMatch(result -> FileTimes.of(result).placed().isAfter(ended));
    }

    /** The jars and folders that any module uses, without the classes in the project's usual folders. */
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

    /**
     * Earshot's own class path. Its classes hide those of a project's libraries. The launcher names one jar, whose manifest
     * names the others.
     */
    static List<Path> ofEarshot() {
        List<Path> named = Console.property("java.class.path").stream()
                .flatMap(path -> Stream.of(path.split(File.pathSeparator)))
                .map(ProjectLibraries::asLoaded)
                .toList();
        return ManifestClassPath.of(named).stream().filter(Files::exists).toList();
    }

    /** The JVM follows the links in an entry of its class path. */
    private static Path asLoaded(String entry) {
        try {
            return Path.of(entry).toRealPath();
        } catch (IOException missing) {
            return Path.of(entry);
        }
    }

    private Stream<Path> recorded() {
        return byModule.keySet().stream().flatMap(this::classPath).distinct().filter(entry -> !project.isBuilt(entry));
    }

    private Stream<Path> classPath(Path module) {
        return byModule.getOrDefault(module, List.of()).stream();
    }
}
