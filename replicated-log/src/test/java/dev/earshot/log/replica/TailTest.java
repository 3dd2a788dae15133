package dev.earshot.log.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.Batch;
import dev.earshot.log.data.Chunk;
import dev.earshot.log.data.Limits;
import java.util.List;
import org.junit.jupiter.api.Test;

class TailTest {
    private static final long MOST = 128 << 20;

    private final Tail.Pool pool = new Tail.Pool(Long.MAX_VALUE);

    @Test
    void idle_logs_give_way_to_a_busy_one() {
        Tail idle = filled(127, Limits.COMMAND);

        Tail busy = filled(40, Limits.COMMAND);

        assertThat(busy.first()).isLessThan(3);
        assertThat(idle.first()).isGreaterThan(40);
    }

    @Test
    void small_slots_count_with_their_objects() {
        assertThat(filled(1_000_000, 16).first()).isGreaterThan(450_000);
    }

    private Tail filled(int slots, int bytes) {
        Batch batch = new Batch(0, 0, "p0", List.of(Chunk.of(1, 0, 1, 0, Chunk.Kind.COMMAND, new byte[1][bytes])));
        Tail tail = new Tail(pool);
        for (int i = 0; i < slots; i++) {
            tail.add(batch);
            tail.trim(0, MOST);
        }
        return tail;
    }
}
