package dev.earshot.verifier.junit;

import dev.earshot.verifier.Place;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The line that a test is about, as JUnit takes it.
 *
 * <p>It is a line of a file, and not one of a class: Surefire leaves out the names of tests whose source is a class,
 * and takes them all for repetitions of one.
 */
final class SourceLine {
    private static final List<Path> CUSTOMARY = List.of(Path.of("src/test/java"), Path.of("src/main/java"));

    private SourceLine() {}

    /** The line in the project's own sources, which IDEs open; of code from elsewhere, the line as on a class path. */
    static URI of(Place place) {
        String name = place.className().replace('.', '/');
        String file =
                place.file().isEmpty() ? name + ".class" : name.substring(0, name.lastIndexOf('/') + 1) + place.file();
        String line = place.line() > 0 ? "line=" + place.line() : null;
        for (Path root : CUSTOMARY) {
            Path source = root.resolve(file).toAbsolutePath();
            if (Files.isRegularFile(source)) {
                return uri("file", source.toUri().getPath(), line);
            }
        }
        return uri("classpath", "/" + file, line);
    }

    /** The line as a frame of a stack trace, which IDEs link. */
    static StackTraceElement frame(Place place) {
        return new StackTraceElement(
                place.className(),
                "claim",
                place.file().isEmpty() ? null : place.file(),
                place.line() > 0 ? place.line() : -1);
    }

    private static URI uri(String scheme, String path, String query) {
        try {
            return new URI(scheme, null, path, query, null);
        } catch (URISyntaxException e) {
            throw new AssertionError("no URI for " + path, e);
        }
    }
}
