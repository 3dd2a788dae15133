package dev.earshot.log.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/**
 * The bytes of a connection that no envelope has taken yet. A socket without TLS reads straight into them, and no
 * further than the head of the next envelope while a large one is incomplete. So those are not copied to be joined.
 */
final class ReceiveBuffer extends DefaultMaxMessagesRecvByteBufAllocator {
    private static final int LEAST = 2048;
    private static final int LARGE = 1 << 14;
    private static final int AHEAD = 1 << 17;
    private static final int READS_IN_A_ROW = 16;

    private ByteBuf bytes = Unpooled.EMPTY_BUFFER;
    private int missing;

    ReceiveBuffer() {
        super(READS_IN_A_ROW);
    }

    /** What has come. Its reader takes whole envelopes, and then calls {@link #awaits}. */
    ByteBuf bytes() {
        return bytes;
    }

    /** Takes what was read from the socket or decrypted, and releases it. */
    @SuppressWarnings("ReferenceEquality")
    void add(ByteBuf read) {
        if (read != bytes) {
            room(read.readableBytes()).writeBytes(read);
        }
        read.release();
    }

    /** The first envelope lacks so many bytes; 0 if its length is not known. */
    void awaits(int count) {
        missing = count;
        bytes.discardReadBytes();
    }

    private ByteBuf room(int more) {
        if (bytes.capacity() == 0) {
            bytes = ByteBufAllocator.DEFAULT.ioBuffer(LEAST);
        }
        return bytes.ensureWritable(more);
    }

    /** Gives its memory back, unless an envelope is incomplete. */
    void shrink() {
        if (!bytes.isReadable()) {
            release();
        }
    }

    void release() {
        bytes.release();
        bytes = Unpooled.EMPTY_BUFFER;
    }

    private int wanted() {
        return missing >= LARGE ? missing + Integer.BYTES : AHEAD;
    }

    @Override
    public ExtendedHandle newHandle() {
        return new MaxMessageHandle() {
            /** The buffer grows with what has come, not with the length that an envelope claims. */
            @Override
            public int guess() {
                return Math.min(wanted(), Math.max(LEAST, 4 * (bytes.readableBytes() + lastBytesRead())));
            }

            @Override
            public ByteBuf allocate(ByteBufAllocator unused) {
                return room(guess()).retain();
            }

            @Override
            public void attemptedBytesRead(int writable) {
                super.attemptedBytesRead(Math.min(writable, wanted()));
            }
        };
    }
}
