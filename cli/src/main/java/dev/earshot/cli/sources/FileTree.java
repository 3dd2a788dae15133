package dev.earshot.cli.sources;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files that an author keeps below a folder: not hidden ones, build results, or a clone of Earshot. */
final class FileTree extends SimpleFileVisitor<Path> {
    private static final Set<String> GENERATED = Set.of("target", "build", "node_modules");

    private final Path root;
    private final List<Path> files = new ArrayList<>();
    private final List<Path> generated = new ArrayList<>();
    private int entriesLeft;

    private FileTree(Path root, int maxEntries) {
        this.root = root;
        this.entriesLeft = maxEntries;
    }

    /** Looks at no more than so many files and folders, and follows links. */
    static FileTree below(Path root, int maxEntries) {
        FileTree tree = new FileTree(root, maxEntries);
        try {
            Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, tree);
        } catch (IOException e) {
            throw new InputException("'" + root + "' cannot be searched for sources: " + Recordings.why(e), e);
        }
        tree.files.sort(Comparator.naturalOrder());
        return tree;
    }

    /** All files with this ending below a folder of build results, in order; none if there is no such folder. */
    static List<Path> withSuffix(Path folder, String suffix) {
        try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            // it is missing, or a build is deleting it
            return List.of();
        }
    }

    /** The class files below a folder, or the jar itself. */
    static List<Path> codeIn(Path place) {
        return Files.isDirectory(place) ? withSuffix(place, ".class") : List.of(place);
    }

    /** The path as it is typed in the working directory. */
    static String shown(Path path, Path directory) {
        Path start = directory.toAbsolutePath().normalize();
        boolean isNear = start.getNameCount() > 0
                && path.startsWith(Objects.requireNonNull(start.getRoot()).resolve(start.getName(0)));
        String text = (isNear ? start.relativize(path) : path).toString();
        return text.isEmpty() ? "." : text;
    }

    /** The classes of a clone are Earshot's own, and not a user's. */
    static boolean isEarshotClone(Path folder) {
        return Files.exists(folder.resolve("specs/src/main/java/dev/earshot/specs/RoundProcess.java"));
    }

    List<Path> files() {
        return files;
    }

    /** The files with this name, in upper or lower case. */
    List<Path> named(String name) {
        return files.stream()
                .filter(file -> name.equalsIgnoreCase(String.valueOf(file.getFileName())))
                .toList();
    }

    /** The folders of build results, which were not entered. */
    List<Path> generated() {
        return generated;
    }

    boolean isComplete() {
        return entriesLeft >= 0;
    }

    /** Whether folders such as {@code src/main} lie between the root and the path. */
    boolean isBelow(String folders, Path path) {
        return ("/" + root.relativize(path)).replace(File.separatorChar, '/').contains("/" + folders + "/");
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        if (isEarshotClone(folder) || isHidden(folder)) {
            return FileVisitResult.SKIP_SUBTREE;
        }
        // below src, these are names of packages
        if (!folder.equals(root)
                && GENERATED.contains(String.valueOf(folder.getFileName()))
                && !isBelow("src", folder)) {
            generated.add(folder);
            return FileVisitResult.SKIP_SUBTREE;
        }
        return count();
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (attributes.isRegularFile() && !isHidden(file)) {
            files.add(file);
        }
        return count();
    }

    /** No compiler can read it either. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException problem) {
        return count();
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException problem) {
        return FileVisitResult.CONTINUE;
    }

    private boolean isHidden(Path path) {
        return !path.equals(root) && String.valueOf(path.getFileName()).startsWith(".");
    }

    private FileVisitResult count() {
        entriesLeft--;
        return isComplete() ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
    }
}
