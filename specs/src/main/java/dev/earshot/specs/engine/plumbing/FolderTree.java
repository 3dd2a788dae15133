package dev.earshot.specs.engine.plumbing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Deletes a folder with all that it holds. A link is deleted, and not followed. */
public final class FolderTree {
    private FolderTree() {}

    /** Stops at the first file that cannot be deleted. */
    public static void delete(Path folder) throws IOException {
        for (Path path : deepestFirst(folder)) {
            Files.deleteIfExists(path);
        }
    }

    /** Leaves what cannot be deleted, which suits temporary files and caches. */
    public static void deleteWhatCanBe(Path folder) {
        try {
            deepestFirst(folder).forEach(path -> path.toFile().delete());
        } catch (IOException e) {
            // it is gone already, or another process is deleting it
        }
    }

    private static List<Path> deepestFirst(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.sorted(Comparator.reverseOrder()).toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
