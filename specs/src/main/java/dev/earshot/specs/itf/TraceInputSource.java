package dev.earshot.specs.itf;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** The text of a trace, which can be read more than once. A file is in UTF-8 or UTF-16, as JSON may be. */
@NullMarked
interface TraceInputSource {
    int MAX_BYTES = 256 << 20;

    /** A pipe can be read only once, so it is kept in memory. */
    int MAX_PIPE_BYTES = 64 << 20;

    /** The text from its start, without a byte order mark. */
    Reader open() throws IOException;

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
            return () -> decoded(Files.newInputStream(file));
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] all = in.readNBytes(MAX_PIPE_BYTES + 1);
            if (all.length > MAX_PIPE_BYTES) {
                throw tooLarge(name, MAX_PIPE_BYTES, "a trace from a pipe or a device; name a regular file");
            }
            return () -> decoded(new ByteArrayInputStream(all));
        }
    }

    private static MalformedFileException tooLarge(String name, int limit, String what) {
        return new MalformedFileException(
                name, new Json.At(1, 1), "there are more than " + (limit >> 20) + " MiB, the limit for " + what);
    }

    private static Reader decoded(InputStream bytes) throws IOException {
        InputStream in = new BufferedInputStream(bytes);
        in.mark(3);
        byte[] head = Arrays.copyOf(in.readNBytes(3), 3);
        int first = (head[0] & 0xFF) << 8 | (head[1] & 0xFF);
        if (first != 0xEFBB || head[2] != (byte) 0xBF) {
            in.reset();
        }
        // JSON starts with ASCII, so a zero byte before the third tells the byte order
        Charset charset = first == 0xFEFF || first == 0xFFFE
                ? UTF_16
                : head[0] == 0 && head[1] != 0 ? UTF_16BE : head[1] == 0 && head[2] != 0 ? UTF_16LE : UTF_8;
        return new InputStreamReader(in, charset.newDecoder());
    }
}
