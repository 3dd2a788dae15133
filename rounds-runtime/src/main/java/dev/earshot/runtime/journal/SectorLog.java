package dev.earshot.runtime.journal;

import static dev.earshot.runtime.journal.Disk.SECTOR;
import static dev.earshot.runtime.journal.SectorLayout.BLOCK;
import static dev.earshot.runtime.journal.SectorLayout.FORMAT;

import java.io.IOException;
import java.util.zip.CRC32C;

/**
 * Appends records to a disk, each to blocks of its own. A file has a fixed size and begins with a checkpoint; a full
 * one is replaced. {@link SectorScan} reads it.
 */
final class SectorLog {
    static final int LARGEST_FILE = 2047 << 20;

    private static final int LARGEST_CHECKPOINT = 680 << 20;

    private final Disk disk;
    /** Files grow to this size, unless their checkpoints need more. */
    private final int usual;
    /** Both 0 until this log has made a file: the one before may have a torn end or another format, or not be synced. */
    private int size;

    private int end;
    private int identity;

    SectorLog(Disk disk, int usual) {
        this.disk = disk;
        this.usual = usual / BLOCK * BLOCK;
    }

    /** How many bytes of the file are used. */
    int used() {
        return end;
    }

    /** Keeps the record, unless there is no room for it. Returns whether it did. */
    boolean append(byte[] record) throws IOException {
        long room = SectorLayout.room(FORMAT, record.length);
        if (room > size - end) {
            return false;
        }
        byte[] blocks = new byte[(int) room];
        SectorLayout.put(record, end, size, identity, blocks);
        disk.write(end, blocks);
        end += blocks.length;
        return true;
    }

    /**
     * Begins a new file with the checkpoint, which stands for all records so far.
     *
     * @param passing so many of its bytes will not be in the next checkpoint, and so do not make the file grow further
     */
    void replace(byte[] checkpoint, int passing) throws IOException {
        if (checkpoint.length > LARGEST_CHECKPOINT) {
            throw new IOException("the live instances and the results in memory take " + checkpoint.length
                    + " bytes, and " + LARGEST_CHECKPOINT + " fit");
        }
        int room = (int) SectorLayout.room(FORMAT, checkpoint.length);
        int once = passing / BLOCK * BLOCK;
        size = (int) Math.min(LARGEST_FILE, once + Math.max(3L * (room - once), Math.min(usual, 4L * size)));
        CRC32C sum = new CRC32C();
        sum.update(checkpoint);
        identity = (int) sum.getValue();
        byte[] file = new byte[size];
        SectorLayout.put(checkpoint, 0, size, identity, file);
        byte[] filler = SectorLayout.filler(size, identity);
        for (int at = room; at < size; at += SECTOR) {
            System.arraycopy(filler, 0, file, at, SECTOR);
        }
        disk.replace(file, size);
        end = room;
    }
}
