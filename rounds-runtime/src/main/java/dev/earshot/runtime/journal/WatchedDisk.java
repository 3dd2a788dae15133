package dev.earshot.runtime.journal;

import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.specs.api.Internal;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A disk of which other threads can ask whether it hangs. It also hides the interrupt flag from the disk, since that
 * flag closes a file channel for good.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class WatchedDisk implements Disk {
    /** A disk hangs if one operation takes so many nanoseconds. A client waits longer than that for a status. */
    public static final long HUNG_NANOS = 3_000_000_000L;

    private final Disk disk;
    private volatile long since;
    private volatile boolean busy;
    private boolean wasInterrupted;

    public WatchedDisk(Disk disk) {
        this.disk = disk;
    }

    /** Whether an operation has been under way for {@link #HUNG_NANOS}. Any thread may call this. */
    public boolean isHung() {
        long now = System.nanoTime();
        return busy && now - since >= HUNG_NANOS;
    }

    private void begin() {
        since = System.nanoTime();
        busy = true;
        wasInterrupted = Thread.interrupted();
    }

    private void end() {
        busy = false;
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Optional<byte[]> read() throws IOException {
        begin();
        try {
            return disk.read();
        } finally {
            end();
        }
    }

    @Override
    public void write(int offset, byte[] sectors) throws IOException {
        begin();
        try {
            disk.write(offset, sectors);
        } finally {
            end();
        }
    }

    @Override
    public void replace(byte[] sectors, int size) throws IOException {
        begin();
        try {
            disk.replace(sectors, size);
        } finally {
            end();
        }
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
    public void perform(StorageVolume.Access change) throws IOException {
        begin();
        try {
            disk.perform(change);
        } finally {
            end();
        }
    }

    @Override
    public void closeWith(Closeable file) {
        disk.closeWith(file);
    }

    @Override
    public void close() {
        disk.close();
    }

    @Override
    public String toString() {
        return disk.toString();
    }
}
