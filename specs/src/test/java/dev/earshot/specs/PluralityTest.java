package dev.earshot.specs;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PluralityTest {
    private record Counted(int value, AtomicInteger calls) implements Comparable<Counted> {
        @Override
        public int compareTo(Counted other) {
            calls.incrementAndGet();
            return Integer.compare(value, other.value);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Counted counted && compareTo(counted) == 0;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    private static BigDecimal byCountingEach(List<BigDecimal> values) {
        BigDecimal best = values.get(0);
        for (BigDecimal value : values) {
            int lead = Collections.frequency(values, value) - Collections.frequency(values, best);
            best = lead > 0 || (lead == 0 && value.compareTo(best) < 0) ? value : best;
        }
        return best;
    }

    @Test
    void sorting_gives_the_very_object_that_counting_gives_also_where_unequal_values_tie_in_the_order() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            BigDecimal[] slots = new BigDecimal[1 + random.nextInt(60)];
            Arrays.setAll(
                    slots,
                    q -> q > 0 && random.nextInt(5) == 0
                            ? null
                            : new BigDecimal(random.nextInt(6)).setScale(random.nextInt(3)));
            List<BigDecimal> values =
                    Arrays.stream(slots).filter(Objects::nonNull).toList();

            assertThat(Plurality.smallestOf(slots, values.size()))
                    .as("seed %d", seed)
                    .isSameAs(byCountingEach(values));
        }
    }

    @Test
    void integers_give_the_value_that_counting_gives() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            int[] pool = {Integer.MIN_VALUE, -1, 0, 1, 1000, Integer.MAX_VALUE};
            Integer[] slots = new Integer[1 + random.nextInt(60)];
            Arrays.setAll(slots, q -> q > 0 && random.nextInt(5) == 0 ? null : pool[random.nextInt(pool.length)]);
            List<BigDecimal> values = Arrays.stream(slots)
                    .filter(Objects::nonNull)
                    .map(BigDecimal::new)
                    .toList();

            assertThat(Plurality.smallestOf(slots, values.size()))
                    .as("seed %d", seed)
                    .isEqualTo(byCountingEach(values).intValue());
        }
    }

    @Test
    void two_thousand_values_take_forty_comparisons_each_at_most() {
        for (int different : List.of(2, 50, 2000)) {
            AtomicInteger calls = new AtomicInteger();
            Counted[] values = new Counted[2000];
            Arrays.setAll(values, q -> new Counted(q * 7 % different, calls));

            assertThat(Plurality.smallestOf(values, values.length)).isSameAs(values[0]);
            assertThat(calls.get()).as("%d different values", different).isLessThan(40 * values.length);
        }
    }

    @Test
    void a_clear_winner_among_values_without_an_order_is_still_found() {
        Object[] values = new Object[50];
        Arrays.setAll(values, q -> List.of(q < 3 ? 0 : q));

        assertThat(Plurality.smallestOf(values, values.length)).isSameAs(values[0]);
    }
}
