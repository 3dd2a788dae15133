package dev.earshot.runtime.wire;

import static dev.earshot.runtime.wire.Wire.LAST_INSTANCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class InstanceSetTest {
    @Test
    void it_is_exact_until_it_has_too_many_runs_and_never_loses_a_number() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            int numbers = seed % 2 == 0 ? 120 : 2000;
            InstanceSet set = new InstanceSet();
            BitSet reference = new BitSet();
            for (int step = 0; step < numbers / 4; step++) {
                int first = 1 + random.nextInt(numbers);
                int last = first + random.nextInt(4);
                set.add(first, last);
                reference.set(first, last + 1);
            }

            BitSet held = new BitSet();
            IntStream.range(0, numbers + 9).filter(i -> set.contains(i, i)).forEach(held::set);
            if (numbers > 2 * InstanceSet.MOST_RUNS) {
                held.and(reference);
            }
            assertThat(held).as("seed %d", seed).isEqualTo(reference);
            assertThat(set.runs()).isLessThanOrEqualTo(InstanceSet.MOST_RUNS);
        }
    }

    @Test
    void the_frontier_is_the_highest_number_with_room_above_it() {
        InstanceSet set = new InstanceSet();
        set.add(LAST_INSTANCE - 5, LAST_INSTANCE - 5);
        assertThat(set.frontier()).isZero();
        set.add(Long.MIN_VALUE, 9);
        assertThat(set.frontier()).isEqualTo(9);
        set.add(1L << 61, 1L << 61);
        assertThat(set.frontier()).isEqualTo(1L << 61);
        set.add(1, Long.MAX_VALUE);
        assertThat(set.frontier()).isEqualTo(LAST_INSTANCE);
    }

    @Test
    void exact_sets_are_subtracted_and_intersected_as_bit_sets_are() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 100; i++) {
            BitSet a = random.ints(10L * i, 1, 600).collect(BitSet::new, BitSet::set, BitSet::or);
            BitSet b = random.ints(random.nextInt(2000), 1, 600).collect(BitSet::new, BitSet::set, BitSet::or);

            assertThat(exact(a.stream()).without(exact(b.stream())))
                    .isEqualTo(exact(a.stream().filter(it -> !b.get(it))));
            assertThat(exact(a.stream()).and(exact(b.stream())))
                    .isEqualTo(exact(a.stream().filter(b::get)));
        }
        assertThat(exact(IntStream.of(2, 9, 11, 13)).coarsen(3)).hasToString("2 to 9, 11, 13");
    }

    private static InstanceSet exact(IntStream numbers) {
        InstanceSet set = InstanceSet.exact();
        numbers.forEach(it -> set.add(it, it));
        return set;
    }
}
