package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class LinearBoundOnLiarsTest {
    static final class Listening extends RoundProcess<Integer, Integer> {
        int lies;

        @Override
        protected void init(Integer input) {}

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                lies = in.countOf(false);
            }
        }
    }

    private static int exitCode(Specification<Listening> claims) {
        return new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.none())
                .verify(Protocol.of(Listening::new, claims))
                .exitCode();
    }

    @Test
    void a_quotient_bounds_the_lies() {
        assertThat(exitCode(spec -> {
                    spec.assume(ValueFaults.onlyFirstLie(p -> (p.n() - 1) / 3));
                    spec.invariant("few lies", g -> g.forAll(p -> 3 * p.lies < g.n()));
                }))
                .isZero();
    }

    @Test
    void so_does_a_sum_with_a_quotient() {
        assertThat(exitCode(spec -> {
                    spec.assume(ValueFaults.onlyFirstLie(p -> p.n() - 2 * p.n() / 3 - 1));
                    spec.invariant("few lies", g -> g.forAll(p -> 3 * p.lies < g.n()));
                }))
                .isZero();
    }

    @Test
    void one_more_liar_is_refuted() {
        assertThat(exitCode(spec -> {
                    spec.assume(ValueFaults.onlyFirstLie(p -> p.n() / 3));
                    spec.invariant("few lies", g -> g.forAll(p -> 3 * p.lies < g.n()));
                }))
                .isEqualTo(1);
    }
}
