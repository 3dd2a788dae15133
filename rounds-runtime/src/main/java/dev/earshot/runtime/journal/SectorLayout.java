package dev.earshot.runtime.journal;

import static dev.earshot.runtime.journal.Disk.SECTOR;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** The layout of records in sectors, as docs/formats/journal.md gives it. */
@NullMarked
final class SectorLayout {
    /** The latest format. A file's format is the first byte of the first record, in every format. */
    static final int FORMAT = 6;

    /** What a disk or its cache may rewrite as a whole. No two records share a block. */
    static final int BLOCK = 4096;

    // The header of a sector, after its checksum.
    static final int OFFSET = 4;
    static final int FILE_SIZE = 8;
    static final int START = 12;
    static final int LENGTH = 16;
    /** The checksum of the checkpoint, which tells the file from others. */
    static final int FILE = 20;

    static final int HEADER = 24;
    static final int PAYLOAD = SECTOR - HEADER;

    private SectorLayout() {}

    /** How many sectors hold the bytes of a record. */
    static int dataSectors(int length) {
        return (int) Math.max(1, (length + PAYLOAD - 1L) / PAYLOAD);
    }

    /** How many bytes of the file a record takes. From format 2 on: whole blocks, with a parity sector at least. */
    static long room(int format, int length) {
        long data = (long) dataSectors(length) * SECTOR;
        return format == 1 ? data : (data / BLOCK + 1) * BLOCK;
    }

    /** Writes the blocks of a record to the beginning of an array of zeros. */
    static void put(byte[] record, int start, int fileSize, int file, byte[] out) {
        ByteBuffer view = ByteBuffer.wrap(out);
        int data = dataSectors(record.length) * SECTOR;
        for (int at = 0, from = 0; at < data; at += SECTOR, from += PAYLOAD) {
            view.put(at + HEADER, record, from, Math.min(PAYLOAD, record.length - from));
            xor(view, at, view, data);
        }
        long room = room(FORMAT, record.length);
        for (int at = 0; at < room; at += SECTOR) {
            if (at > data) {
                view.put(at + HEADER, out, data + HEADER, PAYLOAD);
            }
            view.putInt(at + OFFSET, start + at)
                    .putInt(at + FILE_SIZE, fileSize)
                    .putInt(at + START, start)
                    .putInt(at + LENGTH, record.length)
                    .putInt(at + FILE, file)
                    .putInt(at, checksum(out, at));
        }
    }

    /** Adds the payload of one sector to that of another, modulo 2. */
    static void xor(ByteBuffer source, int from, ByteBuffer target, int to) {
        for (int i = HEADER; i < SECTOR; i += Long.BYTES) {
            target.putLong(to + i, target.getLong(to + i) ^ source.getLong(from + i));
        }
    }

    /** What each unused sector of this file holds. It is not zeros, so that zeros are damage. */
    static byte[] filler(int fileSize, int file) {
        ByteBuffer filler = ByteBuffer.allocate(SECTOR)
                .putInt(OFFSET, -1)
                .putInt(FILE_SIZE, fileSize)
                .putInt(FILE, file);
        return filler.putInt(0, checksum(filler.array(), 0)).array();
    }

    static int checksum(byte[] bytes, int sector) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, sector + OFFSET, SECTOR - OFFSET);
        return (int) sum.getValue();
    }
}
