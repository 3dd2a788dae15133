package dev.earshot.verifier.variation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.variation.Sweep.Finding;
import dev.earshot.verifier.variation.Weakening.Weakened;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WeakeningTest {
    /** Notes a value if all that it hears of have it; what is noted in one round agrees if there is no split. */
    static final class Noting extends DecidingProcess<Boolean, Boolean> {
        boolean x;
        boolean yes;
        boolean no;

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new First(), new Second());
        }

        class First extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                yes = in.forAll(m -> m);
                no = in.forAll(m -> !m);
            }
        }

        final class Second extends First {}
    }

    private static List<Weakened> weakened(Specification<Noting> assumptions) {
        Protocol<Noting> protocol = Protocol.of(Noting::new, spec -> {
            assumptions.specify(spec);
            spec.invariant("agree", g -> g.none(p -> p.yes) || g.none(p -> p.no));
        });
        Verifier verifier = ToyBudget.verifier(10);
        return new Weakening<>(protocol, Set.of("agree"), verifier).all();
    }

    @Tag("medium")
    @Test
    void a_majority_is_more_than_is_needed_where_no_split_is_enough() {
        Weakened found = weakened(spec -> {
                    spec.assume(PerRound.moreThan(2, 3));
                    spec.enforce("all are heard", (p, heard) -> heard == p.n());
                })
                .get(0);

        assertThat(found.without().detail()).isEqualTo("\"agree\" is false, n=1 rounds=1");
        assertThat(found.weaker().keySet()).containsExactly("majority", "no-split", "non-empty");
        assertThat(found.weaker().get("non-empty").detail()).isEqualTo("\"agree\" is false, n=2 rounds=1");
        assertThat(found.weakest()).containsExactly("no-split");
    }

    @Test
    void a_weaker_predicate_is_assumed_in_the_same_rounds_only() {
        Weakened found = weakened(spec -> spec.assume(PerRound.majority()).in(Noting.First.class))
                .get(0);

        assertThat(found.weaker().get("no-split").detail()).isEqualTo("\"agree\" is false, n=1 rounds=2");
        assertThat(found.weakest()).isEmpty();
    }

    @Tag("medium")
    @Test
    void what_another_assumption_implies_can_be_dropped() {
        List<Weakened> found = weakened(spec -> {
            spec.assume(PerRound.nonEmpty());
            spec.assume("all hear of one", g -> g.exists(q -> g.forAll(p -> g.heard(p, q))));
        });

        assertThat(found).extracting(each -> each.without().finding()).containsExactly(Finding.PROVED, Finding.REFUTED);
    }

    @Tag("medium")
    @Test
    void without_a_bound_on_altered_messages_all_may_be_altered() {
        List<Weakened> found = weakened(spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> 0));
            spec.assume(PerRound.noSplit());
        });

        assertThat(found.get(0).without().run().orElseThrow().table()).contains("altered");
    }

    @Tag("medium")
    @Test
    void a_run_that_breaks_only_what_the_proof_rests_on_decides_nothing() {
        Weakened found = weakened(spec -> {
                    spec.assume(PerRound.uniform());
                    spec.assume("all hear of one", g -> g.exists(q -> g.forAll(p -> g.heard(p, q))));
                    spec.invariant("alike", g -> g.forAll(p -> p.yes) || g.none(p -> p.yes));
                })
                .get(0);

        assertThat(found.without().finding()).isEqualTo(Finding.UNKNOWN);
        assertThat(found.without().detail())
                .isEqualTo(
                        "the proof rests on \"alike\", which a run among 2 breaks; no run was found against the claims that count");
    }

    @Tag("medium")
    @Test
    void an_assumption_that_is_refused_is_not_called_needless() {
        Weakened found = weakened(spec -> {
                    spec.assume("nothing is altered", g -> g.forAll(p -> g.safelyHeardCount(p) == g.heardCount(p)));
                    spec.assume(PerRound.noSplit());
                })
                .get(0);

        assertThat(found.without().finding()).isEqualTo(Finding.UNKNOWN);
    }

    @Tag("medium")
    @Test
    void assumptions_that_contradict_each_other_are_told_and_not_weakened() {
        List<Weakened> found = weakened(spec -> {
            spec.assume(PerRound.noSplit());
            spec.assume("one is deaf", g -> g.exists(p -> g.heardCount(p) == 0)).in(Noting.Second.class);
        });

        assertThat(found)
                .extracting(each -> each.without().detail())
                .containsOnly("the assumptions contradict each other: \"possible in Second: no-split, one is deaf in"
                        + " Second\" is false for every n allowed; fix that first");
    }

    @Tag("medium")
    @Test
    void invariants_that_contradict_each_other_are_not_blamed_on_the_assumptions() {
        List<Weakened> found = weakened(spec -> {
            spec.assume(PerRound.noSplit());
            spec.invariant("all and none", g -> g.forAll(p -> p.x) && g.none(p -> p.x));
        });

        assertThat(found.get(0).without().detail()).doesNotContain("what is assumed", "the assumptions contradict");
    }
}
