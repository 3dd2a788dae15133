package dev.earshot.runtime.journal;

import static dev.earshot.runtime.journal.SectorLayout.BLOCK;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.storage.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/**
 * A file of whole blocks that gives back what was last written, or fails. See docs/formats/journal.md.
 *
 * <p>The file below it consists of spans. A span is a table, and then the blocks whose checksums the table has. The
 * journal's checkpoint has the checksum of each table. No block carries its own checksum, so one that is stale, misplaced
 * or from another file fails like one with a flipped bit.
 */
@NullMarked
final class ChecksummedFile implements ByteFile {
    private static final int BLOCKS_PER_TABLE = BLOCK / Integer.BYTES;

    /** The content of a span, without its table. */
    private static final int SPAN_BYTES = BLOCKS_PER_TABLE * BLOCK;

    private static final int NONE = -1;

    private final ByteFile below;

    /** The checksum of each span's table. */
    private final List<Integer> tableSums = new ArrayList<>();

    /** The table that was used last, which has passed its check. */
    private byte[] cachedTable = {};

    private int cachedSpan = NONE;

    /** The file below must be empty, unless {@link #resume} follows. */
    ChecksummedFile(ByteFile below) {
        this.below = below;
    }

    /** Takes up what {@link #log} wrote. */
    void resume(ByteReader in) {
        for (int left = in.readLength(); left > 0; left--) {
            tableSums.add((int) in.readNumber());
        }
    }

    /** Writes what a checkpoint needs to check the present content. */
    void log(ByteWriter out) {
        out.writeNumber(tableSums.size());
        tableSums.forEach(out::writeNumber);
    }

    @Override
    public long size() {
        return below.size() - (long) BLOCK * tableSums.size();
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        long end = position + length;
        for (long at = position / BLOCK * BLOCK; at < end; at = endOfSpan(at)) {
            long last = Math.min(end, endOfSpan(at));
            byte[] blocks = readBlocks(at, (int) ((last - at + BLOCK - 1) / BLOCK));
            long first = Math.max(at, position);
            System.arraycopy(blocks, (int) (first - at), bytes, (int) (first - position), (int) (last - first));
        }
        return bytes;
    }

    /** Reads each block, also those that nobody needs now. */
    void checkAll() throws IOException {
        for (long at = 0; at < size(); at = endOfSpan(at)) {
            var unused = readBlocks(at, (int) (Math.min(SPAN_BYTES, size() - at) / BLOCK));
        }
    }

    /** The blocks lie in one span. */
    private byte[] readBlocks(long position, int count) throws IOException {
        ByteBuffer table = ByteBuffer.wrap(table(span(position))).position(offsetInTable(position));
        byte[] blocks = below.read(offsetOfBlock(position), count * BLOCK);
        for (int at = 0; at < blocks.length; at += BLOCK) {
            check(table.getInt(), checksum(blocks, at), offsetOfBlock(position + at));
        }
        return blocks;
    }

    private byte[] table(int span) throws IOException {
        if (span != cachedSpan) {
            byte[] table = below.read(offsetOfTable(span), BLOCK);
            check(tableSums.get(span), checksum(table, 0), offsetOfTable(span));
            cachedTable = table;
            cachedSpan = span;
        }
        return cachedTable;
    }

    private static void check(int expected, int actual, long offset) throws DamagedFileException {
        if (actual != expected) {
            throw new DamagedFileException("its block at offset " + offset + " fails its checksum");
        }
    }

    @Override
    public void write(long position, byte[] bytes) throws IOException {
        if (position % BLOCK != 0 || bytes.length % BLOCK != 0 || position > size()) {
            throw new IllegalArgumentException(
                    bytes.length + " bytes at " + position + " are not whole blocks of the file");
        }
        long end = position + bytes.length;
        for (long at = position; at < end; at = endOfSpan(at)) {
            int last = (int) (Math.min(end, endOfSpan(at)) - position);
            writeBlocks(at, Arrays.copyOfRange(bytes, (int) (at - position), last));
        }
    }

    /** The blocks lie in one span. */
    private void writeBlocks(long position, byte[] blocks) throws IOException {
        int span = span(position);
        boolean isNew = span == tableSums.size();
        byte[] table = isNew ? new byte[BLOCK] : table(span).clone();
        ByteBuffer entries = ByteBuffer.wrap(table).position(offsetInTable(position));
        for (int at = 0; at < blocks.length; at += BLOCK) {
            entries.putInt(checksum(blocks, at));
        }
        below.write(offsetOfTable(span), table);
        below.write(offsetOfBlock(position), blocks);
        if (isNew) {
            tableSums.add(checksum(table, 0));
        } else {
            tableSums.set(span, checksum(table, 0));
        }
        cachedTable = table;
        cachedSpan = span;
    }

    @Override
    public void truncate(long size) {
        if (size < size()) {
            int spans = span(size + SPAN_BYTES - 1);
            tableSums.subList(spans, tableSums.size()).clear();
            below.truncate(size + (long) BLOCK * spans);
        }
    }

    private static int span(long position) {
        return (int) (position / SPAN_BYTES);
    }

    private static long endOfSpan(long position) {
        return (span(position) + 1L) * SPAN_BYTES;
    }

    private static long offsetOfTable(int span) {
        return (long) span * (BLOCK + SPAN_BYTES);
    }

    private static long offsetOfBlock(long position) {
        return position + (span(position) + 1L) * BLOCK;
    }

    private static int offsetInTable(long position) {
        return (int) (position % SPAN_BYTES / BLOCK) * Integer.BYTES;
    }

    private static int checksum(byte[] blocks, int offset) {
        CRC32C sum = new CRC32C();
        sum.update(blocks, offset, BLOCK);
        return (int) sum.getValue();
    }
}
