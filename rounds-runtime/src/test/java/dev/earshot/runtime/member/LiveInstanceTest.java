package dev.earshot.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.toy.ToyLastVoting;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiveInstanceTest {
    /** With a stride of a high power of two, all numbers want the same place. */
    @ParameterizedTest
    @ValueSource(longs = {1, 3, 64, 1L << 40})
    void the_table_holds_what_a_map_holds(long stride) {
        for (long seed = 0; seed < 20; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            LiveInstance.Table<ToyLastVoting<Integer>> table = new LiveInstance.Table<>();
            Map<Long, LiveInstance<ToyLastVoting<Integer>>> map = new HashMap<>();
            for (int step = 0; step < 2_000; step++) {
                long number = stride * random.nextInt(-150, 150);
                LiveInstance<ToyLastVoting<Integer>> it = map.remove(number);
                assertThat(table.get(number)).as("seed %d", seed).isSameAs(it);

                if (it == null) {
                    it = new LiveInstance<>();
                    it.number = number;
                    map.put(number, it);
                    table.add(it);
                } else {
                    table.remove(it);
                }
                assertThat(table.size()).as("seed %d", seed).isEqualTo(map.size());
            }
            assertThat(table.all()).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(map.values());
        }
    }
}
