package dev.earshot.cli.options;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The class files and jars of a class path at one time.
 *
 * @param stamps when each was last written, and how long it is
 */
@NullMarked
public record ClassFiles(List<Path> places, Map<Path, String> stamps) {
    private static final long PAUSE_MILLIS = 40;

    /** The files as they are now. */
    public static ClassFiles in(List<Path> places) {
        Map<Path, String> stamps = new TreeMap<>();
        for (Path place : places) {
            try (Stream<Path> all = Files.walk(place.toRealPath())) {
                for (Path file : all.filter(it -> Files.isRegularFile(it)
                                && (it.toString().endsWith(".class") || !Files.isDirectory(place)))
                        .toList()) {
                    stamps.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
                }
            } catch (IOException | UncheckedIOException e) {
                // a build is deleting them: that is a change, and another one follows
                stamps.put(place, "being written");
            }
        }
        return new ClassFiles(places, stamps);
    }

    /** The files, once nobody writes them any more. */
    public static ClassFiles settled(List<Path> places) throws InterruptedException {
        ClassFiles before;
        ClassFiles now = in(places);
        do {
            Thread.sleep(PAUSE_MILLIS);
            before = now;
            now = in(places);
        } while (!now.equals(before));
        return now;
    }

    /** Returns when the files are others. */
    public void awaitChange() throws InterruptedException {
        while (in(places).equals(this)) {
            Thread.sleep(PAUSE_MILLIS);
        }
    }
}
