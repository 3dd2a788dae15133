package dev.earshot.log.store;

import dev.earshot.log.data.SyncPoint;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How far each recent start of a store has synced, and the latest {@link SyncPoint} of each other store. Thread-safe. */
public final class SyncPointTable {
    /** The slot of the entries that hold marks. Releases that do not know them take them for obsolete. */
    static final long SLOT = -1;

    private static final int VERSION = 1;
    private static final int KEPT = 256;
    private static final int MARK_BYTES = 3 * Long.BYTES;

    private record Start(long number, long from, long to) {}

    private final long disk;
    private final ArrayDeque<Start> starts = new ArrayDeque<>();

    /** By disk, in the order of their last changes. */
    private final Map<Long, SyncPoint> others = new LinkedHashMap<>();

    private final Map<Long, SyncPoint> unwritten = new LinkedHashMap<>();
    private long folderMark;
    private String witness = "";
    private volatile SyncPoint own = SyncPoint.NONE;

    SyncPointTable(long disk) {
        this.disk = disk;
    }

    /** The point that this store has synced. */
    public SyncPoint own() {
        return own;
    }

    /** Whether this store has passed the point. One before its oldest recorded start is taken on trust. */
    public synchronized boolean has(SyncPoint mark) {
        Start last = starts.getLast();
        return (mark.start() == last.number() && mark.position() <= last.to())
                || mark.position() < starts.getFirst().from()
                || starts.stream().anyMatch(it -> it.number() == mark.start() && mark.position() <= it.to());
    }

    /** The latest known point of another store; its start is 0 if there is none. */
    public synchronized SyncPoint of(long otherDisk) {
        SyncPoint known = others.get(otherDisk);
        return known == null ? new SyncPoint(otherDisk, 0, 0) : known;
    }

    /** Remembers a point of another store. It becomes durable with the next entry. */
    public synchronized void remember(SyncPoint mark) {
        if (advance(mark)) {
            unwritten.put(mark.disk(), mark);
        }
    }

    private boolean advance(SyncPoint mark) {
        if (mark.position() <= of(mark.disk()).position()) {
            return false;
        }
        others.remove(mark.disk());
        others.put(mark.disk(), mark);
        if (others.size() > KEPT) {
            Long oldest = others.keySet().iterator().next();
            others.remove(oldest);
            unwritten.remove(oldest);
        }
        return true;
    }

    /** The number of the mark that shows the folder to be no copy. */
    synchronized long folderMark() {
        return folderMark;
    }

    synchronized void nameFolderMark(long mark) {
        folderMark = mark;
    }

    synchronized void rolledBack(String by) {
        witness = by;
    }

    /** What has shown that the folder was rolled back, if anything has. */
    synchronized @Nullable String rollback() {
        return witness.isEmpty()
                ? null
                : "was rolled back: " + witness + " has seen writes of this member that it lacks";
    }

    synchronized void begin(long number, long from) {
        starts.add(new Start(number, from, from));
        if (starts.size() > KEPT) {
            starts.removeFirst();
        }
    }

    /** The last start has reached this position. */
    synchronized void reached(long position) {
        Start last = starts.pollLast();
        if (last != null) {
            starts.add(new Start(last.number(), last.from(), position));
            own = new SyncPoint(disk, last.number(), position);
        }
    }

    /** Adds an entry with the marks that have changed since the last one. */
    synchronized void writeEntry(WalBlock block) {
        if (!unwritten.isEmpty()) {
            int length = unwritten.size() * MARK_BYTES;
            ByteBuffer out = block.reserve(1 + Long.BYTES + Integer.BYTES + length);
            put(unwritten.values(), out.put((byte) 0).putLong(SLOT).putInt(length));
            unwritten.clear();
        }
    }

    private static ByteBuffer put(Collection<SyncPoint> marks, ByteBuffer out) {
        marks.forEach(mark -> out.putLong(mark.disk()).putLong(mark.start()).putLong(mark.position()));
        return out;
    }

    synchronized void readEntry(ByteBuffer in) {
        while (in.hasRemaining()) {
            advance(new SyncPoint(in.getLong(), in.getLong(), in.getLong()));
        }
    }

    /** Writes the last section of the meta file. */
    synchronized void write(DataOutputStream out) throws IOException {
        out.writeInt(VERSION);
        out.writeLong(folderMark);
        out.writeUTF(witness);
        out.writeInt(starts.size());
        for (Start start : starts) {
            out.writeLong(start.number());
            out.writeLong(start.from());
            out.writeLong(start.to());
        }
        out.write(put(others.values(), ByteBuffer.allocate(others.size() * MARK_BYTES))
                .array());
    }

    /** Reads that section, which is optional. */
    static SyncPointTable read(long disk, DataInputStream in) throws IOException {
        SyncPointTable marks = new SyncPointTable(disk);
        if (in.available() > 0 && in.readInt() == VERSION) {
            marks.folderMark = in.readLong();
            marks.witness = in.readUTF();
            for (int left = in.readInt(); left > 0; left--) {
                marks.starts.add(new Start(in.readLong(), in.readLong(), in.readLong()));
            }
            marks.readEntry(ByteBuffer.wrap(in.readAllBytes()));
        }
        return marks;
    }
}
