package dev.earshot.runtime.journal;

import static dev.earshot.runtime.journal.SectorLayout.BLOCK;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.NullMarked;

/** Reads the file of a journal into memory, without a lock. */
@NullMarked
final class JournalFileReader {
    private static final long LARGEST = 2L << 30;

    private JournalFileReader() {}

    /**
     * The whole file. It is read from its last block to its first, so beside a member that appends, no record is seen
     * without those before it.
     */
    static byte[] read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("it is not a regular file");
        }
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
            byte[] bytes = allocate(in.size());
            for (int at = (bytes.length - 1) / BLOCK * BLOCK; at >= 0; at -= BLOCK) {
                fill(in, ByteBuffer.wrap(bytes, at, Math.min(BLOCK, bytes.length - at)));
            }
            return bytes;
        }
    }

    /**
     * Looks at the first sector alone, so that a foreign file of any size is cheap to refuse.
     *
     * @throws UnreadableException if the file cannot be a journal of a known format
     */
    static void checkBeginning(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
                byte[] first = new byte[(int) Math.min(Disk.SECTOR, in.size())];
                fill(in, ByteBuffer.wrap(first));
                SectorScan.checkBeginning(first, in.size());
            }
        }
    }

    private static byte[] allocate(long size) throws IOException {
        if (size >= LARGEST - Disk.SECTOR) {
            throw new IOException("it has " + size + " bytes, and a journal has less than 2 GiB");
        }
        try {
            return new byte[(int) size];
        } catch (OutOfMemoryError e) {
            throw new IOException("its " + size + " bytes do not fit into the heap (raise -Xmx)", e);
        }
    }

    private static void fill(FileChannel in, ByteBuffer part) throws IOException {
        while (part.hasRemaining()) {
            if (in.read(part, part.position()) < 0) {
                throw new IOException("it became shorter while it was read");
            }
        }
    }
}
