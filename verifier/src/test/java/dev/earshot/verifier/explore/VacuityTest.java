package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.Topology;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.AssumptionNeed;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Nothing succeeds for a claim that was not evaluated, or for runs that do not exist. */
class VacuityTest {
    static class Pair extends DecidingProcess<Integer, Integer> {
        boolean late;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new First(), new Second());
        }

        void second(Mailbox<Integer> in) {
            late = true;
        }

        class First extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }

        class Second extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                second(in);
            }
        }
    }

    static final class Throwing extends Pair {
        @Override
        void second(Mailbox<Integer> in) {
            if (!in.isComplete()) {
                throw new IllegalStateException("a message is missing");
            }
        }
    }

    static final class Counting extends Pair {
        int phases;

        @Override
        void second(Mailbox<Integer> in) {
            late = true;
            phases++;
        }
    }

    private static ExplorationOptions two() {
        return ExplorationOptions.of(2);
    }

    private static Protocol<Pair> pair(Specification<Pair> claims) {
        return Protocol.of(Pair::new, claims);
    }

    private static FairCycle withMajorities(Protocol<Pair> protocol, int n) {
        return Explorer.cycle(
                protocol, ExplorationOptions.of(n), "ends", Fairness.<Pair>named(List.of(), List.of("majority")));
    }

    @Test
    void a_claim_about_a_round_beyond_the_bound_is_not_looked_at() {
        for (Protocol<Pair> protocol : List.of(
                pair(spec -> spec.invariant("early", g -> g.none(p -> p.late)).after(Pair.Second.class)),
                pair(spec -> spec.step("early", (before, after) -> false).in(Pair.Second.class)),
                pair(spec -> spec.lemma("early", (before, after) -> false).in(Pair.Second.class)))) {
            assertThat(Explorer.explore(protocol, two().withRounds(1)))
                    .isInstanceOfSatisfying(
                            Exploration.NotRefuted.class,
                            it -> assertThat(it.limits())
                                    .containsExactly(
                                            "\"early\" was not checked: it applies only from round 2; raise --rounds"));
            assertThat(Explorer.induct(protocol, two().withRounds(1).withoutReductions()))
                    .isInstanceOf(Induction.Exhausted.class);
            assertThat(Explorer.explore(protocol, two().withRounds(2))).isInstanceOf(Exploration.Refuted.class);
        }
    }

    @Test
    void a_step_claim_holds_only_once_a_round_is_executed() {
        Protocol<Pair> protocol = pair(spec -> spec.step("any", (before, after) -> true));

        assertThat(Explorer.explore(protocol, two().withRounds(0))).isInstanceOf(Exploration.NotRefuted.class);
        assertThat(Explorer.explore(protocol, two().withRounds(1))).isInstanceOf(Exploration.Holds.class);
    }

    @Test
    void good_rounds_that_throw_beyond_the_bound_do_not_hold() {
        Protocol<Throwing> protocol = Protocol.of(
                Throwing::new,
                spec -> spec.termination("ends").then("one", g -> true).then("two", g -> true));

        assertThat(Explorer.explore(protocol, two().withRounds(1)).summary().claims())
                .extracting(ClaimResult::outcome)
                .startsWith(ClaimResult.Outcome.HOLDS, ClaimResult.Outcome.NOT_REFUTED);
    }

    @Test
    void induction_finds_a_false_termination() {
        Protocol<Pair> protocol =
                pair(spec -> spec.termination("ends").then("one", g -> true).then("two", g -> false));

        assertThat(Explorer.induct(protocol, two()))
                .isInstanceOfSatisfying(
                        Induction.Broken.class, it -> assertThat(it.claim()).isEqualTo("ends: two"));
    }

    @Test
    void bounded_induction_evaluates_properties_after_its_last_round() {
        Protocol<Pair> protocol = pair(spec -> spec.property("early", g -> g.round() != 2));

        assertThat(Explorer.induct(protocol, two().withRounds(2).withoutReductions()))
                .isInstanceOf(Induction.Broken.class);
    }

    @Test
    void what_no_run_comes_to_is_open_in_every_mode() {
        List<Specification<Pair>> vacuous = List.of(
                spec -> spec.reachable("never", g -> false),
                spec -> spec.given("no inputs", g -> false),
                spec -> spec.assume("no second round", g -> false).in(Pair.Second.class),
                spec -> spec.assume("no first round", g -> g.forAll(p -> p.late)),
                spec -> spec.termination("ends")
                        .from("nowhere", g -> false)
                        .then("one", g -> false)
                        .then("two", g -> false),
                spec -> spec.termination("ends")
                        .when("never", g -> false)
                        .then("one", g -> false)
                        .then("two", g -> false));
        for (Specification<Pair> claims : vacuous) {
            Protocol<Pair> protocol = pair(spec -> {
                spec.assume(PerRound.majority());
                spec.invariant("any", g -> true);
                claims.specify(spec);
            });

            assertThat(Explorer.explore(protocol, two()))
                    .isNotInstanceOfAny(Exploration.Holds.class, Exploration.Refuted.class);
            assertThat(Explorer.induct(protocol, two())).isInstanceOf(Induction.Exhausted.class);
            assertThat(Explorer.need(protocol, two()).get(0).answer()).isEqualTo(AssumptionNeed.Answer.UNDECIDED);
        }
    }

    @Test
    void induction_obeys_the_budget_of_states() {
        ExplorationOptions few = two().withBudget(new ExplorationOptions.Budget(5, Long.MAX_VALUE, Optional.empty()));

        assertThat(Explorer.induct(pair(spec -> spec.invariant("any", g -> true)), few))
                .isInstanceOfSatisfying(
                        Induction.Exhausted.class, it -> assertThat(it.why()).isEqualTo("more than 5 states"));
    }

    @Test
    void nothing_ends_where_no_run_is_fair_whatever_the_goal() {
        for (boolean goal : List.of(false, true)) {
            Protocol<Pair> ring = pair(spec -> {
                spec.assume(Topology.withinOneWayRing());
                spec.termination("ends").then("one", g -> true).then("two", g -> goal);
            });

            assertThat(withMajorities(ring, 4))
                    .isInstanceOfSatisfying(
                            FairCycle.Undecided.class,
                            it -> assertThat(it.why())
                                    .isEqualTo(
                                            "there is no such run: with n=4 the conditions and the assumptions cannot hold together for ever; try other conditions or another n"));
            assertThat(withMajorities(ring, 1)).isInstanceOf(goal ? FairCycle.None.class : FairCycle.Found.class);
        }
    }

    @Test
    void a_fair_run_must_go_on_after_the_goal() {
        for (boolean goesOn : List.of(false, true)) {
            Protocol<Pair> protocol = pair(spec -> {
                spec.assume("early", g -> goesOn || g.none(p -> p.late));
                spec.termination("ends").then("one", g -> true).then("two", g -> g.forAll(p -> p.late));
            });

            assertThat(withMajorities(protocol, 2))
                    .isInstanceOf(goesOn ? FairCycle.None.class : FairCycle.Undecided.class);
        }
    }

    @Test
    void runs_end_although_no_state_comes_back_after_the_goal() {
        Protocol<Pair> protocol = Protocol.of(
                Counting::new,
                spec -> spec.termination("ends").then("one", g -> true).then("two", g -> g.forAll(p -> p.late)));

        assertThat(withMajorities(protocol, 2)).isInstanceOf(FairCycle.None.class);
    }
}
