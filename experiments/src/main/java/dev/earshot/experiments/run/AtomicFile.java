package dev.earshot.experiments.run;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.stream.Stream;

/** Files that are replaced as a whole. */
public final class AtomicFile {
    private AtomicFile() {}

    /** Replaces a file atomically. */
    public static void write(Path file, String text) throws IOException {
        replace(file, Stream.of(text));
    }

    /** The same with lines, which need not be in memory together. */
    static void writeLines(Path file, Stream<String> lines) throws IOException {
        replace(file, lines.map(line -> line + "\n"));
    }

    /** Where a file is written before it gets its name. No user has a file there. */
    static Path draft(Path file) {
        return file.resolveSibling(".earshot-draft-" + file.getFileName());
    }

    private static void replace(Path file, Stream<String> parts) throws IOException {
        Path fresh = draft(file);
        try (FileChannel channel = FileChannel.open(
                fresh, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16);
            for (Iterator<String> each = parts.iterator(); each.hasNext(); ) {
                out.write(each.next().getBytes(StandardCharsets.UTF_8));
            }
            out.flush();
            channel.force(true);
        }
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
