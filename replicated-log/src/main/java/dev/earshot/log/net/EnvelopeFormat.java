package dev.earshot.log.net;

import dev.earshot.log.data.BatchFormat;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.runtime.codec.MalformedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Envelopes, and the fields that they are made of. All reads throw {@link MalformedException} beyond their bounds. */
final class EnvelopeFormat {
    static final byte HELLO = 0;
    static final byte REFUSAL = 1;
    static final byte PING = 2;
    static final byte RELAY = 4;
    static final byte QUESTION = 5;
    static final byte REPLY = 6;
    static final byte FRAME = 7;

    static final String UNKNOWN = "an envelope is of an unknown kind";

    /** No count reaches this, and sums of counts below it do not overflow. */
    private static final long LARGEST = 1L << 61;

    private EnvelopeFormat() {}

    /** A buffer for an envelope of this kind, with room for about so many bytes. */
    static ByteBuf begin(byte kind, int bytes) {
        return ByteBufAllocator.DEFAULT.ioBuffer(256 + bytes).writeInt(0).writeByte(kind);
    }

    /** Fills in the length of an envelope. */
    static ByteBuf end(ByteBuf out) {
        return out.setInt(0, out.writerIndex() - Integer.BYTES);
    }

    /** A view of the next bytes, which count as written. */
    static ByteBuffer reserve(ByteBuf out, int size) {
        int start = out.ensureWritable(size).writerIndex();
        return out.writerIndex(start + size).internalNioBuffer(start, size);
    }

    static void write(String text, ByteBuf out) {
        int start = out.writerIndex();
        out.setInt(start, out.writeInt(0).writeCharSequence(text, StandardCharsets.UTF_8));
    }

    static void write(byte[] bytes, ByteBuf out) {
        out.writeInt(bytes.length).writeBytes(bytes);
    }

    static void write(RequestChunk chunk, ByteBuf out) {
        BatchFormat.write(chunk, reserve(out, BatchFormat.size(chunk)));
    }

    static RequestChunk chunk(ByteBuffer in) {
        RequestChunk chunk = BatchFormat.readChunk(in);
        within(chunk.born(), -1, LARGEST);
        within(chunk.acknowledged(), 0, within(chunk.number(), 1, LARGEST) - 1);
        if (chunk.kind() == RequestChunk.Kind.CHANGE) {
            for (byte[] command : chunk.commands()) {
                MembershipChange.of(command);
            }
        }
        return chunk;
    }

    static String name(ByteBuffer in) {
        return new String(bytes(in, 4 * LogLimits.NAME), StandardCharsets.UTF_8);
    }

    /** A reason, fit to be shown. */
    static String line(ByteBuffer in) {
        return NoticeThrottle.shown(new String(bytes(in, 1 << 16), StandardCharsets.UTF_8));
    }

    static byte[] bytes(ByteBuffer in, int most) {
        byte[] bytes = new byte[count(in, most)];
        in.get(bytes);
        return bytes;
    }

    /** The number of things that follow, each of a byte at least. */
    static int count(ByteBuffer in, int most) {
        return (int) within(in.getInt(), 0, Math.min(most, in.remaining()));
    }

    /** A slot, index, size or duration. */
    static long natural(ByteBuffer in) {
        return within(in.getLong(), 0, LARGEST);
    }

    /** A slot, index, size or duration, or -1 for none. */
    static long naturalOrNone(ByteBuffer in) {
        return within(in.getLong(), -1, LARGEST);
    }

    static boolean flag(ByteBuffer in) {
        return within(in.get(), 0, 1) == 1;
    }

    static <T> T choice(ByteBuffer in, T[] values) {
        return values[(int) within(in.get(), 0, values.length - 1)];
    }

    static long within(long number, long least, long most) {
        if (number < least || number > most) {
            throw new MalformedException("a number is " + number + ", and not from " + least + " to " + most);
        }
        return number;
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new MalformedException(otherwise);
        }
    }
}
