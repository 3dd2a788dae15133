package dev.earshot.runtime.text;

import dev.earshot.specs.engine.encoding.EncodedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A user's text file, within limits. It is in UTF-8, or in UTF-16 with a byte order mark. A pipe or a device is read
 * once, and must end within a second.
 *
 * <p>Every method throws {@link IllegalArgumentException}, with a message that names the file, if the file is missing,
 * is not text, or is past a limit.
 */
public final class TextFile {

    private static final int MAX_PIPE_BYTES = 64_000_000;

    /**
     * The most that a file may have.
     *
     * @param lineLength in characters
     */
    public record Limits(long bytes, long lines, int lineLength) {}

    /** The cause of the error for a file that is no text, or is in another encoding. */
    public static final class NotTextException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** Bytes that can be read more than once. */
    private interface Source {
        InputStream open() throws IOException;
    }

    private final String name;
    private final Source bytes;
    private long lines;

    private TextFile(String name, Source bytes) {
        this.name = name;
        this.bytes = bytes;
    }

    /** The whole text of a file of at most this many bytes, without a byte order mark. */
    public static String read(Path file, int maxBytes) {
        try (Reader reader = open(file, file.toString(), new Limits(maxBytes, maxBytes, maxBytes))
                .reader()) {
            StringWriter all = new StringWriter();
            reader.transferTo(all);
            return all.toString();
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    /**
     * Checks the encoding and the limits, without keeping a regular file in memory.
     *
     * @param name what the file is called in messages
     */
    public static TextFile open(Path file, String name, Limits limits) {
        try {
            Source bytes = bytes(file, name, limits.bytes());
            refuseArchive(bytes, name);
            TextFile text = new TextFile(name, bytes);
            text.scan(limits);
            return text;
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    /** What the file is called in messages. */
    public String name() {
        return name;
    }

    /** The number of lines, blank ones included. */
    public long lines() {
        return lines;
    }

    /** The text from its start, without a byte order mark. The caller closes it. */
    public Reader reader() throws IOException {
        return EncodedText.reader(bytes.open());
    }

    /** The error for a file that could not be read. */
    public static IllegalArgumentException unreadable(String name, Throwable cause) {
        String why = cause instanceof NoSuchFileException
                ? "there is no such file"
                : cause instanceof AccessDeniedException ? "permission is denied" : cause.getMessage();
        return new IllegalArgumentException("'" + name + "' cannot be read: " + why, cause);
    }

    private static Source bytes(Path file, String name, long maxBytes) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (attributes.isDirectory()) {
            throw new IllegalArgumentException("'" + name + "' is a folder; name a file");
        } else if (!attributes.isRegularFile()) {
            byte[] all = drain(file, name, (int) Math.min(maxBytes, MAX_PIPE_BYTES));
            return () -> new ByteArrayInputStream(all);
        } else if (attributes.size() > maxBytes) {
            throw tooLarge(name, maxBytes);
        }
        return () -> Files.newInputStream(file);
    }

    /** Opening a pipe blocks until it has a writer and cannot be interrupted, so another thread does it. */
    private static byte[] drain(Path file, String name, int maxBytes) {
        FutureTask<byte[]> reading = new FutureTask<>(() -> {
            try (InputStream in = Files.newInputStream(file)) {
                return in.readNBytes(maxBytes + 1);
            }
        });
        Thread thread = new Thread(reading, "earshot-pipe");
        thread.setDaemon(true);
        thread.start();
        try {
            byte[] all = reading.get(1, TimeUnit.SECONDS);
            if (all.length > maxBytes) {
                throw new IllegalArgumentException("'" + name + "' is a pipe or a device with more than "
                        + size(maxBytes) + ", which is the limit");
            }
            return all;
        } catch (TimeoutException e) {
            throw new IllegalArgumentException(
                    "'" + name + "' is a pipe or a device that did not end within a second; save it to a file first",
                    e);
        } catch (ExecutionException e) {
            throw unreadable(name, e.getCause() == null ? e : e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalArgumentException("reading '" + name + "' was interrupted", e);
        } finally {
            reading.cancel(true);
        }
    }

    private static void refuseArchive(Source bytes, String name) throws IOException {
        int[] head = new int[3];
        try (InputStream in = bytes.open()) {
            for (int i = 0; i < head.length; i++) {
                head[i] = in.read();
            }
        }
        if ((head[0] == 'P' && head[1] == 'K' && head[2] == 3) || (head[0] == 0xD0 && head[1] == 0xCF)) {
            throw new IllegalArgumentException(
                    "'" + name + "' is a workbook or an archive; save it as a text file, such as CSV");
        } else if (head[0] == 0x1F && head[1] == 0x8B) {
            throw new IllegalArgumentException("'" + name + "' is compressed with gzip; unpack it first");
        }
    }

    private void scan(Limits limits) throws IOException {
        char[] buffer = new char[1 << 16];
        long count = 0;
        long position = 0;
        long lineStart = 0;
        long afterReturn = -1;
        try (Reader reader = reader()) {
            for (int read = reader.read(buffer); read >= 0; read = reader.read(buffer)) {
                for (int i = 0; i < read; i++) {
                    char c = buffer[i];
                    if (c == 0) {
                        throw new IllegalArgumentException(
                                "'" + name + "' is not a text file: line " + (count + 1)
                                        + " has a zero byte; if it is UTF-16 without a byte order mark, save it as UTF-8",
                                new NotTextException());
                    } else if (c == EncodedText.MALFORMED) {
                        throw new IllegalArgumentException(
                                "'" + name + "' cannot be read: " + EncodedText.refusal(count + 1),
                                new NotTextException());
                    } else if (c == '\r' || c == '\n') {
                        long at = position + i;
                        checkLine(count, at - lineStart, limits);
                        count += c == '\n' && at == afterReturn ? 0 : 1;
                        afterReturn = c == '\r' ? at + 1 : -1;
                        lineStart = at + 1;
                    }
                }
                position += read;
                checkLine(count, position - lineStart, limits);
                lines = count + (position > lineStart ? 1 : 0);
                if (lines > limits.lines()) {
                    throw new IllegalArgumentException(
                            "'" + name + "' has more than " + limits.lines() + " lines, which is the limit");
                } else if (position > limits.bytes()) {
                    throw tooLarge(name, limits.bytes());
                }
            }
        }
    }

    private void checkLine(long before, long length, Limits limits) {
        if (length > limits.lineLength()) {
            throw new IllegalArgumentException(name + ":" + (before + 1) + " is longer than " + limits.lineLength()
                    + " characters, which is the limit");
        }
    }

    private static IllegalArgumentException tooLarge(String name, long maxBytes) {
        return new IllegalArgumentException("'" + name + "' has more than " + size(maxBytes) + ", which is the limit");
    }

    private static String size(long bytes) {
        return bytes % 1_000_000 == 0
                ? bytes / 1_000_000 + " MB"
                : bytes % (1 << 20) == 0 ? (bytes >> 20) + " MiB" : bytes + " bytes";
    }
}
