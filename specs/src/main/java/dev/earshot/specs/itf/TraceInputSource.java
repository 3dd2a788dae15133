package dev.earshot.specs.itf;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The text of a trace, which can be read more than once. Jackson finds the encoding of a file. */
@NullMarked
interface TraceInputSource {
    int MAX_BYTES = 256 << 20;

    /** A pipe can be read only once, so it is kept in memory. */
    int MAX_PIPE_BYTES = 64 << 20;

    /** A parser at the start of the text. */
    JsonParser open() throws IOException;

    /**
     * The text of a file, a pipe or a device.
     *
     * @throws MalformedFileException if it is past the limit
     */
    static TraceInputSource of(String name, Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            if (Files.size(file) > MAX_BYTES) {
                throw tooLarge(name, MAX_BYTES, "a trace; record a shorter run");
            }
            return () -> JsonReader.FACTORY.createParser(Files.newInputStream(file));
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] all = in.readNBytes(MAX_PIPE_BYTES + 1);
            if (all.length > MAX_PIPE_BYTES) {
                throw tooLarge(name, MAX_PIPE_BYTES, "a trace from a pipe or a device; name a regular file");
            }
            return () -> JsonReader.FACTORY.createParser(all);
        }
    }

    private static MalformedFileException tooLarge(String name, int limit, String what) {
        return new MalformedFileException(
                name, new Json.At(1, 1), "there are more than " + (limit >> 20) + " MiB, the limit for " + what);
    }
}
