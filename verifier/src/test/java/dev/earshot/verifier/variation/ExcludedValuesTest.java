package dev.earshot.verifier.variation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Condition;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyPriceVote;
import org.junit.jupiter.api.Test;

class ExcludedValuesTest {
    private static boolean isAllowed(Condition<ToyPriceVote> constraint) {
        return Sweep.isAllowed(Protocol.of(ToyPriceVote::new, spec -> spec.constrain("size", constraint)));
    }

    @Test
    void values_that_only_a_large_group_allows_count_for_the_exit_code() {
        assertThat(isAllowed(p -> p.n() > 3 * 22)).isTrue();
        assertThat(isAllowed(p -> p.n() < 1)).isFalse();
    }
}
