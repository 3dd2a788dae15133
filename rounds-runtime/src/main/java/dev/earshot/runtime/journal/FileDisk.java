package dev.earshot.runtime.journal;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A file in a folder that one process has locked. A missing folder is created on the first write. */
public final class FileDisk implements Disk {
    /** The folders that this JVM has locked: to open and close a lock file a second time would release its lock. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private static final int PIECE = 1 << 16;

    private final Path folder;
    private final Path file;
    private Path locked;
    private FileChannel lock;
    private FileChannel channel;

    /** In this folder; nothing is touched yet. */
    public FileDisk(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
        this.file = this.folder.resolve("journal");
    }

    @Override
    public Optional<byte[]> read() throws IOException {
        Path existing = existing();
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new IOException(existing + " is not a writable folder");
        }
        if (!existing.equals(folder)) {
            return Optional.empty();
        }
        lock();
        return Files.notExists(file, LinkOption.NOFOLLOW_LINKS)
                ? Optional.empty()
                : Optional.of(JournalFileReader.read(file));
    }

    private Path existing() {
        Path existing = folder;
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        return existing;
    }

    private void lock() throws IOException {
        Path real = folder.toRealPath();
        if (LOCKED.add(real)) {
            locked = real;
            lock = FileChannel.open(folder.resolve("lock"), CREATE, WRITE);
            if (lock.tryLock() != null) {
                return;
            }
        }
        throw new RefusedException(
                "the journal " + file + " is locked by a process that is running; stop that one first");
    }

    @Override
    public void write(int offset, byte[] sectors) throws IOException {
        put(ByteBuffer.wrap(sectors), offset);
        channel.force(false);
    }

    private void put(ByteBuffer bytes, int offset) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes, offset + bytes.position());
        }
    }

    @Override
    public void replace(byte[] sectors, int size) throws IOException {
        if (lock == null) {
            create();
        }
        if (channel != null) {
            channel.close();
        }
        Path next = folder.resolve("journal.next");
        try {
            channel = FileChannel.open(next, CREATE, WRITE, TRUNCATE_EXISTING);
            // The whole size is written. Where a file system overwrites in place, later syncs then need no room and
            // change no metadata. One that copies on write (ZFS, btrfs, APFS) can run out of room at any sync.
            for (int at = 0; at < size; at += Math.min(PIECE, size - at)) {
                int length = Math.min(PIECE, size - at);
                ByteBuffer piece = at + length <= sectors.length
                        ? ByteBuffer.wrap(sectors, at, length).slice()
                        : ByteBuffer.allocate(length)
                                .put(0, sectors, Math.min(at, sectors.length), Math.max(0, sectors.length - at));
                put(piece, at);
            }
            channel.force(true);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
        if (!sync(folder)) {
            // the nearest thing: flush the file under its new name
            channel.force(true);
        }
    }

    private void create() throws IOException {
        Path existing = existing();
        Files.createDirectories(folder);
        lock();
        if (Files.exists(file)) {
            throw new IOException("it was not there when this process started, and is now");
        }
        for (Path made = folder; !made.equals(existing); made = made.getParent()) {
            sync(made.getParent());
        }
    }

    /** Makes the names in a directory durable; false where directories cannot be opened, as on Windows. */
    private static boolean sync(Path directory) throws IOException {
        FileChannel names;
        try {
            names = FileChannel.open(directory, READ);
        } catch (IOException e) {
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                throw e;
            }
            return false;
        }
        try (names) {
            names.force(true);
        }
        return true;
    }

    /** The message of a denied access is only the path. */
    static String reason(IOException e) {
        if (e instanceof ClosedByInterruptException) {
            return "its thread was interrupted during the access";
        }
        return e instanceof AccessDeniedException ? "no permission for " + e.getMessage() : e.getMessage();
    }

    @Override
    public void close() {
        for (FileChannel open : new FileChannel[] {channel, lock}) {
            try {
                if (open != null) {
                    open.close();
                }
            } catch (IOException e) {
                // all that is relied on was synced before
            }
        }
        if (locked != null) {
            LOCKED.remove(locked);
            locked = null;
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
