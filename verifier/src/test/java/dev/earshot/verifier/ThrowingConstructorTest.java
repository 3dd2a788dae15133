package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A constructor that refuses parameters which the constraints allow. */
class ThrowingConstructorTest {
    static final class Picky extends RoundProcess<Integer, Integer> {
        @Parameter("any number")
        final int limit;

        int x;

        Picky(int limit) {
            if (limit == 7) {
                throw new IllegalArgumentException("not " + limit);
            }
            this.limit = limit;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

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

        static final class Claims implements Specification<Picky> {
            @Override
            public void specify(Spec<Picky> spec) {
                spec.constrain("natural", p -> p.limit >= 0);
                spec.invariant("not seven", g -> g.forAll(p -> p.limit != 7));
            }
        }
    }

    @Tag("medium")
    @Test
    void the_parameters_for_which_it_throws_are_told() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Picky.class, Map.of("limit", 1)));

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(report.claims()).noneMatch(it -> it.verdict() instanceof Verdict.Proved);
        assertThat(report.claims().get(0).verdict().toString())
                .contains("it is false for the parameters {limit=7}, with which no process can be made")
                .contains("IllegalArgumentException: not 7; a constraint can exclude them");
    }
}
