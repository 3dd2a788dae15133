package dev.earshot.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PagedLongMapTest {
    @ParameterizedTest
    @ValueSource(longs = {-100, Long.MAX_VALUE - 100})
    void it_agrees_with_a_tree(long lowest) {
        SplittableRandom random = new SplittableRandom(1);
        PagedLongMap<Long> map = new PagedLongMap<>();
        TreeSet<Long> reference = new TreeSet<>();
        for (int step = 0; step < 6_000; step++) {
            long key = lowest + random.nextInt(200);
            boolean isFilling = step / 1_000 % 2 == 0;
            if (isFilling) {
                assertThat(map.add(key, key)).isEqualTo(reference.add(key));
            } else if (reference.remove(key)) {
                map.remove(key);
            }

            long asked = lowest + random.nextInt(200);
            assertThat(map.get(asked)).isEqualTo(reference.contains(asked) ? asked : null);
            assertThat(map.floor(asked)).isEqualTo(reference.floor(asked));
            assertThat(map.ceiling(asked)).isEqualTo(reference.ceiling(asked));
            assertThat(map.size()).isEqualTo(reference.size());
        }
    }
}
