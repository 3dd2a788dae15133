package dev.earshot.cli.verify;

import dev.earshot.verifier.bytecode.Reader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The folders with the sources that reports quote and name. */
public final class SourceFolders {
    private static final List<String> CUSTOMARY = List.of("", "src", "src/main/java", "src/test/java");

    private SourceFolders() {}

    /** Reads class files and quotes sources below the folder: its own, and those of a module in it. */
    public static Reader reader(Path folder) {
        return Reader.withSources(roots(folder));
    }

    /** The customary roots of sources in the folder, and in each module in it. */
    public static List<Path> roots(Path folder) {
        List<Path> roots = new ArrayList<>(in(folder));
        try (DirectoryStream<Path> modules = Files.newDirectoryStream(folder, Files::isDirectory)) {
            for (Path module : modules) {
                roots.addAll(in(module));
            }
        } catch (IOException e) {
            // a folder that cannot be listed has no source to quote
            return roots;
        }
        return roots;
    }

    /**
     * The root of the repository that the folder is in. Outside a repository it is the outermost Maven project around a
     * module, or else the folder itself.
     */
    static Path repository(Path folder) {
        Path start = folder.toAbsolutePath().normalize();
        Path project = start;
        for (Path each = start; each != null; each = each.getParent()) {
            if (Files.exists(each.resolve(".git"))) {
                return each;
            }
            if (Files.exists(start.resolve("pom.xml")) && Files.exists(each.resolve("pom.xml"))) {
                project = each;
            }
        }
        return project;
    }

    private static List<Path> in(Path folder) {
        return CUSTOMARY.stream()
                .map(folder::resolve)
                .filter(Files::isDirectory)
                .toList();
    }
}
