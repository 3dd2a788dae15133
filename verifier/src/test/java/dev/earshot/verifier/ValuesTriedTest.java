package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report.ClaimReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** False claims about integers: what breaks them is found where the code's constants and signs say. */
class ValuesTriedTest {
    /** Computes with its input in several ways, once. */
    static final class Computing extends RoundProcess<Integer, Integer> {
        int x;
        int third;
        int rest;
        int opposite;

        @Override
        protected void init(Integer input) {
            x = input;
            third = input / 3;
            rest = input % 3;
            opposite = input < 0 ? -input : 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Nothing());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Nothing extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    /** Holds its input and does nothing with it. */
    static final class Holding extends RoundProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Nothing());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Nothing extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    private static Verdict computing(StateClaim<Computing> claim) {
        return verdict(Protocol.of(Computing::new, (Spec<Computing> spec) -> spec.invariant("it", claim)));
    }

    private static Verdict holding(StateClaim<Holding> claim) {
        return verdict(Protocol.of(Holding::new, (Spec<Holding> spec) -> spec.invariant("it", claim)));
    }

    private static Verdict verdict(Protocol<?> protocol) {
        Report report = ToyBudget.verifier().verify(protocol);
        return report.claims().stream()
                .filter(each -> each.name().equals("it"))
                .map(ClaimReport::verdict)
                .findFirst()
                .orElseThrow();
    }

    @Tag("medium")
    @Test
    void negative_numbers_and_those_near_constants_are_tried() {
        assertThat(computing(g -> g.forAll(p -> p.rest != -2))).isInstanceOf(Verdict.Refuted.class);
        assertThat(computing(g -> g.forAll(p -> p.opposite < 4))).isInstanceOf(Verdict.Refuted.class);
        assertThat(holding(g -> g.forAll(p -> p.x >= -7))).isInstanceOf(Verdict.Refuted.class);
        assertThat(holding(g -> g.forAll(p -> p.x != 5000))).isInstanceOf(Verdict.Refuted.class);
        assertThat(holding(g -> g.forAll(p -> p.x > -5000))).isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void what_is_unknown_says_over_which_integers_it_was_seen_to_hold() {
        Verdict verdict = holding(g -> g.forAll(p -> g.forAll(q -> 2L * p.x + 3L * q.x != 3000)));

        assertThat(verdict.strength()).isEqualTo("UNKNOWN, holds for n=2..7 with integers -1..4 and near 3000");
    }
}
