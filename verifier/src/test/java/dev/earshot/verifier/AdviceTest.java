package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is advised is true of the claims, and whoever follows it gets a proof. */
class AdviceTest {
    /** Counts in one round, and shows in the next how many were counted. */
    static class Counting extends RoundProcess<Integer, Integer> {
        int counted;
        int shown;

        @Override
        protected void init(Integer input) {
            shown = 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count(), new Show());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                counted = in.size();
            }
        }

        final class Show extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                shown = counted;
            }
        }
    }

    /** Shows a count only in the next phase, so that an invariant has to carry it there. */
    static final class ShowingLate extends Counting {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Show(), new Count());
        }
    }

    @Test
    void an_invariant_that_inference_finds_is_printed_to_paste_and_gives_the_proof() {
        Specification<ShowingLate> claims =
                spec -> spec.invariant("few are shown", g -> g.forAll(p -> p.shown <= g.n()));

        Report open = ToyBudget.verifier().verify(Protocol.of(ShowingLate::new, claims));
        Report shut = ToyBudget.verifier().verify(Protocol.of(ShowingLate::new, spec -> {
            claims.specify(spec);
            spec.invariant("few are counted", g -> g.forAll(p -> p.counted <= g.n()));
        }));

        assertThat(open.claims().get(0).verdict()).isInstanceOfSatisfying(Verdict.NotInductive.class, step -> {
            assertThat(step.hint()).isEqualTo("paste this into specify; with it this obligation is proved");
            assertThat(open.claims().get(0).diagnosis().orElseThrow().paste())
                    .singleElement()
                    .asString()
                    .contains("p.counted <= g.n()");
        });
        assertThat(shut.exitCode()).isZero();
        assertThat(shut.claims()).allMatch(claim -> claim.diagnosis().isEmpty());
    }
}
