package dev.earshot.cli.options;

import dev.earshot.cli.sources.ManifestClassPath;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The class files and jars of a class path at one time.
 *
 * @param reached the places, and those that the manifests of jars add
 * @param stamps when each file was last written, how long it is, and which file the system takes it for
 */
@NullMarked
public record ClassPathSnapshot(List<Path> places, Set<Path> reached, Map<Path, String> stamps) {
    static final long PAUSE_MILLIS = 40;

    /** The files as they are now. */
    public static ClassPathSnapshot in(List<Path> places) {
        Set<Path> reached = ManifestClassPath.of(places);
        return new ClassPathSnapshot(places, reached, stamps(reached));
    }

    static Map<Path, String> stamps(Set<Path> places) {
        Map<Path, String> stamps = new TreeMap<>();
        for (Path place : places) {
            try {
                stamp(place.toRealPath(), stamps);
            } catch (IOException e) {
                // a build is deleting them: that is a change, and another one follows
                stamps.put(place, "being written");
            }
        }
        return stamps;
    }

    /** Follows links, as a class loader does. */
    private static void stamp(Path place, Map<Path, String> stamps) throws IOException {
        Files.walkFileTree(place, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes it) {
                if (it.isRegularFile() && (file.equals(place) || file.toString().endsWith(".class"))) {
                    stamps.put(file, it.lastModifiedTime() + " " + it.size() + " " + it.fileKey());
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException problem) {
                // no class can be loaded from there, and the other files are still watched
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** The files, once nobody writes them any more. */
    public static ClassPathSnapshot settled(List<Path> places) throws InterruptedException {
        ClassPathSnapshot before;
        ClassPathSnapshot now = in(places);
        do {
            Thread.sleep(PAUSE_MILLIS);
            before = now;
            now = in(places);
        } while (!now.equals(before));
        return now;
    }

    boolean isCurrent() {
        return stamps(reached).equals(stamps);
    }

    /** Returns when the files are others. */
    public void awaitChange() throws InterruptedException {
        while (isCurrent()) {
            Thread.sleep(PAUSE_MILLIS);
        }
    }
}
