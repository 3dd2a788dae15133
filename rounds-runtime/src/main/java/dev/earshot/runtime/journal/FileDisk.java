package dev.earshot.runtime.journal;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.specs.api.Internal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A file in a folder that one process has locked. A missing folder is created, for its owner alone. */
public final class FileDisk implements Disk {
    private static final String NEXT = "journal.next";
    private static final int PIECE = 1 << 16;

    private final Path folder;
    private final Path file;
    private final StorageVolume volume;
    private final List<Closeable> others = new ArrayList<>();
    private boolean locked;

    /** The innermost folder that was there before the lock. */
    private Path existing;

    private StorageVolume.File channel;

    /** In this folder; nothing is touched yet. */
    public FileDisk(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
        this.file = this.folder.resolve("journal");
        this.volume = StorageVolume.of(this.folder);
    }

    @Override
    public Optional<byte[]> read() throws IOException {
        lock();
        return Files.notExists(file, LinkOption.NOFOLLOW_LINKS)
                ? Optional.empty()
                : Optional.of(JournalFileReader.read(file));
    }

    private void lock() throws IOException {
        if (locked) {
            return;
        }
        existing = folder;
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new IOException(existing + " is not a writable folder");
        }
        if (!volume.lock()) {
            throw new RefusedException(
                    "the journal " + file + " is locked by a process that is running; stop that one first");
        }
        locked = true;
    }

    @Override
    public void write(int offset, byte[] sectors) throws IOException {
        channel.write(offset, ByteBuffer.wrap(sectors));
        channel.force();
    }

    @Override
    public void replace(byte[] sectors, int size) throws IOException {
        lock();
        if (channel != null) {
            channel.close();
        }
        try {
            volume.delete(NEXT);
            channel = volume.create(NEXT);
            // The whole size is written. Where a file system overwrites in place, later syncs then need no room and
            // change no metadata. One that copies on write (ZFS, btrfs, APFS) can run out of room at any sync.
            for (int at = 0; at < size; at += Math.min(PIECE, size - at)) {
                int length = Math.min(PIECE, size - at);
                ByteBuffer piece = at + length <= sectors.length
                        ? ByteBuffer.wrap(sectors, at, length).slice()
                        : ByteBuffer.allocate(length)
                                .put(0, sectors, Math.min(at, sectors.length), Math.max(0, sectors.length - at));
                channel.write(at, piece);
            }
            channel.force();
            volume.rename(NEXT, "journal");
        } finally {
            volume.delete(NEXT);
        }
        volume.sync();
        if (!folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            // Windows cannot sync a folder; the nearest thing is to flush the file under its new name
            channel.force();
        }
    }

    /**
     * The folder of the file.
     *
     * @hidden
     */
    @Internal
    @Override
    public Optional<StorageVolume> folder() {
        return Optional.of(volume);
    }

    /**
     * Takes a file of the folder, to close it together with this disk.
     *
     * @hidden
     */
    @Internal
    @Override
    public void closeWith(Closeable file) {
        others.add(file);
    }

    /** The message of a denied access is only the path. */
    static String reason(IOException e) {
        if (e instanceof ClosedByInterruptException) {
            return "its thread was interrupted during the access";
        }
        if (e instanceof NoSuchFileException) {
            return e.getMessage() + " is missing";
        }
        return e instanceof AccessDeniedException ? "no permission for " + e.getMessage() : e.getMessage();
    }

    @Override
    public void close() {
        others.add(channel);
        others.add(volume);
        for (Closeable open : others) {
            try {
                if (open != null) {
                    open.close();
                }
            } catch (IOException e) {
                // all that is relied on was synced before
            }
        }
        others.clear();
        if (locked && !existing.equals(folder) && Files.notExists(file)) {
            removeUnusedFolder();
        }
        locked = false;
    }

    /** A member that was refused or never admitted leaves nothing behind. */
    private void removeUnusedFolder() {
        try {
            for (String name : List.of("lock", ".anchor", ".anchor-link")) {
                volume.delete(name);
            }
            for (Path made = folder; !made.equals(existing); made = made.getParent()) {
                Files.delete(made);
            }
        } catch (IOException e) {
            // it has the operator's answer, or the folder of another member
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
