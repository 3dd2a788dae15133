package dev.earshot.log.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.RequestChunk;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogTailTest {
    private static final long MOST = 128 << 20;

    private final LogTail.Pool pool = new LogTail.Pool(Long.MAX_VALUE);

    @Test
    void idle_logs_give_way_to_a_busy_one() {
        LogTail idle = filled(127, LogLimits.COMMAND);

        LogTail busy = filled(40, LogLimits.COMMAND);

        assertThat(busy.first()).isLessThan(3);
        assertThat(idle.first()).isGreaterThan(40);
    }

    @Test
    void small_slots_count_with_their_objects() {
        assertThat(filled(1_000_000, 16).first()).isGreaterThan(450_000);
    }

    private LogTail filled(int slots, int bytes) {
        LogBatch batch = new LogBatch(
                0, 0, "p0", List.of(RequestChunk.of(1, 0, 1, 0, RequestChunk.Kind.COMMAND, new byte[1][bytes])));
        LogTail tail = new LogTail(pool);
        for (int i = 0; i < slots; i++) {
            tail.add(batch);
            tail.trim(0, MOST);
        }
        return tail;
    }
}
