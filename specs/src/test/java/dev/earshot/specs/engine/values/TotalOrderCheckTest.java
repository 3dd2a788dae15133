package dev.earshot.specs.engine.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TotalOrderCheckTest {
    private static final List<BigDecimal> ONES = List.of(new BigDecimal("1.0"), BigDecimal.TEN, new BigDecimal("1.00"));

    static class Idle<I> extends RoundProcess<I, Integer> {
        @Override
        protected void init(I input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Rest());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Rest extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    static class Ordered<V extends Comparable<V>> extends Idle<V> {}

    static final class OfDecimals extends Ordered<BigDecimal> {}

    record Bid<T>(int price, Optional<T> item) {}

    static final class Bidding<V extends Comparable<V>> extends Idle<Bid<V>> {}

    /** Each beats the one before it. */
    record Hand(int sign) implements Comparable<Hand> {
        @Override
        public int compareTo(Hand other) {
            return Math.floorMod(sign - other.sign + 1, 3) - 1;
        }
    }

    @Test
    void values_that_compare_as_equal_and_are_not_are_refused() {
        Protocol<Ordered<BigDecimal>> protocol = Protocol.of(Ordered<BigDecimal>::new);

        assertThatThrownBy(() -> Lockstep.start(protocol, ONES))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the inputs hold values of V of which 1.0 and 1.00 are equal by compareTo, but not by"
                        + " equals; proofs assume a total order that is consistent with equals, so the claims do"
                        + " not cover such runs: normalise the values, or use a type whose compareTo is 0 exactly"
                        + " for equal ones");
        assertThatThrownBy(() -> protocol.requireGiven(ONES)).hasMessageContaining("1.0 and 1.00");
    }

    @Test
    void so_they_are_in_a_subclass_that_names_their_type_and_inside_records() {
        List<Bid<BigDecimal>> bids =
                ONES.stream().map(item -> new Bid<>(1, Optional.of(item))).toList();

        assertThatThrownBy(() -> Lockstep.start(Protocol.of(OfDecimals::new), ONES))
                .hasMessageContaining("1.0 and 1.00");
        assertThatThrownBy(() -> Lockstep.start(Protocol.of(Bidding<BigDecimal>::new), bids))
                .hasMessageContaining("1.0 and 1.00");
    }

    @Test
    void an_order_with_a_cycle_is_refused() {
        List<Hand> hands = List.of(new Hand(0), new Hand(1), new Hand(2));

        assertThatThrownBy(() -> Lockstep.start(Protocol.of(Ordered<Hand>::new), hands))
                .hasMessageContaining("have no place in one order by compareTo");
    }

    @Test
    void values_in_a_consistent_order_are_taken_and_so_are_any_where_no_order_is_declared() {
        List<BigDecimal> consistent = List.of(BigDecimal.TEN, new BigDecimal("1.0"), new BigDecimal("1.0"));

        assertThat(Lockstep.start(Protocol.of(OfDecimals::new), consistent).n()).isEqualTo(3);
        assertThat(Lockstep.start(Protocol.of(Idle<BigDecimal>::new), ONES).n()).isEqualTo(3);
    }
}
