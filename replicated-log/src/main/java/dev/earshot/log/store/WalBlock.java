package dev.earshot.log.store;

import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The entries of one sync. A block has its pages to itself, so that writing it endangers no synced byte. */
final class WalBlock {
    static final int PAGE = 4096;
    static final int HEAD = 16;
    static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(1 << 16).asReadOnlyBuffer();
    private static final int TAG = 4;
    private static final int LENGTH = 12;

    /** The highest slot of each log that has entries here. */
    final Map<String, Long> slots = new HashMap<>();

    private ByteBuffer bytes = ByteBuffer.allocate(PAGE).position(HEAD);

    static int checksum(ByteBuffer bytes, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(from, to - from));
        return (int) crc.getValue();
    }

    /** What a block with this many bytes of entries takes in a segment. */
    static int span(int length) {
        return (HEAD + length + PAGE - 1) & -PAGE;
    }

    /** The bytes of its entries. */
    int length() {
        return bytes.position() - HEAD;
    }

    /** The buffer, with room for this many bytes more. */
    ByteBuffer reserve(int more) {
        if (more > bytes.remaining()) {
            int capacity = Integer.highestOneBit(bytes.position() + more - 1) << 1;
            // a channel copies from the heap, which costs more than a direct buffer only if there is much to copy
            bytes = (capacity > 16 * PAGE ? ByteBuffer.allocateDirect(capacity) : ByteBuffer.allocate(capacity))
                    .put(bytes.flip());
        }
        return bytes;
    }

    /** Writes the block under the tag of its place, and empties it. */
    void write(StorageVolume.File file, long offset, long tag) throws IOException {
        int end = bytes.position();
        int span = span(length());
        bytes.putLong(TAG, tag).putInt(LENGTH, length()).put(end, ZEROS, 0, span - end);
        file.write(offset, bytes.putInt(0, checksum(bytes, TAG, end)).slice(0, span));
        bytes.position(HEAD);
        slots.clear();
    }

    /** The head of the block at this offset of a file of this size; null unless it has this tag. */
    static @Nullable ByteBuffer head(StorageVolume.File file, long size, long offset, long tag) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(HEAD);
        if (offset + HEAD > size) {
            return null;
        }
        file.read(offset, head);
        return head.getLong(TAG) == tag ? head.flip() : null;
    }

    /** The entries of that block; null unless it is whole. */
    static @Nullable ByteBuffer read(StorageVolume.File file, long size, long offset, long tag) throws IOException {
        ByteBuffer head = head(file, size, offset, tag);
        if (head == null || head.getInt(LENGTH) < 0 || head.getInt(LENGTH) > size - offset - HEAD) {
            return null;
        }
        ByteBuffer block = ByteBuffer.allocate(HEAD + head.getInt(LENGTH)).put(head);
        file.read(offset + HEAD, block);
        return block.getInt(0) == checksum(block, TAG, block.limit())
                ? block.position(HEAD).slice()
                : null;
    }

    /** The tag that the first block of a file states. */
    static long firstTag(StorageVolume.File file) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(HEAD);
        file.read(0, head);
        return head.getLong(TAG);
    }
}
