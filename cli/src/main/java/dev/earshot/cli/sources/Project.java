package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.Screen;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Maven or Gradle project with all its modules, as its files were when it was opened. No build file is evaluated. */
public final class Project {
    private static final int MAX_ENTRIES = 200_000;
    private static final String POM = "pom.xml";
    private static final List<String> GRADLE_SETTINGS = List.of("settings.gradle.kts", "settings.gradle");
    private static final List<String> GRADLE_BUILDS = List.of("build.gradle.kts", "build.gradle");
    private static final String MAVEN_CLASSES = "target/classes";
    private static final String GRADLE_CLASSES = "build/classes/java/main";

    private final Path root;
    private final FileTree tree;

    private Project(Path root, int maxEntries) {
        this.root = root;
        this.tree = FileTree.below(root, maxEntries);
    }

    /** The project with this root folder. */
    public static Project at(Path root) {
        try {
            return new Project(root.toRealPath(), Integer.MAX_VALUE);
        } catch (IOException e) {
            throw new InputException("the project '" + root + "' cannot be opened: " + Recordings.why(e), e);
        }
    }

    /** The project that the working directory is in. The search ends at the root of a Git repository. */
    public static Optional<Project> around(Console console) {
        Path root = null;
        for (Path folder = console.directory().toAbsolutePath().normalize();
                folder != null;
                folder = folder.getParent()) {
            if (root == null ? hasBuild(folder) : hasModule(folder, root)) {
                root = folder;
            }
            if (hasAny(folder, List.of(".git", ".earshot/repository")) || hasAny(folder, GRADLE_SETTINGS)) {
                break;
            }
        }
        if (root == null || FileTree.isEarshotClone(root)) {
            return Optional.empty();
        }
        Project project = new Project(root, MAX_ENTRIES);
        if (!project.tree.isComplete()) {
            Screen.printError(
                    console,
                    "warning: the project '" + root + "' has more than " + MAX_ENTRIES
                            + " files, and is not searched; name its classes with --classpath");
            return Optional.empty();
        }
        return Optional.of(project);
    }

    private static boolean hasBuild(Path folder) {
        return Files.exists(folder.resolve(POM)) || hasAny(folder, GRADLE_SETTINGS) || hasAny(folder, GRADLE_BUILDS);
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
        folders(usesGradle() ? GRADLE_CLASSES : MAVEN_CLASSES)
                .forEach(folder -> named.put(folder, FileTree.shown(folder, directory)));
        return named;
    }

    private List<Path> folders(String inModule) {
        return tree.generated().stream()
                .map(folder -> folder.resolveSibling(inModule))
                .filter(Files::isDirectory)
                .toList();
    }

    /** The folders {@code src/main/java} of the modules. */
    public List<Path> sourceRoots() {
        return tree.files().stream()
                .filter(Project::isBuildFile)
                .map(file -> file.resolveSibling("src/main/java"))
                .filter(Files::isDirectory)
                .distinct()
                .toList();
    }

    /** The files on which the main classes depend. */
    List<Path> buildInputs() {
        return tree.files().stream()
                .filter(file -> isBuildFile(file)
                        || tree.isBelow("src/main", file)
                        || (SourceFile.isNamedBy(file.toString()) && !tree.isBelow("src/test", file)))
                .toList();
    }

    private static boolean isBuildFile(Path file) {
        return file.endsWith(POM)
                || Stream.of(".gradle", ".gradle.kts", "gradle.properties").anyMatch(file.toString()::endsWith);
    }
}
