package dev.earshot.log.session;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.LogLimits;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The answers to a chunk, until its session acknowledges them.
 *
 * @param weight of all that the state machine gave; it is the same at all members, and decides on evictions
 * @param held the weight of what this member has kept of them
 * @param answers null if it has kept none
 */
@SuppressWarnings("ArrayRecordComponent")
record CachedAnswers(long number, long index, int count, long weight, long held, byte @Nullable [][] answers) {
    CachedAnswers shed() {
        return new CachedAnswers(number, index, count, weight, 0, null);
    }

    ChunkAnswers of(long session) {
        byte[][] all = answers;
        if (all == null) {
            all = new byte[count][];
            Arrays.fill(all, ChunkAnswers.OMITTED);
        }
        return new ChunkAnswers(session, number, index, all);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeLong(number);
        out.writeLong(index);
        out.writeInt(held == weight ? count : -count);
        if (held != weight) {
            out.writeLong(weight);
        }
        for (byte[] answer : of(0).answers()) {
            out.writeInt(answer == ChunkAnswers.OMITTED ? -1 : answer.length);
            out.write(answer);
        }
    }

    /** Reads them, and keeps as many as fit into so many bytes. */
    static CachedAnswers read(DataInputStream in, long room) throws IOException {
        long number = in.readLong();
        long index = in.readLong();
        int count = in.readInt();
        long weight = count < 0 ? in.readLong() : 0;
        long held = 0;
        byte[][] answers = new byte[Math.abs(count)][];
        for (int i = 0; i < answers.length; i++) {
            int length = in.readInt();
            weight += count < 0 ? 0 : length + LogLimits.OVERHEAD;
            if (length >= 0 && held + length <= room) {
                answers[i] = in.readNBytes(length);
                held += length + LogLimits.OVERHEAD;
            } else {
                answers[i] = ChunkAnswers.OMITTED;
                in.skipNBytes(length);
            }
        }
        return new CachedAnswers(number, index, answers.length, weight, held, held == 0 ? null : answers);
    }
}
