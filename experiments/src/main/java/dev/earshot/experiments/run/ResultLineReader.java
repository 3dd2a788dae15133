package dev.earshot.experiments.run;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the files of an experiment's folder a line at a time, within limits. A crash may leave any bytes in a log, so
 * what is not text is passed on, and fails the checksum of its line.
 */
@NullMarked
public final class ResultLineReader {
    static final int MAX_BYTES = 2_000_000_000;
    static final int MAX_LINE = 4 << 20;

    private ResultLineReader() {}

    /**
     * Hands over each line with its number, counted from 1.
     *
     * @throws FileSystemException with a reason, if the file is past a limit
     */
    public static void read(Path file, ObjIntConsumer<String> lines) throws IOException {
        if (Files.size(file) > MAX_BYTES || !Files.isRegularFile(file)) {
            throw past(file, "is not a regular file of at most " + MAX_BYTES + " bytes");
        }
        StringBuilder line = new StringBuilder();
        char[] buffer = new char[1 << 16];
        int number = 1;
        try (Reader reader = new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
            for (int count = reader.read(buffer); count >= 0; count = reader.read(buffer)) {
                int start = 0;
                for (int i = 0; i < count; i++) {
                    if (buffer[i] == '\n') {
                        lines.accept(trimmed(line.append(buffer, start, i - start)), number++);
                        line.setLength(0);
                        start = i + 1;
                    }
                }
                if (line.append(buffer, start, count - start).length() > MAX_LINE) {
                    throw past(file, "has more than " + MAX_LINE + " characters in line " + number);
                }
            }
        }
        if (!line.isEmpty()) {
            lines.accept(trimmed(line), number);
        }
    }

    /** Without the byte order mark and the carriage return that an editor may have added. */
    private static String trimmed(StringBuilder line) {
        int start = !line.isEmpty() && line.charAt(0) == '\uFEFF' ? 1 : 0;
        int end = line.length() > start && line.charAt(line.length() - 1) == '\r' ? line.length() - 1 : line.length();
        return line.substring(start, end);
    }

    private static FileSystemException past(Path file, String what) {
        return new FileSystemException(file.toString(), null, file.getFileName() + " " + what + ", which is the limit");
    }
}
