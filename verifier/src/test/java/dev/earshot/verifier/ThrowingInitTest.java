package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Inputs with which {@code init} throws, or goes on with a number that has wrapped around. */
class ThrowingInitTest {
    abstract static class Toy extends RoundProcess<Integer, Integer> {
        int x;
        boolean above;

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    static final class Picky extends Toy {
        @Override
        protected void init(Integer input) {
            if (input > 5) {
                throw new IllegalArgumentException("not " + input);
            }
            x = input;
        }
    }

    /** Throws whatever the input is. */
    static final class Forgetful extends Toy {
        Integer last;

        @Override
        protected void init(Integer input) {
            x = last + input;
        }
    }

    static final class Wrapping extends Toy {
        @Override
        protected void init(Integer input) {
            x = input;
            above = x + 1 > Integer.MAX_VALUE;
        }
    }

    @Test
    void the_inputs_for_which_it_throws_are_told() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(Picky::new, spec -> spec.invariant("at most 5", g -> g.forAll(p -> p.x <= 5))));

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(report.claims()).noneMatch(it -> it.verdict() instanceof Verdict.Proved);
        assertThat(report.claims().get(0).verdict().toString()).contains("it is false for the inputs [6]");
    }

    @Test
    void a_claim_about_states_that_it_never_makes_is_left_open() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(Forgetful::new, spec -> spec.invariant("1", g -> g.forAll(p -> p.x == 1))));

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(report.claims()).allMatch(it -> it.verdict() instanceof Verdict.Unknown);
    }

    @Test
    void what_only_a_number_beyond_its_type_breaks_is_left_open() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(Wrapping::new, spec -> spec.invariant("not above", g -> g.none(p -> p.above))));

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(report.claims()).allMatch(it -> it.verdict() instanceof Verdict.Unknown);
    }
}
