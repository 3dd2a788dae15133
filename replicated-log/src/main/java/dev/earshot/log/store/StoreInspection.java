package dev.earshot.log.store;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Inspects the folder of a store: what it holds, and what is wrong with it. It changes nothing, and reads on after
 * damage.
 */
public final class StoreInspection {
    private final StorageVolume volume;
    private final List<String> problems = new ArrayList<>();
    private final @Nullable StoreManifest meta;
    private final SnapshotStore snapshots;
    private final Map<String, List<WalEntry>> entries = new TreeMap<>();

    /**
     * Reads all files.
     *
     * @throws dev.earshot.runtime.core.RefusedException if there is no store, or one of a later format
     */
    public StoreInspection(StorageVolume volume) throws IOException {
        this.volume = volume;
        List<String> files = volume.list();
        StoreRebuilder.refuseUnfinished(volume, files);
        if (files.stream().noneMatch(StoreInspection::isOfStore)) {
            throw StoreManifest.refusal(
                    volume, "does not exist; a member's folder, such as journal/p0-log, has a file 'meta'");
        }
        meta = readMeta();
        snapshots = new SnapshotStore(volume, files, meta == null ? Map.of() : meta.snapshots());
        checkSnapshots();
        if (meta == null || !scan(meta, files)) {
            entries.clear();
            WalEntryFormat format = new WalEntryFormat();
            for (String name : files) {
                if (name.matches(WriteAheadLog.NAMES)) {
                    salvage(name, format);
                }
            }
        }
    }

    static boolean isOfStore(String name) {
        return name.equals(StoreManifest.FILE)
                || DiskStore.DISPOSABLE.matcher(name).matches();
    }

    private @Nullable StoreManifest readMeta() throws IOException {
        try {
            StoreManifest read = StoreManifest.read(volume);
            if (read.marks().rollback() != null) {
                problems.add("the folder " + read.marks().rollback());
            }
            return read;
        } catch (DamageException | NoSuchFileException e) {
            problems.add(DamageException.describe(StoreManifest.FILE, e));
            return null;
        }
    }

    private void checkSnapshots() throws IOException {
        try {
            snapshots.slots().keySet().stream()
                    .map(snapshots::check)
                    .filter(Objects::nonNull)
                    .forEach(problems::add);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Reads the segments as a start does. */
    private boolean scan(StoreManifest sound, List<String> files) throws IOException {
        WalEntryFormat format = new WalEntryFormat();
        try {
            new WriteAheadLog(volume, sound, snapshots, DiskStore.SEGMENT_BYTES)
                    .scan(files, (block, slots) -> format.read(block, snapshots, sound.marks(), entries, slots));
            return true;
        } catch (DamageException e) {
            problems.add(DamageException.describe("a segment", e));
            return false;
        }
    }

    /** Takes each whole block. Without the meta file, the tags follow from that of the segment's first block. */
    private void salvage(String name, WalEntryFormat format) throws IOException {
        try (StorageVolume.File file = volume.open(name)) {
            long size = file.size();
            if (size < WalBlock.HEAD) {
                return;
            }
            long first = meta == null
                    ? WalBlock.firstTag(file)
                    : meta.secret() + WriteAheadLog.position(WriteAheadLog.number(name), 0);
            for (long at = 0; at < size; at += WalBlock.PAGE) {
                ByteBuffer block = WalBlock.read(file, size, at, first + at);
                try {
                    if (block != null) {
                        format.read(block, snapshots, new SyncPointTable(0), entries, new HashMap<>());
                    }
                } catch (MalformedException | BufferUnderflowException | IndexOutOfBoundsException e) {
                    problems.add(name + " at offset " + at + " has entries that cannot be used");
                }
            }
        }
    }

    /** Refuses another member or protocol, if the meta file can tell. */
    public void requireOwner(String member, Identity identity) {
        if (meta != null) {
            meta.claimedBy(volume, member, identity);
        }
    }

    /** A line for each defect. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    /**
     * The last slot that each log has applied without a gap, or -1 if it has no sound beginning. A log without
     * entries, unless it is among the given ones, goes by the name of its snapshot, which holds only a hint.
     */
    public SortedMap<String, Long> slots(Collection<String> given) {
        Set<String> names = new TreeSet<>(entries.keySet());
        names.addAll(given);
        SortedMap<String, Long> slots = snapshots.slots();
        slots.keySet().forEach(key -> names.add(key.substring(key.indexOf('-') + 1, key.lastIndexOf('-'))));
        for (String log : names) {
            if (slots.remove(SnapshotStore.key(log)) != null || entries.containsKey(log)) {
                slots.put(log, lastSlot(log));
            }
        }
        return slots;
    }

    private long lastSlot(String log) {
        if (snapshots.isDamaged(log)) {
            return -1;
        }
        long last = snapshots.slot(log);
        for (WalEntry entry : entries(log)) {
            if (!(entry instanceof WalEntry.Voted) && entry.slot() == last + 1) {
                last++;
            }
        }
        return last;
    }

    /** The entries of a log that its snapshot does not cover, in order. */
    public List<WalEntry> entries(String log) {
        return entries.getOrDefault(log, List.of());
    }

    /** Opens the snapshot of a log, if it has one. */
    public LogStore.@Nullable Snapshot snapshot(String log) throws IOException {
        return snapshots.open(log);
    }
}
