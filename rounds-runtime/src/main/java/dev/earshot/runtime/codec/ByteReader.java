package dev.earshot.runtime.codec;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.values.CompositeValues;
import java.util.Arrays;

/**
 * Reads untrusted bytes.
 *
 * @hidden
 */
@Internal
public final class ByteReader {

    private final byte[] bytes;
    private int next;
    private int depth;

    /** A reader at the start of these bytes. */
    public ByteReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /** A reader for bytes that this process wrote itself; values may nest to any depth. */
    public static ByteReader ofOwn(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.depth = Integer.MIN_VALUE;
        return in;
    }

    /** How many bytes have not been read. */
    public int remaining() {
        return bytes.length - next;
    }

    /**
     * Reads one byte, from 0 to 255.
     *
     * @throws MalformedException if there is none
     */
    public int readByte() {
        if (next == bytes.length) {
            throw new MalformedException("it is truncated after " + next + " bytes");
        }
        return bytes[next++] & 0xff;
    }

    /**
     * Reads a number.
     *
     * @throws MalformedException if there is none
     */
    public long readNumber() {
        long rest = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int each = readByte();
            rest |= (long) (each & 0x7f) << shift;
            if (each < 0x80) {
                return rest >>> 1 ^ -(rest & 1);
            }
        }
        throw new MalformedException("a number before byte " + next + " has more than ten bytes");
    }

    /**
     * Reads a number that is within these bounds.
     *
     * @throws MalformedException if it is not
     */
    public long readNumber(long least, long most) {
        long value = readNumber();
        if (value < least || value > most) {
            throw new MalformedException(value + " before byte " + next + " is not from " + least + " to " + most);
        }
        return value;
    }

    /**
     * Reads one byte that is no more than this.
     *
     * @throws MalformedException if it is larger
     */
    public int readChoice(int most) {
        int choice = readByte();
        if (choice > most) {
            throw new MalformedException(choice + " before byte " + next + " is not from 0 to " + most);
        }
        return choice;
    }

    /**
     * Reads the number of parts that follow, each of which takes a byte at least.
     *
     * @throws MalformedException if there cannot be so many
     */
    public int readLength() {
        return length(readNumber());
    }

    /** Checks such a number that has been read. */
    int length(long length) {
        if (length < 0 || length > remaining()) {
            throw new MalformedException(
                    length + " parts should follow byte " + next + ", but only " + remaining() + " bytes remain");
        }
        return (int) length;
    }

    /**
     * Reads what {@link ByteWriter#writeBytes} wrote.
     *
     * @throws MalformedException if there are not so many
     */
    public byte[] readBytes() {
        int length = readLength();
        next += length;
        return Arrays.copyOfRange(bytes, next - length, next);
    }

    long readBits() {
        long bits = 0;
        for (int i = 0; i < 8; i++) {
            bits = bits << 8 | readByte();
        }
        return bits;
    }

    /** Goes into a value that has others in it. */
    void enter() {
        if (++depth > CompositeValues.DEEPEST) {
            throw new MalformedException("values are nested deeper than " + CompositeValues.DEEPEST);
        }
    }

    void leave() {
        depth--;
    }
}
