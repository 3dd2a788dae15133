package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report.ClaimReport;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs against terminations. */
class RefutedTerminationTest {
    private static final StateClaim<Least> EQUAL = g -> g.forAll(p -> g.forAll(q -> p.x == q.x));

    /** Takes the least value when it hears of all. No run makes it stuck. */
    static final class Least extends DecidingProcess<Integer, Integer> {
        int x;
        boolean isStuck;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Take());
        }

        final class Take extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!isStuck && in.isComplete()) {
                    x = in.min();
                }
            }
        }
    }

    private static List<Verdict> verdicts(Specification<Least> claims, String... names) {
        Report report = ToyBudget.verifier(20).verify(Protocol.of(Least::new, claims));
        return report.claims().stream()
                .filter(claim -> List.of(names).contains(claim.name()))
                .map(ClaimReport::verdict)
                .toList();
    }

    private static void assertRefutedInOneRound(String second) {
        List<Verdict> verdicts = verdicts(
                spec -> spec.termination("all agree")
                        .when(PerRound.majority())
                        .then("equal", EQUAL)
                        .when(PerRound.majority())
                        .then(second, EQUAL),
                "all agree");

        assertThat(verdicts).singleElement().isInstanceOfSatisfying(Verdict.Refuted.class, refuted -> {
            assertThat(refuted.trace().violation().orElseThrow().claim()).isEqualTo("all agree: equal");
            assertThat(refuted.trace().schedule().rounds()).hasSize(1);
        });
    }

    @Test
    void the_run_ends_at_the_first_link_that_fails() {
        assertRefutedInOneRound("still equal");
    }

    @Test
    void two_links_may_have_one_name() {
        assertRefutedInOneRound("equal");
    }

    @Test
    void the_later_of_two_links_of_one_name_may_be_the_false_one() {
        List<Verdict> verdicts = verdicts(
                spec -> spec.termination("all agree").then("done", g -> true).then("done", EQUAL), "all agree");

        assertThat(verdicts)
                .singleElement()
                .isInstanceOfSatisfying(
                        Verdict.Refuted.class,
                        refuted -> assertThat(refuted.trace()
                                        .violation()
                                        .orElseThrow()
                                        .claim())
                                .isEqualTo("all agree: done (round 2)"));
    }

    @Test
    void a_true_termination_that_lacks_an_invariant_is_not_refuted() {
        assertThat(verdicts(
                        spec -> spec.termination("all agree")
                                .when(PerRound.complete())
                                .then("equal", EQUAL),
                        "all agree"))
                .hasExactlyElementsOfTypes(Verdict.NotInductive.class);
    }

    @Tag("medium")
    @Test
    void a_claim_whose_name_begins_with_that_of_a_termination_is_another_claim() {
        assertThat(verdicts(
                        spec -> {
                            spec.invariant("nobody is stuck", g -> g.none(p -> p.isStuck));
                            spec.property("all agree: at once", EQUAL);
                            spec.termination("all agree")
                                    .when(PerRound.complete())
                                    .then("equal", EQUAL);
                        },
                        "all agree: at once",
                        "all agree"))
                .hasExactlyElementsOfTypes(Verdict.Refuted.class, Verdict.Proved.class);
    }
}
