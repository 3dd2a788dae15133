package dev.earshot.verifier.logic.formula.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class IntegerDomainTest {
    @Test
    void a_union_with_a_range_is_that_of_sorted_sets_and_leaves_the_domain_unchanged() {
        for (long seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Long> members = random.longs(random.nextInt(8), -6, 6).boxed().toList();
            long smallest = random.nextLong(-8, 8);
            long largest = smallest + random.nextLong(-2, 5);
            IntegerDomain domain = IntegerDomain.of(members);
            TreeSet<Long> union = new TreeSet<>(members);
            LongStream.rangeClosed(smallest, largest).forEach(union::add);

            assertThat(domain.withRange(smallest, largest).values())
                    .as("seed %d", seed)
                    .isEqualTo(union.stream().map(Value.Int::new).toList());
            assertThat(domain.values())
                    .as("seed %d", seed)
                    .isEqualTo(members.stream().map(Value.Int::new).toList());
        }
    }

    @Test
    void the_extreme_longs_can_be_added() {
        IntegerDomain domain =
                IntegerDomain.EMPTY.withRange(Long.MAX_VALUE, Long.MAX_VALUE).withRange(Long.MIN_VALUE, Long.MIN_VALUE);

        assertThat(domain.values()).containsExactly(new Value.Int(Long.MIN_VALUE), new Value.Int(Long.MAX_VALUE));
    }
}
