package dev.earshot.log.service.resp;

import dev.earshot.log.ReplicatedLog;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.redis.ArrayHeaderRedisMessage;
import io.netty.handler.codec.redis.BulkStringHeaderRedisMessage;
import io.netty.handler.codec.redis.BulkStringRedisContent;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.InlineCommandRedisMessage;
import io.netty.handler.codec.redis.LastBulkStringRedisContent;
import io.netty.handler.codec.redis.RedisCodecException;
import io.netty.handler.codec.redis.RedisDecoder;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * Turns a connection's bytes into requests. Netty's aggregators allocate what a header announces and allow nesting, so
 * this takes their place, and checks each length first.
 */
final class RespRequestReader extends ChannelInboundHandlerAdapter {
    private static final int WORDS = 1 << 16;
    private static final int INLINE_LENGTH = 1 << 16;
    private static final int WORDS_BEFORE_AUTH = 10;
    private static final int BYTES_BEFORE_AUTH = 1 << 14;
    /** With this and the length of each word counted, any request fits into a command of the log. */
    private static final int FRAMING = 32;

    /** @param weight at least its bytes in a command */
    record Request(List<byte[]> words, int weight) {}

    private final BooleanSupplier authenticated;
    private final int share;
    private final IntConsumer onRead;
    private List<byte[]> words = new ArrayList<>();
    private int missingWords;
    private int missingBytes;
    private int wordLength;
    private int weight;
    private boolean stopped;

    /**
     * @param share a longer word is allocated as its bytes come
     * @param onRead takes the size of each buffer, after the requests that end in it
     */
    RespRequestReader(BooleanSupplier authenticated, int share, IntConsumer onRead) {
        this.share = share;
        this.onRead = onRead;
        this.authenticated = authenticated;
    }

    /** In the order of the pipeline. They pass on a {@link Request}, or an exception. */
    ChannelHandler[] handlers() {
        return new ChannelHandler[] {new LineEnds(), new RedisDecoder(true), this};
    }

    /** Discards all further input. */
    void stop() {
        stopped = true;
        words = new ArrayList<>();
        weight = 0;
    }

    /** The weight of the request that is being read. */
    int weight() {
        return weight;
    }

    /** How much of that weight is announced, and takes no memory yet. */
    int unallocated() {
        return words.isEmpty() ? 0 : wordLength - words.get(words.size() - 1).length;
    }

    /** Whether its last word has begun, so that its weight will not grow. */
    boolean isAnnounced() {
        return missingWords == 1 && missingBytes > 0;
    }

    /** The number of its words so far. */
    int words() {
        return words.size();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            if (!stopped && take(message) && !words.isEmpty()) {
                Request request = new Request(words, weight);
                words = new ArrayList<>();
                weight = 0;
                context.fireChannelRead(request);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.fireExceptionCaught(cause.getCause() instanceof RedisCodecException wrapped ? wrapped : cause);
    }

    /** Whether the message completes a request. */
    private boolean take(Object message) {
        if (missingWords == 0) {
            return begin(message);
        }
        if (message instanceof BulkStringHeaderRedisMessage header) {
            allocate(header.bulkStringLength());
        } else if (message instanceof FullBulkStringRedisMessage empty) {
            require(!empty.isNull(), "invalid bulk length");
            allocate(0);
        } else if (message instanceof BulkStringRedisContent piece) {
            byte[] word = words.get(words.size() - 1);
            int length = piece.content().readableBytes();
            int filled = wordLength - missingBytes;
            if (word.length < filled + length) {
                word = Arrays.copyOf(word, Math.min(wordLength, Math.max(filled + length, 2 * word.length)));
                words.set(words.size() - 1, word);
            }
            piece.content().readBytes(word, filled, length);
            missingBytes -= length;
        } else {
            throw new RedisCodecException("expected '$'");
        }
        return message instanceof LastBulkStringRedisContent && --missingWords == 0;
    }

    private boolean begin(Object message) {
        if (message instanceof InlineCommandRedisMessage inline) {
            require(inline.content().length() <= INLINE_LENGTH, "too big inline request");
            words = InlineCommandParser.split(inline.content());
            weight = FRAMING
                    + words.stream()
                            .mapToInt(word -> Integer.BYTES + word.length)
                            .sum();
            return true;
        }
        if (!(message instanceof ArrayHeaderRedisMessage array)) {
            throw new RedisCodecException("expected '*' or an inline request");
        }
        require(array.length() <= WORDS, "invalid multibulk length; the limit is " + WORDS);
        require(
                array.length() <= WORDS_BEFORE_AUTH || authenticated.getAsBoolean(),
                "unauthenticated multibulk length");
        missingWords = (int) Math.max(0, array.length());
        weight = FRAMING;
        return false;
    }

    private void allocate(int length) {
        require(length <= BYTES_BEFORE_AUTH || authenticated.getAsBoolean(), "unauthenticated bulk length");
        weight += Integer.BYTES + length;
        require(weight <= ReplicatedLog.MAX_COMMAND_BYTES, "invalid bulk length; the limit of a request is 1 MiB");
        words.add(new byte[length <= share ? length : 0]);
        wordLength = length;
        missingBytes = length;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new RedisCodecException(otherwise);
        }
    }

    /** Redis lets an inline request end in a bare LF, and the decoder does not; so this inserts the CR. */
    private final class LineEnds extends ChannelInboundHandlerAdapter {
        private byte previous;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf in = (ByteBuf) message;
            int bytes = in.readableBytes();
            try {
                while (!stopped && in.isReadable()) {
                    if (missingWords == 0 && previous != '\r' && in.getByte(in.readerIndex()) == '\n') {
                        context.fireChannelRead(Unpooled.wrappedBuffer(new byte[] {'\r'}));
                    }
                    int end = nextBareLineFeed(in);
                    previous = in.getByte(end - 1);
                    context.fireChannelRead(in.readRetainedSlice(end - in.readerIndex()));
                }
            } finally {
                in.release();
            }
            onRead.accept(bytes);
        }

        /** Its index, after the first byte and the current value; or the end of the buffer. */
        private int nextBareLineFeed(ByteBuf in) {
            int at = in.readerIndex() + missingBytes;
            do {
                at = at + 1 < in.writerIndex() ? in.indexOf(at + 1, in.writerIndex(), (byte) '\n') : -1;
            } while (at > 0 && in.getByte(at - 1) == '\r');
            return at < 0 ? in.writerIndex() : at;
        }
    }
}
