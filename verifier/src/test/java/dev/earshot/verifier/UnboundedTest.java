package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code BigInteger} has no end, so nothing of it can overflow. */
class UnboundedTest {
    static final class Counting extends RoundProcess<BigInteger, BigInteger> {
        private static final BigInteger THREE = BigInteger.valueOf(3);

        BigInteger x;
        BigInteger largest;
        BigInteger doubled = BigInteger.ONE;
        boolean isOff;

        @Override
        protected void init(BigInteger input) {
            x = input;
            largest = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<BigInteger> output() {
            return Optional.empty();
        }

        final class Only extends Round<BigInteger> {
            @Override
            public void send(Outbox<BigInteger> out) {
                out.broadcast(x.negate());
            }

            @Override
            public void update(Mailbox<BigInteger> in) {
                if (!in.isEmpty()) {
                    largest = largest.max(in.min().negate());
                }
                doubled = doubled.add(doubled);
                isOff = x.multiply(THREE).subtract(x).compareTo(x.add(x)) != 0
                        || x.min(largest).equals(x.add(BigInteger.ONE))
                        || x.signum() == 0 && !x.equals(BigInteger.ZERO);
            }
        }

        static final class Claims implements Specification<Counting> {
            @Override
            public void specify(Spec<Counting> spec) {
                spec.invariant("doubled is positive", g -> g.forAll(p -> p.doubled.signum() > 0));
                spec.invariant("never off", g -> g.none(p -> p.isOff));
                spec.invariant("largest", g -> g.forAll(p -> p.largest.compareTo(p.x) >= 0));
                spec.property("never 10", g -> g.none(p -> p.largest.equals(BigInteger.TEN)));
            }
        }
    }

    @Tag("medium")
    @Test
    void what_would_overflow_a_long_is_proved_and_what_is_false_refuted() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Counting::new));

        assertThat(report.claims().subList(0, 3))
                .extracting(Report.ClaimReport::verdict)
                .allMatch(Verdict.Proved.class::isInstance);
        assertThat(report.claims().get(3).verdict()).isInstanceOf(Verdict.Refuted.class);
        assertThat(report.claims()).hasSize(4);
    }
}
