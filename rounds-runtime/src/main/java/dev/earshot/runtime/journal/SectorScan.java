package dev.earshot.runtime.journal;

import static dev.earshot.runtime.journal.Disk.SECTOR;
import static dev.earshot.runtime.journal.SectorLayout.BLOCK;
import static dev.earshot.runtime.journal.SectorLayout.FILE;
import static dev.earshot.runtime.journal.SectorLayout.FILE_SIZE;
import static dev.earshot.runtime.journal.SectorLayout.HEADER;
import static dev.earshot.runtime.journal.SectorLayout.LENGTH;
import static dev.earshot.runtime.journal.SectorLayout.OFFSET;
import static dev.earshot.runtime.journal.SectorLayout.PAYLOAD;
import static dev.earshot.runtime.journal.SectorLayout.START;
import static dev.earshot.runtime.journal.UnreadableException.damaged;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.MalformedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the records in a file of any format, and tells damage from a write that was cut off.
 *
 * <p>A sector is unused, sound or garbled. Only the last write can be incomplete, and only its blocks can be garbled.
 * Such a record is kept whenever its bytes can be recovered: to keep one that was never synced is harmless, and to drop
 * one that was is not.
 */
@NullMarked
final class SectorScan {
    /** The state of the last write. */
    enum Tail {
        WHOLE,
        /** Some of its sectors are missing or garbled, and the others suffice. */
        REBUILT,
        DROPPED
    }

    private static final byte[] ZEROS = new byte[SECTOR];
    private static final String CHECKSUM = "the checksum of a sector is wrong";

    private final byte[] file;
    private final ByteBuffer view;
    private final int format;
    private final byte[] unused;

    // The record that is being read: its offset, its length, and its sound sectors, counted from its first.
    private int start;
    private int length;
    private final BitSet sound = new BitSet();

    private int firstGarbled = -1;
    private int lastGarbled = -1;
    private Tail tail = Tail.WHOLE;
    private int tailOffset;

    /** @throws UnreadableException if the first sector is damaged or of a later format */
    SectorScan(byte[] file) {
        this.file = file;
        this.view = ByteBuffer.wrap(file);
        this.format = checkBeginning(file, file.length);
        this.unused = format == 1 ? ZEROS : SectorLayout.filler(file.length, view.getInt(FILE));
    }

    /** The format of a file of this size that begins with these bytes, of which one sector suffices. */
    static int checkBeginning(byte[] bytes, long size) {
        if (bytes.length < SECTOR || holds(bytes, 0, ZEROS)) {
            throw damaged(0, "its beginning is missing");
        }
        ByteBuffer first = ByteBuffer.wrap(bytes);
        int format = bytes[HEADER] & 0xff;
        if (first.getInt(0) != SectorLayout.checksum(bytes, 0) || first.getInt(OFFSET) != 0 || format == 0) {
            throw damaged(0, CHECKSUM);
        }
        if (format > SectorLayout.FORMAT) {
            throw UnreadableException.ofLaterFormat(format, release(bytes));
        }
        int had = first.getInt(FILE_SIZE);
        if (had != size) {
            throw damaged((int) Math.max(0, Math.min(size, had)), "it had " + had + " bytes and has " + size);
        }
        return format;
    }

    private static String release(byte[] bytes) {
        try {
            return JournalHeader.readText(new ByteReader(Arrays.copyOfRange(bytes, HEADER + 1, SECTOR)));
        } catch (MalformedException e) {
            return "of an unknown release";
        }
    }

    /**
     * Hands over the records in order, each with its offset.
     *
     * @throws UnreadableException at the first damage
     */
    void replay(ObjIntConsumer<byte[]> reader) {
        int found = 0;
        for (int at = 0; at <= file.length - SECTOR; at += SECTOR) {
            if (isOfRecord(at)) {
                sound.set((at - start) / SECTOR);
                found += SECTOR;
                if (found == room()) {
                    reader.accept(record(), start);
                    start += found;
                    found = 0;
                    sound.clear();
                }
            }
        }
        if (start == 0) {
            throw firstGarbled < 0 ? damaged(0, "its first record is not whole") : damaged(firstGarbled, CHECKSUM);
        }
        if (found > 0 || firstGarbled >= 0) {
            finish(reader);
        }
    }

