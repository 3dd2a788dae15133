package dev.earshot.log.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.RequestChunk;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CachedAnswersTest {
    @Test
    void a_table_with_little_memory_evicts_the_sessions_that_one_with_much_does() throws IOException {
        SessionTable ample = new SessionTable(Long.MAX_VALUE);
        SessionTable scarce = new SessionTable(1 << 20);
        SplittableRandom random = new SplittableRandom(1);
        byte[] large = new byte[400_000];
        long[] numbers = new long[20];
        int evicted = 0;
        for (int slot = 1; slot <= 100; slot++) {
            int session = random.nextInt(numbers.length);
            RequestChunk chunk =
                    RequestChunk.of(session, 0, ++numbers[session], 0, RequestChunk.Kind.COMMAND, new byte[5][1]);
            assertThat(scarce.judge(chunk)).isEqualTo(ample.judge(chunk));
            if (ample.judge(chunk) != SessionTable.Verdict.NEXT) {
                evicted++;
                continue;
            }
            apply(ample, chunk, slot, large);
            assertThat(apply(scarce, chunk, slot, large).answers()[4]).isSameAs(ChunkAnswers.OMITTED);
            ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
            scarce.capture().writeTo(new DataOutputStream(snapshot));
            assertThat(snapshot.size()).isLessThan(1 << 20);
            scarce.restore(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));
            assertThat(scarce.answersTo(chunk).answers()[4]).isSameAs(ChunkAnswers.OMITTED);
        }
        assertThat(evicted).isPositive();
    }

    @Test
    void omitted_answers_keep_their_frozen_form() throws IOException {
        byte[] frozen = HexFormat.of()
                .parseHex("0000000000000001" + "0000000000000002" + "fffffffe" + "0000000000001000" + "0000000107"
                        + "ffffffff");
        ByteArrayOutputStream written = new ByteArrayOutputStream();

        CachedAnswers read = CachedAnswers.read(new DataInputStream(new ByteArrayInputStream(frozen)), 100);
        read.write(new DataOutputStream(written));

        assertThat(read.weight()).isEqualTo(4096);
        assertThat(read.of(0).answers()[0]).containsExactly(7);
        assertThat(written.toByteArray()).isEqualTo(frozen);
    }

    private static ChunkAnswers apply(SessionTable table, RequestChunk chunk, long slot, byte[] answer) {
        SessionTable.Answering answering = table.begin(chunk, slot, slot);
        for (int i = 0; i < chunk.commands().length; i++) {
            answering.add(answer);
        }
        return answering.end();
    }
}
