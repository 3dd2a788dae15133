package dev.earshot.runtime.codec;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * An array of bytes as an immutable value, for algorithms with a type parameter. Such values are ordered by their
 * unsigned bytes.
 *
 * @param latin1 one character for each byte; a state may hold no array
 */
public record Bytes(String latin1) implements Comparable<Bytes> {
    /** Checks that each character is a byte. */
    public Bytes {
        if (latin1.chars().anyMatch(each -> each > 0xff)) {
            throw new IllegalArgumentException("a character above 255 is not a byte; make the value with Bytes.of");
        }
    }

    /** A copy of these. */
    public static Bytes of(byte[] bytes) {
        return new Bytes(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** A copy of them. */
    public byte[] toArray() {
        return latin1.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public int compareTo(Bytes other) {
        return latin1.compareTo(other.latin1);
    }

    /** In hexadecimal digits. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(toArray());
    }
}
