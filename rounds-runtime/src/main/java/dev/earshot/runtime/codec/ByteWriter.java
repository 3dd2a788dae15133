package dev.earshot.runtime.codec;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.values.CompositeValues;
import java.util.Arrays;

/**
 * Writes bytes to a growing array.
 *
 * @hidden
 */
@Internal
public final class ByteWriter {
    private byte[] bytes = new byte[256];
    private int size;
    /** Outside {@link #writeLimited} it never comes near the limit. */
    private int depth = Integer.MIN_VALUE;

    /** Writes one byte. */
    public void writeByte(int value) {
        if (size == bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * size);
        }
        bytes[size++] = (byte) value;
    }

    /** Writes a variable-length number, seven bits per byte; numbers near zero are shortest. */
    public void writeNumber(long value) {
        long rest = value << 1 ^ value >> 63;
        while ((rest & ~0x7fL) != 0) {
            writeByte((int) (rest & 0x7f | 0x80));
            rest >>>= 7;
        }
        writeByte((int) rest);
    }

    /** Writes eight bytes. */
    void writeBits(long bits) {
        for (int shift = 56; shift >= 0; shift -= 8) {
            writeByte((int) (bits >>> shift));
        }
    }

    /** What has been written since the last call; the writer is empty again. */
    public byte[] take() {
        byte[] taken = Arrays.copyOf(bytes, size);
        size = 0;
        return taken;
    }

    /** Writes the length, and then the bytes. */
    public void writeBytes(byte[] more) {
        writeNumber(more.length);
        if (more.length > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * size, size + more.length));
        }
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
    }

    /** How many bytes it holds. */
    public int size() {
        return size;
    }

    /** Keeps only this many leading bytes. */
    public void cut(int kept) {
        size = kept;
    }

    /** Writes a value that every {@link ByteReader} can read, or throws. Other values may nest to any depth. */
    void writeLimited(ValueCodec codec, Object value) {
        depth = 0;
        try {
            codec.write(value, this);
        } finally {
            depth = Integer.MIN_VALUE;
        }
    }

    /** Whether the value at hand must be one that every reader can read. */
    boolean isLimited() {
        return depth >= 0;
    }

    /** Goes into a value that has others in it, where the reader does. */
    void enter() {
        if (++depth > CompositeValues.DEEPEST) {
            throw new ProtocolException("values are nested deeper than " + CompositeValues.DEEPEST
                    + ", so they cannot be written as bytes; use a List in place of a long chain");
        }
    }

    void leave() {
        depth--;
    }
}