    /** Whether it is a sound sector of the current record, rather than unused or garbled. */
    private boolean isOfRecord(int at) {
        if (holds(file, at, unused)) {
            return false;
        }
        if (view.getInt(at) != SectorLayout.checksum(file, at)) {
            if (format == 1) {
                throw damaged(at, CHECKSUM);
            }
            if (holds(file, at, ZEROS)) {
                throw damaged(at, "a sector holds only zeros, which are never written");
            }
            firstGarbled = firstGarbled < 0 ? at : firstGarbled;
            lastGarbled = at;
            return false;
        }
        if (view.getInt(at + FILE) != view.getInt(FILE) || view.getInt(at + FILE_SIZE) != file.length) {
            throw damaged(at, "a sector is of another file");
        }
        if (view.getInt(at + OFFSET) != at) {
            throw damaged(at, "a sector belongs elsewhere in the file");
        }
        if (view.getInt(at + START) != start) {
            throw firstGarbled < 0
                    ? damaged(start, "a record is missing before later ones")
                    : damaged(firstGarbled, CHECKSUM);
        }
        boolean disagrees = !sound.isEmpty() && length != view.getInt(at + LENGTH);
        length = view.getInt(at + LENGTH);
        if (disagrees || length < 0 || room() > file.length - start || at - start >= room()) {
            throw damaged(at, "a sector does not fit its record");
        }
        return true;
    }

    private void finish(ObjIntConsumer<byte[]> reader) {
        // without a sound sector the extent of the write is unknown, and two garbled blocks may be two records
        tailOffset = sound.isEmpty() ? firstGarbled / BLOCK * BLOCK : start;
        if (lastGarbled >= tailOffset + (sound.isEmpty() ? BLOCK : room())) {
            throw damaged(firstGarbled, CHECKSUM);
        }
        int data = SectorLayout.dataSectors(length);
        int missing = data - sound.get(0, data).cardinality();
        boolean recoverable = missing == 0 || (missing == 1 && sound.nextSetBit(data) >= 0);
        tail = recoverable ? Tail.REBUILT : Tail.DROPPED;
        if (recoverable) {
            reader.accept(record(), start);
            start += (int) room();
        }
    }

    private long room() {
        return SectorLayout.room(format, length);
    }

    private byte[] record() {
        byte[] record = new byte[length];
        for (int sector = 0, to = 0; to < length; sector++, to += PAYLOAD) {
            int size = Math.min(PAYLOAD, length - to);
            if (sound.get(sector)) {
                System.arraycopy(file, start + sector * SECTOR + HEADER, record, to, size);
            } else {
                System.arraycopy(rebuilt(), HEADER, record, to, size);
            }
        }
        return record;
    }

    /** The one data sector that is not sound: the sum of the others and of a parity sector. */
    private byte[] rebuilt() {
        ByteBuffer sum = ByteBuffer.allocate(SECTOR);
        int parity = sound.nextSetBit(SectorLayout.dataSectors(length));
        sound.get(0, parity + 1).stream().forEach(sector -> SectorLayout.xor(view, start + sector * SECTOR, sum, 0));
        return sum.array();
    }

    private static boolean holds(byte[] bytes, int at, byte[] sector) {
        return Arrays.equals(bytes, at, at + SECTOR, sector, 0, SECTOR);
    }

    /** The end of the last record that was handed over. */
    int used() {
        return start;
    }

    Tail tail() {
        return tail;
    }

    /** Where the last write begins, unless it is whole. */
    int tailOffset() {
        return tailOffset;
    }
}
