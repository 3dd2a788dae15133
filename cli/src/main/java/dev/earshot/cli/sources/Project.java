package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.Screen;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Maven or Gradle project with all its modules, as its files were when it was opened. No build file is evaluated. */
public final class Project {
    /** Where a module has its sources. */
    static final String SOURCES = "src/main/java";

    private static final int MAX_ENTRIES = 200_000;
    private static final String POM = "pom.xml";
    private static final List<String> GRADLE_SETTINGS = List.of("settings.gradle.kts", "settings.gradle");
    private static final List<String> GRADLE_BUILDS = List.of("build.gradle.kts", "build.gradle");
    private static final String MAVEN_CLASSES = "target/classes";
    private static final String GRADLE_CLASSES = "build/classes/java/main";
    private static final List<String> GENERATED_SOURCES = List.of("target/generated-sources", "build/generated");

    private final Path root;
    private final FileTree tree;
    private final String classesInModule;
    private final List<Path> classFolders;
    private final List<Path> buildInputs;
    private final boolean isOfScript;

    private Project(Path root, int maxEntries, boolean isOfScript) {
        this.root = root;
        this.isOfScript = isOfScript;
        this.tree = FileTree.below(root, maxEntries);
        this.classesInModule = usesGradle() ? GRADLE_CLASSES : MAVEN_CLASSES;
        this.classFolders = folders(classesInModule);
        this.buildInputs = tree.files().stream().filter(this::isBuildInput).toList();
    }

    /** The project with this root folder. */
    public static Project at(Path root) {
        return at(root, false);
    }

    /** The same for a command that the project's script has started, and that has {@linkplain ProjectBuild asked its build}. */
    public static Project ofScript(Path root) {
        return at(root, true);
    }

    private static Project at(Path root, boolean isOfScript) {
        try {
            return new Project(root.toRealPath(), Integer.MAX_VALUE, isOfScript);
        } catch (IOException e) {
            throw new InputException("the project '" + root + "' cannot be opened: " + Recordings.why(e), e);
        }
    }

    /** The project that the working directory is in. */
    public static Optional<Project> around(Console console) {
        return around(console.directory(), console);
    }

    /** The project of which this is a module's folder of classes, if it is one. */
    static Optional<Project> ofClasses(Path classes, Console console) {
        return Stream.of(MAVEN_CLASSES, GRADLE_CLASSES)
                .filter(classes::endsWith)
                .map(inModule -> moduleOf(classes, inModule))
                .filter(Project::hasBuild)
                .findFirst()
                .flatMap(module -> around(module, console))
                .filter(project -> project.classFolders.contains(classes));
    }

    private static Path moduleOf(Path classes, String inModule) {
        return classes.resolve("../".repeat(Path.of(inModule).getNameCount())).normalize();
    }

    /** The root of the build that the directory is in, also if it belongs to another user or is too large to search. */
    static Optional<Path> anyRootAround(Path directory) {
        return rootAround(directory.toAbsolutePath().normalize(), folder -> false);
    }

