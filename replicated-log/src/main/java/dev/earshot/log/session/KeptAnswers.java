package dev.earshot.log.session;

import dev.earshot.log.data.Answers;
import dev.earshot.log.data.Limits;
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
record KeptAnswers(long number, long index, int count, long weight, long held, byte @Nullable [][] answers) {
    KeptAnswers shed() {
        return new KeptAnswers(number, index, count, weight, 0, null);
    }

    Answers of(long session) {
        byte[][] all = answers;
        if (all == null) {
            all = new byte[count][];
            Arrays.fill(all, Answers.OMITTED);
        }
        return new Answers(session, number, index, all);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeLong(number);
        out.writeLong(index);
        out.writeInt(held == weight ? count : -count);
        if (held != weight) {
            out.writeLong(weight);
        }
        for (byte[] answer : of(0).answers()) {
            out.writeInt(answer == Answers.OMITTED ? -1 : answer.length);
            out.write(answer);
        }
    }

    /** Reads them, and keeps as many as fit into so many bytes. */
    static KeptAnswers read(DataInputStream in, long room) throws IOException {
        long number = in.readLong();
        long index = in.readLong();
        int count = in.readInt();
        long weight = count < 0 ? in.readLong() : 0;
        long held = 0;
        byte[][] answers = new byte[Math.abs(count)][];
        for (int i = 0; i < answers.length; i++) {
            int length = in.readInt();
            weight += count < 0 ? 0 : length + Limits.OVERHEAD;
            if (length >= 0 && held + length <= room) {
                answers[i] = in.readNBytes(length);
                held += length + Limits.OVERHEAD;
            } else {
                answers[i] = Answers.OMITTED;
                in.skipNBytes(length);
            }
        }
        return new KeptAnswers(number, index, answers.length, weight, held, held == 0 ? null : answers);
    }
}
