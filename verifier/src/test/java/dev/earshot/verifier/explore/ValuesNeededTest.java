package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ValuesNeededTest {
    abstract static class Idle<I> extends DecidingProcess<I, Integer> {
        @Override
        protected void init(I input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wait());
        }

        static final class Wait extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {}
        }
    }

    record Boxed(int number) {}

    record Bit(int number) {
        Bit {
            if (number > 1) {
                throw new IllegalArgumentException("no bit");
            }
        }
    }

    record Wide(int a, int b, int c, int d, int e, int f, int g) {}

    static final class OfNumbers extends Idle<Integer> {}

    static final class OfBoxes extends Idle<Boxed> {}

    static final class OfBits extends Idle<Bit> {}

    static final class OfWide extends Idle<Wide> {}

    private static <P extends Idle<?>> ValuesNeeded needed(Supplier<P> process, int n, StateClaim<P> claim) {
        return ValuesNeeded.of(Protocol.of(process, spec -> spec.property("few", claim)), n, Set.of());
    }

    @Test
    void a_claim_needs_the_first_number_of_which_it_is_false() {
        assertThat(needed(OfNumbers::new, 4, g -> g.distinct(p -> p.decided()) != 3)
                        .usual())
                .isEqualTo(3);
        assertThat(needed(OfNumbers::new, 20, Consensus.atMost(12)).usual()).isEqualTo(13);
    }

    @Test
    void a_constructor_that_rejects_a_third_value_leaves_two() {
        ValuesNeeded bits = needed(OfBits::new, 3, Consensus.atMost(2));

        assertThat(bits.usual()).isEqualTo(2);
        assertThat(bits.note(2)).isEmpty();
    }

    @Test
    void records_with_too_many_inputs_or_too_few_are_noted() {
        ValuesNeeded wide = needed(OfWide::new, 3, Consensus.atMost(2));

        assertThat(wide.usual()).isEqualTo(2);
        assertThat(wide.note(2).orElseThrow()).endsWith("try --values 3");
        assertThat(needed(OfBoxes::new, 12, Consensus.atMost(10)).note(11).orElseThrow())
                .endsWith("the 10 inputs that can be made up may make trivial");
    }
}
