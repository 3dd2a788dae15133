package dev.earshot.log.store;

import dev.earshot.runtime.storage.ReadFailure;
import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.specs.engine.plumbing.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** The latest snapshot of each log, in a file that is named by the key of the log and the slot. Thread-safe. */
final class SnapshotStore {
    static final String NAMES = "snapshot-[0-9a-z]{0,24}-[0-9a-f]{32}-[0-7][0-9a-f]{15}";
    private static final long NONE = -1;

    private final StorageVolume volume;
    private final Map<String, String> keys = new ConcurrentHashMap<>();
    private final Map<String, Long> slots = new ConcurrentHashMap<>();

    /** The names of damaged files. */
    private final Set<String> damaged = ConcurrentHashMap.newKeySet();

    private final AtomicLong drafts = new AtomicLong();
    private final ReadWriteLock closing = new ReentrantReadWriteLock();
    private boolean closed;

    /** Work on a volume. */
    interface Action {
        void run() throws IOException;
    }

    SnapshotStore(StorageVolume volume, List<String> files, Map<String, Long> listed) {
        this.volume = volume;
        for (String name : files) {
            if (name.matches(NAMES)) {
                int dash = name.lastIndexOf('-');
                slots.merge(name.substring(0, dash), Long.parseLong(name.substring(dash + 1), 16), Math::max);
            }
        }
        // one that is missing counts as damaged when it is read
        listed.forEach((key, least) -> slots.merge(key, least, Math::max));
    }

    /** A hint for people, and a hash: no file system has trouble with either, whatever the log is called. */
    static String key(String log) {
        String hint = log.replaceAll("[^0-9a-zA-Z]", "").toLowerCase(Locale.ROOT);
        ByteBuffer chars = ByteBuffer.allocate(Character.BYTES * log.length());
        chars.asCharBuffer().put(log);
        return "snapshot-" + hint.substring(0, Math.min(24, hint.length())) + "-"
                + HexFormat.of().formatHex(Sha256.of(chars.array()), 0, 16);
    }

    static String name(String key, long slot) {
        return key + "-" + HexFormat.of().toHexDigits(slot);
    }

    /** The slot of the snapshot of a log, or -1. */
    long slot(String log) {
        return slots.getOrDefault(keys.computeIfAbsent(log, SnapshotStore::key), NONE);
    }

    SortedMap<String, Long> slots() {
        return new TreeMap<>(slots);
    }

    boolean isLatest(String name) {
        String key = name.substring(0, Math.max(0, name.lastIndexOf('-')));
        return name.equals(name(key, slots.getOrDefault(key, NONE)));
    }

    synchronized LogStore.@Nullable Snapshot open(String log) throws IOException {
        long slot = slot(log);
        return slot == NONE ? null : SnapshotFile.open(volume, name(key(log), slot), slot);
    }

    /**
     * Reads a whole snapshot, and says how it is damaged, if it is.
     *
     * @throws java.io.UncheckedIOException if it cannot be read for another reason
     */
    @Nullable
    String check(String key) {
        long slot = slots.getOrDefault(key, NONE);
        if (slot == NONE) {
            return null;
        }
        try (SnapshotFile file = SnapshotFile.open(volume, name(key, slot), slot)) {
            file.content().transferTo(OutputStream.nullOutputStream());
            return null;
        } catch (IOException e) {
            if (ReadFailure.of(e) != ReadFailure.DAMAGE) {
                throw DiskStore.explain(volume, e);
            }
            condemn(name(key, slot));
            return DamageException.describe(name(key, slot), e);
        }
    }

    /** Notes that a file is damaged, and says whether that is news of a file that is needed. */
    synchronized boolean condemn(String name) {
        return isLatest(name) && damaged.add(name);
    }

    boolean isDamaged(String log) {
        return !damaged.isEmpty() && damaged.contains(name(keys.computeIfAbsent(log, SnapshotStore::key), slot(log)));
    }

    /** The logs with a damaged snapshot, among those whose names are known. */
    List<String> damagedLogs() {
        damaged.removeIf(name -> !isLatest(name));
        return damaged.isEmpty()
                ? List.of()
                : keys.keySet().stream().filter(this::isDamaged).toList();
    }

    LogStore.Draft draft(String log, long slot) {
        String key = key(log);
        return new SnapshotFileWriter(this, volume, "draft-" + drafts.incrementAndGet(), key, slot);
    }

    /** Takes note of a durable snapshot, and deletes the earlier one, or this one if there is a later one. */
    void publish(String key, long slot) throws IOException {
        long other;
        synchronized (this) {
            other = slots.getOrDefault(key, NONE);
            slots.put(key, Math.max(slot, other));
            damaged.remove(name(key, slot));
        }
        if (other != NONE && other != slot) {
            volume.delete(name(key, Math.min(slot, other)));
        }
    }

    /** Runs the action of a draft, unless the folder may belong to another store by now. */
    void whileOpen(Action action) throws IOException {
        closing.readLock().lock();
        try {
            if (closed) {
                throw new IOException("it is closed");
            }
            action.run();
        } finally {
            closing.readLock().unlock();
        }
    }

    void close() {
        closing.writeLock().lock();
        try {
            closed = true;
        } finally {
            closing.writeLock().unlock();
        }
    }
}
