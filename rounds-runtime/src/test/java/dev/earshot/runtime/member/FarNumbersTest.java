package dev.earshot.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** An instance with a mistyped number takes no room for ever. */
class FarNumbersTest {
    private static final long FAR = 1L << 62;

    @Test
    void the_latest_results_stay_whatever_their_numbers() {
        PastResults results = new ResultStore(4);
        for (long number : new long[] {FAR, 4, 8, 16, 12}) {
            results.put(number, "v" + number);
        }
        results.put(20, null);

        Map<Long, Object> all = new TreeMap<>();
        results.addTo(all);
        assertThat(all).containsOnlyKeys(4L, 8L, 12L, 16L);
        assertThat(results.get(12)).isEqualTo("v12");
        assertThat(results.get(FAR)).isNull();
    }

    @Test
    void a_full_store_of_early_messages_drops_those_that_have_waited_longest() {
        EarlyMessages early = new EarlyMessages(3);
        early.keep(0, Batch.ROUND, FAR, 0, "x");
        early.keep(0, Batch.ROUND, 2, 0, "x");
        early.keep(0, Batch.ROUND, FAR, 1, "x");

        assertThat(early.keep(0, Batch.ROUND, 1, 0, "x")).isEqualTo(2);
        List<Long> left = new ArrayList<>();
        early.handOver(0, Long.MAX_VALUE, (from, kind, number, round, payload) -> left.add(number));
        assertThat(left).containsExactly(1L, 2L);
        assertThat(early.size()).isZero();
    }
}
