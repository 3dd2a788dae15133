package dev.earshot.log.store;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log: files of blocks. One thread at a time may call the methods that touch the volume. Another may
 * call {@link #trim} and {@link #overdue} meanwhile, which never wait for the disk.
 */
final class WriteAheadLog {
    static final String NAMES = "segment-[0-9a-f]{16}";
    private static final int SPARES = 2;
    private static final int OVERDUE_SEGMENTS = 4;
    private static final int LARGE_BLOCK = 96 << 10;
    private static final int MOST_AHEAD = 1 << 20;

    private final StorageVolume volume;
    private final StoreManifest meta;
    private final SnapshotStore snapshots;
    private final long segmentBytes;
    private final WalBlock seal = new WalBlock();
    private final Deque<String> spares = new ArrayDeque<>();

    /** All but the current one, oldest first. This object's lock guards the list and their slots. */
    private final List<Segment> finished = new ArrayList<>();

    private Segment current = new Segment(0);
    private StorageVolume.@Nullable File file;
    private int averageSpan;
    private SortedMap<String, Long> listedEnds = new TreeMap<>();

    private static final class Segment {
        final long number;
        /** The highest slot of each log that may still need this segment. */
        final Map<String, Long> slots = new HashMap<>();

        long end;
        long size;
        boolean isDamaged;

        Segment(long number) {
            this.number = number;
        }

        String name() {
            return "segment-" + HexFormat.of().toHexDigits(number);
        }
    }

    WriteAheadLog(StorageVolume volume, StoreManifest meta, SnapshotStore snapshots, long segmentBytes) {
        this.volume = volume;
        this.meta = meta;
        this.snapshots = snapshots;
        this.segmentBytes = segmentBytes;
    }

    /**
     * Gives all blocks to the reader, with the slots for it to note, and changes no file. Returns what the first
     * {@link #write} must take: the last block, if nothing shows that it was synced. Forcing it in place would not do,
     * since after a failed sync the page cache can hold bytes that it never writes.
     */
    WalBlock scan(List<String> files, BiConsumer<ByteBuffer, Map<String, Long>> reader) throws IOException {
        WalBlock carried = new WalBlock();
        for (Map.Entry<String, Long> listed : meta.segments().entrySet()) {
            String name = listed.getKey();
            if (!files.contains(name)) {
                throw new DamageException(volume, name + " is missing");
            }
            current = new Segment(number(name));
            finished.add(current);
            try (StorageVolume.File in = volume.open(name)) {
                current.size = in.size();
                while (current.end < listed.getValue()) {
                    advance(read(in, current.end), reader);
                }
                if (name.equals(meta.segments().lastKey())) {
                    scanTail(in, reader, carried);
                }
            } catch (MalformedException | BufferUnderflowException | IndexOutOfBoundsException e) {
                throw new DamageException(volume, name, current.end, "has a malformed entry (" + e.getMessage() + ")");
            }
        }
        String next = new Segment(current.number + 1).name();
        if (files.stream().anyMatch(name -> name.matches(NAMES) && name.compareTo(next) > 0)) {
            throw new DamageException(volume, StoreManifest.FILE + " is older than the segments");
        }
        return carried;
    }

    /** A block is written only after the one before it is synced. So only the last one that was begun can be torn. */
    private void scanTail(StorageVolume.File in, BiConsumer<ByteBuffer, Map<String, Long>> reader, WalBlock carried)
            throws IOException {
        long last = current.end;
        for (long at = last; at < current.size; at += WalBlock.PAGE) {
            last = WalBlock.head(in, current.size, at, tag(at)) == null ? last : at;
        }
        while (current.end < last) {
            ByteBuffer entries = read(in, current.end);
            // a seal before another block: the write that should have replaced it was lost
            advance(entries != null && entries.hasRemaining() ? entries : null, reader);
        }
        ByteBuffer entries = read(in, last);
        if (entries != null) {
            carried.reserve(entries.limit()).put(entries.duplicate());
            reader.accept(entries, carried.slots);
        }
    }

    private @Nullable ByteBuffer read(StorageVolume.File in, long offset) throws IOException {
        return WalBlock.read(in, current.size, offset, tag(offset));
    }

    private void advance(@Nullable ByteBuffer entries, BiConsumer<ByteBuffer, Map<String, Long>> reader)
            throws DamageException {
        if (entries == null) {
            throw new DamageException(volume, current.name(), current.end, "has lost a block that was synced");
        }
        reader.accept(entries, current.slots);
        current.end += WalBlock.span(entries.limit());
    }

    /** It differs for each place in the life of a store, so what a recycled file held is never taken for a block. */
    private long tag(long offset) {
        return meta.secret() + position(current.number, offset);
    }

    static long position(long segment, long offset) {
        return (segment << Integer.SIZE) + offset;
    }

    static long number(String name) {
        return HexFormat.fromHexDigitsToLong(name, name.indexOf('-') + 1, name.length());
    }

    /** Records where the last start has ended, and begins this one with what {@link #scan} has returned. */
    void start(long number, WalBlock carried) throws IOException {
        int beyond = carried.length() == 0 ? 0 : WalBlock.span(carried.length());
        meta.marks().reached(position(current.number, current.end + beyond));
        meta.marks().begin(number, position(current.number + 1, 0));
        write(carried);
    }

    /** The synced length of each segment that is needed, and not known to be damaged. */
    synchronized SortedMap<String, Long> sound() {
        SortedMap<String, Long> ends = new TreeMap<>(Map.of(current.name(), current.end));
        finished.stream().filter(it -> !it.isDamaged).forEach(it -> ends.put(it.name(), it.end));
        return ends;
    }

    /** The table of the last meta file that was written. */
    SortedMap<String, Long> listed() {
        return listedEnds;
    }

    /** Writes no more to a damaged segment, and makes its logs overdue: their snapshots will free it. */
    void condemn(String name) throws IOException {
        synchronized (this) {
            finished.forEach(segment -> segment.isDamaged |= segment.name().equals(name));
        }
        if (current.name().equals(name)) {
            current.isDamaged = true;
            write(new WalBlock());
        } else {
            checkpoint();
        }
    }

    /** Makes a block durable. The first one begins a new segment, so no cut tail is ever read again. */
    void write(WalBlock block) throws IOException {
        int span = WalBlock.span(block.length());
        StorageVolume.File out = file;
        boolean rolls = false;
        if (out == null || current.isDamaged || current.end + span > segmentBytes) {
            out = roll();
            rolls = true;
        }
        block.slots.forEach((log, slot) -> current.slots.merge(log, slot, Math::max));
        long end = current.end + span;
        block.write(out, current.end, tag(current.end));
        averageSpan += (span - averageSpan) / 8;
        // A sync within written pages updates no metadata. With large blocks that saves less than the zeros cost.
        if (!rolls && end >= current.size && averageSpan < LARGE_BLOCK) {
            long size = Math.min(segmentBytes, end + Math.min(MOST_AHEAD, 4 * end));
            for (long at = end; at < size; at += WalBlock.ZEROS.capacity()) {
                out.write(at, WalBlock.ZEROS.slice(0, (int) Math.min(WalBlock.ZEROS.capacity(), size - at)));
            }
            current.size = size;
        }
        out.force();
        current.end = end;
        current.size = Math.max(current.size, end);
        if (rolls) {
            volume.sync();
            checkpoint();
        }
        meta.marks().reached(position(current.number, end));
    }

    private StorageVolume.File roll() throws IOException {
        if (file != null) {
            file.close();
            synchronized (this) {
                finished.add(current);
            }
        }
        current = new Segment(current.number + 1);
        if (!spares.isEmpty()) {
            spares.retainAll(volume.list());
        }
        String spare = spares.poll();
        if (spare != null) {
            volume.rename(spare, current.name());
        }
        file = spare == null ? volume.create(current.name()) : volume.open(current.name());
        current.size = file.size();
        return file;
    }

    /** Writes an empty block where the next one will go, and does not sync. It shows that the last block was synced. */
    void seal() throws IOException {
        if (file != null) {
            seal.write(file, current.end, tag(current.end));
        }
    }

    /** Lists the segments that are needed in the meta file, and then recycles or deletes the others. */
    void checkpoint() throws IOException {
        SortedMap<String, Long> ends = new TreeMap<>(Map.of(current.name(), current.end));
        List<Segment> free;
        synchronized (this) {
            for (Segment segment : finished) {
                segment.slots.entrySet().removeIf(last -> last.getValue() <= snapshots.slot(last.getKey()));
            }
            free = finished.stream().filter(segment -> segment.slots.isEmpty()).toList();
            finished.removeAll(free);
            finished.forEach(segment -> ends.put(segment.name(), segment.end));
        }
        meta.write(volume, ends, snapshots.slots());
        listedEnds = ends;
        for (Segment segment : free) {
            if (!segment.isDamaged && spares.size() < SPARES && segment.size >= segmentBytes / 2) {
                spares.add(segment.name());
            } else {
                volume.delete(segment.name());
            }
        }
    }

    /** Releases the segments that the snapshot of a log covers, and tells whether a checkpoint would free one. */
    synchronized boolean trim(String log) {
        long covered = snapshots.slot(log);
        boolean frees = false;
        for (Segment segment : finished) {
            segment.slots.computeIfPresent(log, (any, last) -> last <= covered ? null : last);
            frees |= segment.slots.isEmpty();
        }
        return frees;
    }

    synchronized Collection<String> overdue() {
        Collection<String> logs = new TreeSet<>();
        long bytes = 0;
        for (int i = finished.size() - 1; i >= 0; i--) {
            // each start leaves a small segment, and their number needs a bound too
            bytes += Math.max(finished.get(i).size, segmentBytes / 16);
            if (bytes > OVERDUE_SEGMENTS * segmentBytes || finished.get(i).isDamaged) {
                logs.addAll(finished.get(i).slots.keySet());
            }
        }
        return logs;
    }

    void deleteSpares() throws IOException {
        while (!spares.isEmpty()) {
            volume.delete(spares.remove());
        }
    }

    void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
