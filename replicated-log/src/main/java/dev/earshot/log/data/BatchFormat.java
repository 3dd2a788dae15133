package dev.earshot.log.data;

import dev.earshot.runtime.codec.MalformedException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Batches and chunks as bytes, in segments and on the wire. */
public final class BatchFormat {
    private static final byte CHUNK = 0;
    private static final byte TAKEOVER = 1;
    private static final byte SEATED = 2;
    private static final byte UPGRADED = 3;
    private static final int LEVEL = 2;
    private static final RequestChunk.Kind[] KINDS = RequestChunk.Kind.values();
    private static final int CHUNK_HEAD = 4 * Long.BYTES + 1 + Integer.BYTES;

    private BatchFormat() {}

    /** The number of bytes that {@link #write(LogBatch, ByteBuffer)} writes. */
    public static int size(LogBatch batch) {
        int size = 2 * Long.BYTES + size(batch.proposer()) + Integer.BYTES;
        for (BatchItem part : batch.parts()) {
            if (part instanceof RequestChunk chunk) {
                size += 1 + size(chunk);
            } else if (part instanceof BatchItem.Takeover takeover) {
                size += 1 + size(takeover.name());
            } else if (part instanceof BatchItem.MemberJoined seated) {
                size += 1 + size(seated.name()) + Long.BYTES;
            } else if (part instanceof BatchItem.Upgraded) {
                size += 1 + Integer.BYTES;
            }
        }
        return size;
    }

    /** The number of bytes that {@link #write(RequestChunk, ByteBuffer)} writes. */
    public static int size(RequestChunk chunk) {
        return CHUNK_HEAD + chunk.weight() - chunk.commands().length * (LogLimits.OVERHEAD - Integer.BYTES);
    }

    private static int size(String text) {
        return Integer.BYTES + text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Writes a batch to a big-endian buffer that has room for it. */
    public static void write(LogBatch batch, ByteBuffer out) {
        out.putLong(batch.time()).putLong(batch.nonce());
        write(batch.proposer(), out);
        out.putInt(batch.parts().size());
        for (BatchItem part : batch.parts()) {
            if (part instanceof RequestChunk chunk) {
                write(chunk, out.put(CHUNK));
            } else if (part instanceof BatchItem.Takeover takeover) {
                write(takeover.name(), out.put(TAKEOVER));
            } else if (part instanceof BatchItem.MemberJoined seated) {
                write(seated.name(), out.put(SEATED));
                out.putLong(seated.disk());
            } else if (part instanceof BatchItem.Upgraded) {
                out.put(UPGRADED).putInt(LEVEL);
            }
        }
    }

    /** Writes a chunk to a big-endian buffer that has room for it. */
    public static void write(RequestChunk chunk, ByteBuffer out) {
        out.putLong(chunk.session()).putLong(chunk.born()).putLong(chunk.number());
        out.putLong(chunk.acknowledged()).put((byte) chunk.kind().ordinal()).putInt(chunk.commands().length);
        for (byte[] command : chunk.commands()) {
            out.putInt(command.length).put(command);
        }
    }

    private static void write(String text, ByteBuffer out) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.putInt(bytes.length).put(bytes);
    }

    /**
     * Reads a batch from untrusted bytes.
     *
     * @throws MalformedException if they encode none
     */
    public static LogBatch readBatch(ByteBuffer in) {
        try {
            long time = in.getLong();
            long nonce = in.getLong();
            String proposer = text(in);
            BatchItem[] parts = new BatchItem[count(in, in.remaining() / (1 + Integer.BYTES))];
            for (int i = 0; i < parts.length; i++) {
                parts[i] = switch (in.get()) {
                    case CHUNK -> readChunk(in);
                    case TAKEOVER -> new BatchItem.Takeover(text(in));
                    case SEATED -> new BatchItem.MemberJoined(text(in), in.getLong());
                    case UPGRADED -> upgraded(in.getInt());
                    default -> throw new MalformedException("a batch has a part of an unknown kind");
                };
            }
            return new LogBatch(time, nonce, proposer, Arrays.asList(parts));
        } catch (BufferUnderflowException e) {
            throw new MalformedException("a batch ends early");
        }
    }

    /**
     * Reads a chunk from untrusted bytes.
     *
     * @throws MalformedException if they encode none
     */
    public static RequestChunk readChunk(ByteBuffer in) {
        try {
            long session = in.getLong();
            long born = in.getLong();
            long number = in.getLong();
            long acknowledged = in.getLong();
            int kind = in.get();
            if (kind < 0 || kind >= KINDS.length) {
                throw new MalformedException("a chunk is of an unknown kind");
            }
            byte[][] commands = new byte[count(in, LogLimits.BATCH / LogLimits.OVERHEAD + 1)][];
            for (int i = 0; i < commands.length; i++) {
                commands[i] = bytes(in, LogLimits.COMMAND);
            }
            RequestChunk chunk = RequestChunk.of(session, born, number, acknowledged, KINDS[kind], commands);
            if (commands.length == 0 || chunk.weight() > LogLimits.BATCH + LogLimits.COMMAND + LogLimits.OVERHEAD) {
                throw new MalformedException("a chunk is empty or too large");
            }
            return chunk;
        } catch (BufferUnderflowException e) {
            throw new MalformedException("a chunk ends early");
        }
    }

    private static BatchItem upgraded(int level) {
        if (level != LEVEL) {
            throw new MalformedException(
                    "the log has level " + level + ", and this release knows 1 and " + LEVEL + "; upgrade it");
        }
        return new BatchItem.Upgraded();
    }

    private static String text(ByteBuffer in) {
        return new String(bytes(in, 4 * LogLimits.NAME), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(ByteBuffer in, int most) {
        byte[] bytes = new byte[count(in, most)];
        in.get(bytes);
        return bytes;
    }

    private static int count(ByteBuffer in, int most) {
        int count = in.getInt();
        if (count < 0 || count > most || count > in.remaining()) {
            throw new MalformedException(
                    "a length of " + count + " is not from 0 to " + Math.min(most, in.remaining()));
        }
        return count;
    }
}
