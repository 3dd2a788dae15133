package dev.earshot.cli.sources;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the packages below a root of sources: the folders with a Java file that declares the folder's package. */
final class PackageFolders extends SimpleFileVisitor<Path> {
    private static final int MAX_FOLDERS = 100_000;
    private static final Pattern IDENTIFIER =
            Pattern.compile("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*");

    private final Path root;
    private final SortedSet<String> packages = new TreeSet<>();
    private final Set<Path> found = new HashSet<>();
    private int folders;

    private PackageFolders(Path root) {
        this.root = root;
    }

    /**
     * The names of the packages.
     *
     * @throws InputException if there are too many folders to search
     */
    static SortedSet<String> below(Path root) {
        PackageFolders search = new PackageFolders(root);
        try {
            Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, search);
        } catch (IOException e) {
            throw new InputException("'" + root + "' cannot be searched for claims: " + Recordings.why(e), e);
        }
        return search.packages;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        if (!folder.equals(root) && !mayBePackage(folder)) {
            return FileVisitResult.SKIP_SUBTREE;
        } else if (++folders > MAX_FOLDERS) {
            throw new InputException(
                    "'" + root + "' has more than " + MAX_FOLDERS
                            + " folders to search for claims, which is the limit; move the algorithm's package to a folder of its own");
        }
        return FileVisitResult.CONTINUE;
    }

    /** The root may be a home folder, with other projects. */
    private static boolean mayBePackage(Path folder) {
        String name = String.valueOf(folder.getFileName());
        return IDENTIFIER.matcher(name).matches()
                && !name.equals("node_modules")
                && Stream.of(".git", "pom.xml", "build.gradle", "build.gradle.kts")
                        .noneMatch(file -> Files.exists(folder.resolve(file)));
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (attributes.isRegularFile() && SourceFile.isNamedBy(file.toString())) {
            Path folder = Objects.requireNonNull(file.getParent());
            String name = root.relativize(folder).toString().replace(File.separatorChar, '.');
            if (!name.isEmpty()
                    && !found.contains(folder)
                    && SourceFile.read(file).packageName().equals(name)) {
                found.add(folder);
                packages.add(name);
            }
        }
        return FileVisitResult.CONTINUE;
    }

    /** No compiler can read it either. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException problem) {
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException problem) {
        return FileVisitResult.CONTINUE;
    }
}