    /** The search ends at the root of a Git repository, and at a build that is refused. */
    private static Optional<Path> rootAround(Path start, Predicate<Path> isRefused) {
        Path root = null;
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (root == null ? hasBuild(folder) : isMarkedRoot(folder) || hasModule(folder, root)) {
                if (!folder.equals(start) && isRefused.test(folder)) {
                    break;
                }
                root = folder;
            }
            if (hasAny(folder, List.of(".git", ".earshot/repository")) || hasAny(folder, GRADLE_SETTINGS)) {
                break;
            }
        }
        return Optional.ofNullable(root).filter(found -> !FileTree.isEarshotClone(found));
    }

    /** A project of {@linkplain ProjectOwners another user} does not count. */
    private static Optional<Project> around(Path directory, Console console) {
        Path start = directory.toAbsolutePath().normalize();
        return rootAround(start, folder -> isForeign(folder, start, console)).flatMap(root -> searched(root, console));
    }

    private static Optional<Project> searched(Path root, Console console) {
        Project project = new Project(root, MAX_ENTRIES, false);
        if (!project.tree.isComplete()) {
            Screen.printError(
                    console,
                    "warning: the project '" + root + "' has more than " + MAX_ENTRIES
                            + " files, and is not searched; name its classes with --classpath");
            return Optional.empty();
        }
        return Optional.of(project);
    }

    /** The build files count too, since a shared folder may belong to the user, or to root. */
    private static boolean isForeign(Path folder, Path start, Console console) {
        Optional<Path> foreign = ProjectOwners.foreign(
                Stream.concat(Stream.of(folder), buildsIn(folder)).toList(), start);
        foreign.ifPresent(path -> Screen.printError(
                console,
                "warning: the project '" + folder + "' is ignored, since '" + path
                        + "' belongs to another user; to use it, work in its folder or give --classpath"));
        return foreign.isPresent();
    }

    private static Stream<Path> buildsIn(Path folder) {
        return Stream.of(List.of(POM), GRADLE_SETTINGS, GRADLE_BUILDS)
                .flatMap(List::stream)
                .map(folder::resolve)
                .filter(Files::exists);
    }

    private static boolean hasBuild(Path folder) {
        return buildsIn(folder).findAny().isPresent();
    }

    /** Maven 4 finds modules that no pom lists. */
    private static boolean isMarkedRoot(Path folder) {
        return hasBuild(folder) && hasAny(folder, List.of(".earshot/repository", ".mvn"));
    }

    private static boolean hasModule(Path folder, Path module) {
        if (hasAny(folder, GRADLE_SETTINGS) && hasAny(module, GRADLE_BUILDS)) {
            return true;
        }
        String name = Pattern.quote(folder.relativize(module).toString().replace(File.separatorChar, '/'));
        try {
            return Pattern.compile("<(module|subproject)>\\s*(\\./)?" + name + "(/|/pom\\.xml)?\\s*<")
                    .matcher(new String(Files.readAllBytes(folder.resolve(POM)), StandardCharsets.UTF_8))
                    .find();
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean hasAny(Path folder, List<String> names) {
        return names.stream().map(folder::resolve).anyMatch(Files::exists);
    }

    /** The project as its files are now. */
    Project reopened() {
        return new Project(root, Integer.MAX_VALUE, isOfScript);
    }

    /** Whether the project's script has started this command. */
    public boolean isOfScript() {
        return isOfScript;
    }

    /** The folder of the outermost build file. */
    public Path root() {
        return root;
    }

    FileTree tree() {
        return tree;
    }

    /** A project with both builds uses the one for which its script was written, or else the one that has run. */
    boolean usesGradle() {
        if (hasAny(root.resolve(".earshot"), List.of(POM, "build.gradle.kts"))) {
            return hasAny(root.resolve(".earshot"), GRADLE_BUILDS);
        }
        return !Files.exists(root.resolve(POM))
                || (folders(MAVEN_CLASSES).isEmpty() && !folders(GRADLE_CLASSES).isEmpty());
    }

    /** The folders with the main classes of the modules, each with its path from the working directory. */
    public Map<Path, String> classFolders(Path directory) {
        Map<Path, String> named = new TreeMap<>();
        classFolders.forEach(folder -> named.put(folder, FileTree.shown(folder, directory)));
        return named;
    }

    List<Path> classFolders() {
        return classFolders;
    }

    /** The folder of classes of the innermost module that holds the file, if that module is compiled. */
    Optional<Path> classFolderOf(Path file) {
        return Stream.iterate(file, it -> it != null && it.startsWith(root), Path::getParent)
                .map(folder -> folder.resolve(classesInModule))
                .filter(classes -> classFolders.contains(classes) || hasBuild(moduleOf(classes)))
                .findFirst()
                .filter(classFolders::contains);
    }

    /** Where the class of its name would be, if the file is in {@code src/main/java} of a compiled module. */
    Optional<Path> builtClassOf(Path file) {
        // the description of a package or module is no class
        if (!SourceFile.isNamedBy(file.toString()) || file.toString().endsWith("-info.java")) {
            return Optional.empty();
        }
        return classFolderOf(file)
                .filter(classes -> file.startsWith(moduleOf(classes).resolve(SOURCES)))
                .map(classes -> classes.resolve(
                        ClassPathLoader.fileOf(SourceFile.read(file).className())));
    }

    Path moduleOf(Path classes) {
        return moduleOf(classes, classesInModule);
    }

    /** The folder {@code target} or {@code build} that holds this folder of classes. */
    Path resultsOf(Path classes) {
        return moduleOf(classes).resolve(Path.of(classesInModule).getName(0));
    }

    /** Whether the path is a folder of classes, or a jar that the build has made of one. */
    boolean isBuilt(Path place) {
        return classFolders.contains(place)
                || (!Files.isDirectory(place)
                        && classFolders.stream().map(this::resultsOf).anyMatch(place::startsWith));
    }

    private List<Path> folders(String inModule) {
        return tree.generated().stream()
                .map(folder -> folder.resolveSibling(inModule))
                .filter(Files::isDirectory)
                .distinct()
                .sorted()
                .toList();
    }

    /** The folders {@code src/main/java} of the modules. */
    public List<Path> sourceRoots() {
        return tree.files().stream()
                .filter(Project::isBuildFile)
                .map(file -> file.resolveSibling(SOURCES))
                .filter(Files::isDirectory)
                .distinct()
                .toList();
    }

    /** The author's files on which the main classes depend. */
    List<Path> buildInputs() {
        return buildInputs;
    }

    private boolean isBuildInput(Path file) {
        return isBuildFile(file)
                || tree.isBelow("src/main", file)
                || (SourceFile.isNamedBy(file.toString()) && !tree.isBelow("src/test", file));
    }

    /** The same with the generated sources. Resources count only if something may have been generated from them. */
    List<Path> compilerInputs() {
        List<Path> generated = generatedSources();
        return Stream.concat(
                        buildInputs().stream()
                                .filter(file -> !generated.isEmpty() || !tree.isBelow("src/main/resources", file)),
                        generated.stream())
                .toList();
    }

    List<Path> javaSources() {
        return compilerInputs().stream()
                .filter(file -> SourceFile.isNamedBy(file.toString()))
                .toList();
    }

    /** The main sources that the build has written. */
    List<Path> generatedSources() {
        return GENERATED_SOURCES.stream()
                .flatMap(inModule -> folders(inModule).stream())
                .flatMap(folder -> FileTree.withSuffix(folder, SourceFile.SUFFIX).stream())
                .filter(file -> !tree.isBelow("java/test", file))
                .toList();
    }

    /** The folders between the modules and their sources. Their times show that a source was deleted. */
    List<Path> sourceFolders() {
        Set<Path> folders = new TreeSet<>();
        for (Path source : buildInputs()) {
            Path folder = SourceFile.isNamedBy(source.toString()) ? source.getParent() : null;
            while (folder != null && !folder.equals(root) && !folders.contains(folder) && !hasBuild(folder)) {
                folders.add(folder);
                folder = folder.getParent();
            }
        }
        return List.copyOf(folders);
    }

    static boolean isBuildFile(Path file) {
        return file.endsWith(POM)
                || Stream.of(".gradle", ".gradle.kts", "gradle.properties").anyMatch(file.toString()::endsWith);
    }
}
