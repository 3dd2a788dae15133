package dev.earshot.runtime.typed;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects a turn's writes, so that another thread can perform them. The machine takes them for durable at once, so its
 * driver must hold back all output until {@link #flush} has returned. For one thread at a time.
 */
final class WriteBehindDisk implements Disk {
    private final Disk disk;
    private final List<StorageVolume.Access> writes = new ArrayList<>();

    WriteBehindDisk(Disk disk) {
        this.disk = disk;
    }

    @Override
    public Optional<byte[]> read() throws IOException {
        return disk.read();
    }

    @Override
    public void write(int offset, byte[] sectors) {
        writes.add(() -> disk.write(offset, sectors));
    }

    @Override
    public void replace(byte[] sectors, int size) {
        writes.add(() -> disk.replace(sectors, size));
    }

    @Override
    public boolean acceptsLoss() {
        return disk.acceptsLoss();
    }

    @Override
    public Optional<StorageVolume> folder() {
        return disk.folder();
    }

    @Override
    public void perform(StorageVolume.Access change) {
        writes.add(() -> disk.perform(change));
    }

    @Override
    public void closeWith(Closeable file) {
        disk.closeWith(file);
    }

    boolean isDirty() {
        return !writes.isEmpty();
    }

    /** Performs the writes in order. A sync that has failed is never tried again. */
    void flush() {
        try {
            for (StorageVolume.Access write : writes) {
                write.run();
            }
        } catch (IOException e) {
            throw new RefusedException(
                    "the journal " + disk + " cannot be written: " + e
                            + "; nothing that the member has acknowledged is lost; restart it when the disk works and has room");
        } finally {
            writes.clear();
        }
    }

    /** Flushes first: a machine that fails may have noted why it must not start again. */
    @Override
    public void close() {
        try (disk) {
            flush();
        }
    }

    @Override
    public String toString() {
        return disk.toString();
    }
}
