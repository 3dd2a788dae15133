package dev.earshot.verifier.pipeline.composition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A mistake in the claims of a sequence is reported at its cause. */
@Tag("heavy")
class FirstDraftsTest {
    static final class Keep extends DecidingProcess<Integer, Integer> {
        Integer x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Decide());
        }

        final class Decide extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(x);
            }
        }
    }

    static final class Twice extends Sequence<Integer, Integer, Keep, Keep> {
        Twice() {
            super(new Keep(), 1, new Keep());
        }
    }

    private static Verdict verdict(Report report, String claim) {
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private static Report verified(Specification<Twice> claims) {
        Protocol<Twice> twice = Protocol.of(Twice::new);
        return new Verifier().inferring(false).verify(twice.withClaims(spec -> {
            spec.include(twice.spec(), any -> true);
            claims.specify(spec);
        }));
    }

    @Test
    void an_invariant_that_throws_before_the_handover_makes_nothing_else_vacuous() {
        Report report = verified(spec -> spec.invariant(
                "early",
                (init, g) -> g.forAll(p -> init.exists(q -> q.second().x.equals(p.second().x)))));

        assertThat(report.claims())
                .noneMatch(it -> it.verdict() instanceof Verdict.Vacuous || it.verdict() instanceof Verdict.Proved);
        assertThat(verdict(report, "early")).asString().contains("threw NullPointerException at the start of round 1");
    }

    @Test
    void good_rounds_cannot_start_in_the_opening() {
        Report report = verified(spec -> spec.termination("fast")
                .from("the start", g -> g.round() == 0)
                .when("all heard", g -> g.forAll(p -> g.heardCount(p) == g.n()))
                .then("done", Consensus.allDecided()));

        assertThat(verdict(report, "fast"))
                .isInstanceOf(Verdict.Vacuous.class)
                .asString()
                .contains("good rounds start after the opening");
    }
}
