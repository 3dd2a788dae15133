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
    static class Noting extends DecidingProcess<Boolean, Boolean> {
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
        return result(assumptions).assumptions();
    }

    private static Weakening.Result result(Specification<Noting> assumptions) {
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
        Weakening.Result found = result(spec -> {
            spec.assume(PerRound.moreThan(2, 3));
            spec.enforce("all are heard", (p, heard) -> heard == p.n());
        });

        assertThat(found.assumptions().get(0).without().detail()).isEqualTo("\"agree\" is false, n=1 rounds=1");
        assertThat(found.assumptions().get(0).weakest()).containsExactly("no-split");
        assertThat(found.rounds())
                .extracting(Weakening.RoundNeed::predicates)
                .containsExactly(List.of("no-split"), List.of("no-split"));
        assertThat(found.rounds().get(0).weaker().get("with non-empty").detail())
                .isEqualTo("\"agree\" is false, n=2 rounds=1");
    }

    /** The same, whose second round only forgets. */
    static final class Forgetting extends Noting {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new First(), new Forget());
        }

        final class Forget extends First {
            @Override
            public void update(Mailbox<Boolean> in) {
                yes = false;
            }
        }
    }

    @Tag("medium")
    @Test
    void without_an_assumption_each_round_gets_the_one_that_it_needs() {
        Protocol<Forgetting> protocol = Protocol.of(
                Forgetting::new, spec -> spec.invariant("agree", g -> g.none(p -> p.yes) || g.none(p -> p.no)));

        Weakening.Result found = new Weakening<>(protocol, Set.of("agree"), ToyBudget.verifier(10)).all();

        assertThat(found.byRound().finding()).isEqualTo(Finding.PROVED);
        assertThat(found.rounds())
                .extracting(Weakening.RoundNeed::predicates)
                .containsExactly(List.of("no-split"), List.of());
    }

    @Tag("medium")
    @Test
    void a_round_that_the_assumption_leaves_out_gets_one_too() {
        Weakening.Result found = result(spec -> spec.assume(PerRound.majority()).in(Noting.First.class));

        assertThat(found.assumptions().get(0).without().finding()).isEqualTo(Finding.REFUTED);
        assertThat(found.rounds())
                .extracting(Weakening.RoundNeed::predicates)
                .containsExactly(List.of("no-split"), List.of("no-split"));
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
                    // no run reaches the exception, but only "alike" says so
                    spec.assume(
                            "all hear of one",
                            g -> g.exists(q -> g.forAll(p -> g.heard(p, q)))
                                    || (g.exists(p -> p.yes) && g.exists(p -> !p.yes) && g.none(p -> p.x)));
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
    void a_false_invariant_that_the_proof_does_not_need_is_no_obstacle() {
        Weakened found = weakened(spec -> {
                    spec.assume(PerRound.uniform());
                    spec.assume("all hear of one", g -> g.exists(q -> g.forAll(p -> g.heard(p, q))));
                    spec.invariant("alike", g -> g.forAll(p -> p.yes) || g.none(p -> p.yes));
                })
                .get(0);

        assertThat(found.without().finding()).isEqualTo(Finding.PROVED);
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
                .containsOnly(
                        "the assumptions contradict each other: the possibility of \"no-split\" and"
                                + " \"one is deaf in Second\" in round Second is disproved for every n allowed; fix that first");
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
