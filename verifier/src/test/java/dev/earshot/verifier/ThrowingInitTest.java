package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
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

    static final class Allergic extends Toy {
        @Override
        protected void init(Integer input) {
            if (input == 12_345) {
                throw new IllegalArgumentException();
            }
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

    private static List<Trace> refutations(Report report) {
        return report.claims().stream()
                .flatMap(it -> it.verdict() instanceof Verdict.Refuted run ? Stream.of(run.trace()) : Stream.empty())
                .toList();
    }

    @Test
    void an_input_for_which_it_throws_refutes_definedness() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(Picky::new, spec -> spec.invariant("at most 5", g -> g.forAll(p -> p.x <= 5))));

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.claims()).noneMatch(it -> it.verdict() instanceof Verdict.Proved);
        assertThat(refutations(report)).singleElement().satisfies(run -> {
            Object input = run.schedule().inputs().get(0);
            assertThat(run.schedule().rounds()).isEmpty();
            assertThat(run.violation().orElseThrow().falsePart())
                    .startsWith("Picky.init of p0 with input " + input + " threw")
                    .endsWith("not " + input);
        });
    }

    @Tag("medium")
    @Test
    void the_solver_finds_the_one_input_that_no_sample_has() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(Allergic::new, spec -> spec.invariant("0", g -> g.forAll(p -> p.x == 0))));

        assertThat(refutations(report))
                .singleElement()
                .satisfies(run -> assertThat(run.schedule().inputs()).containsExactly(12_345));
    }

    @Tag("medium")
    @Test
    void a_claim_about_states_that_it_never_makes_is_not_refuted() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(Forgetful::new, spec -> spec.invariant("1", g -> g.forAll(p -> p.x == 1))));

        assertThat(report.claims()).noneMatch(it -> it.verdict() instanceof Verdict.Proved);
        assertThat(refutations(report))
                .extracting(run -> run.violation().orElseThrow().claim())
                .containsExactly(Violation.DEFINEDNESS);
    }

    @Tag("medium")
    @Test
    void what_only_a_number_beyond_its_type_breaks_is_left_open() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(Wrapping::new, spec -> spec.invariant("not above", g -> g.none(p -> p.above))));

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(report.claims()).allMatch(it -> it.verdict() instanceof Verdict.Unknown);
    }
}
