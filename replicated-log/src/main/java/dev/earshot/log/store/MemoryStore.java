package dev.earshot.log.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/** A store that is not durable. It keeps the latest snapshot of each log, of less than 2 GiB, on the heap. */
public final class MemoryStore implements LogStore {
    private final long disk;
    private final Map<String, Image> snapshots = new ConcurrentHashMap<>();
    private long appended;

    /** An empty store with this disk number, which is not 0 and differs at each start. */
    public MemoryStore(long disk) {
        this.disk = disk;
    }

    @Override
    public long disk() {
        return disk;
    }

    @Override
    public boolean isDurable() {
        return false;
    }

    @Override
    public List<WalEntry> recover(String log) {
        return List.of();
    }

    @Override
    public long append(String log, WalEntry entry) {
        return ++appended;
    }

    @Override
    public void sync() {}

    @Override
    public long synced() {
        return appended;
    }

    @Override
    public @Nullable Snapshot snapshot(String log) {
        return snapshots.get(log);
    }

    @Override
    public Draft draft(String log, long slot) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CheckedOutputStream checked = new CheckedOutputStream(bytes, new CRC32C());
        return new Draft() {
            @Override
            public OutputStream out() {
                return checked;
            }

            @Override
            public int checksum() {
                return (int) checked.getChecksum().getValue();
            }

            @Override
            public void commit() {
                Image image = new Image(slot, checksum(), bytes.toByteArray());
                snapshots.merge(log, image, (old, next) -> old.slot() > next.slot() ? old : next);
            }

            @Override
            public void discard() {}
        };
    }

    @Override
    public void trim(String log, long slot) {}

    @Override
    public Collection<String> overdue() {
        return List.of();
    }

    @Override
    public void close() {
        snapshots.clear();
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Image(long slot, int checksum, byte[] bytes) implements Snapshot {
        @Override
        public long size() {
            return bytes.length;
        }

        @Override
        public byte[] read(long offset, int length) {
            return Arrays.copyOfRange(bytes, (int) offset, (int) offset + length);
        }

        @Override
        public InputStream content() {
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public void close() {}
    }
}
