package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyAte;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyMisled;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.SenderUse;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.Searches;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs in which messages arrive altered. */
class AlteredTest {
    private static Protocol<ToyAte<Integer>> ate(int t, int e, int alpha) {
        return Protocol.of(() -> new ToyAte<Integer>(t, e, alpha));
    }

    private static Protocol<ToyOneThirdRule<Integer>> oneThirdRule(int alpha) {
        return Protocol.of(() -> new ToyOneThirdRule<Integer>(), spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> alpha));
            spec.property("agreement", Consensus.agreement());
        });
    }

    private static Trace refuted(Protocol<?> protocol, String claim, int n) {
        Exploration found = Explorer.explore(protocol, ExplorationOptions.of(n).withClaims(claim));
        assertThat(found).isInstanceOf(Exploration.Refuted.class);
        List<Counterexample> shown = ((Exploration.Refuted) found).counterexamples();
        assertThat(shown).hasSize(1);
        Trace trace = shown.get(0).trace();
        assertThat(trace.violation())
                .hasValueSatisfying(it -> assertThat(it.claim()).isEqualTo(claim));
        return trace;
    }

    private static void assertAltered(Trace trace, int most) {
        assertThat(trace.schedule().rounds()).anyMatch(round -> !round.altered().isEmpty());
        for (HeardOfSets round : trace.schedule().rounds()) {
            for (int p = 0; p < round.n(); p++) {
                int altered = round.of(Pid.of(p)).size()
                        - round.safelyHeard(Pid.of(p)).size();
                assertThat(altered).isLessThanOrEqualTo(most);
            }
        }
    }

    @Test
    void the_algorithm_for_altered_messages_keeps_its_claims_among_five_if_one_message_to_each_is_altered() {
        assertThat(Explorer.explore(ate(5, 5, 1), ExplorationOptions.of(5))).isInstanceOf(Exploration.Holds.class);
    }

    @Test
    void a_threshold_that_is_too_low_for_altered_messages_is_refuted_by_an_executed_run() {
        assertAltered(refuted(ate(4, 4, 1), "agreement", 5), 1);
        assertThat(Explorer.explore(ate(4, 4, 0), ExplorationOptions.of(5))).isInstanceOf(Exploration.Holds.class);
    }

    @Test
    void one_altered_message_to_each_makes_the_one_third_rule_disagree_in_one_round() {
        Trace trace = refuted(oneThirdRule(1), "agreement", 4);

        assertAltered(trace, 1);
        assertThat(trace.table()).isEqualTo("""
                          round |  p0              |  p1              |  p2                                                           |  p3
                          init  |  x=0             |  x=0             |  x=1                                                          |  x=1
                            1   |  heard {0,1,2,3} |  heard {0,1,2,3} |  heard {0,1,2,3} altered {p2: 0}  x=0 decided=true decision=0 |  heard {0,1,2,3} altered {p0: 1}  decided=true decision=1
                        """);
        assertThat(Explorer.explore(oneThirdRule(0), ExplorationOptions.of(4))).isInstanceOf(Exploration.Holds.class);
    }

    @Test
    void altered_messages_can_keep_an_algorithm_from_deciding_for_ever() {
        FairCycle cycle = Explorer.cycle(
                ate(2, 2, 1),
                ExplorationOptions.of(2),
                "all decide after two good rounds",
                new Fairness<>(List.of(ValueFaults.safelyHeardMoreThan(p -> 0)), List.of()));

        assertThat(cycle).isInstanceOf(FairCycle.Found.class);
        assertAltered(((FairCycle.Found) cycle).trace(), 1);
    }

    @Test
    void where_messages_have_no_end_a_few_lies_can_refute_and_nothing_holds() {
        assertThat(Explorer.explore(voting(1), ExplorationOptions.of(2))).isInstanceOf(Exploration.Refuted.class);

        Exploration found = Explorer.explore(voting(0), ExplorationOptions.of(2).withRounds(4));

        assertThat(found)
                .isEqualTo(new Exploration.NotRefuted(
                        found.summary(),
                        List.of("no counterexample, but messages hold numbers or other objects, and only a few altered"
                                + " values were tried")));
        assertThatThrownBy(() -> Explorer.induct(voting(0), ExplorationOptions.of(2)))
                .hasMessage("messages of ToyLastVoting hold numbers or other objects, so not every altered message"
                        + " can be tried; explore its runs, or sample them");
    }

    private static Protocol<ToyLastVoting<Integer>> voting(int altered) {
        return Protocol.of(() -> new ToyLastVoting<Integer>(), spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> altered));
            spec.property("agreement", Consensus.agreement());
        });
    }

    @Test
    void a_number_of_the_type_of_inputs_has_more_lies_than_the_inputs() {
        Protocol<ToyMisled> counting = ToyMisled.protocol();
        Lockstep<ToyMisled> run = Lockstep.start(counting, List.of(0, 1));
        run.step(HeardOfSets.complete(2).altering(List.of(new HeardOfSets.Altered(Pid.of(0), Pid.of(0), 2))));
        assertThat(run.now().processes()).extracting(ToyMisled::isMisled).containsExactly(true, false);

        Exploration found = Explorer.explore(counting, ExplorationOptions.of(2));

        assertThat(found).isInstanceOf(Exploration.NotRefuted.class);
        assertThat(Explorer.triesEveryLie(counting, ExplorationOptions.of(2))).isFalse();
        assertThat(Explorer.explore(counting, ExplorationOptions.of(2).withValues(3)))
                .isInstanceOf(Exploration.Refuted.class);
    }

    @Test
    void invariants_are_not_tried_from_every_state_and_no_picture_is_drawn() {
        Induction found = Explorer.induct(ate(2, 2, 1), ExplorationOptions.of(2));

        assertThat(found).isInstanceOf(Induction.Exhausted.class);
        assertThat(((Induction.Exhausted) found).why())
                .isEqualTo("invariants cannot be checked from every state if messages may be altered;"
                        + " explore the algorithm from its inputs");
        assertThat(Explorer.graph(ate(2, 2, 1), ExplorationOptions.of(2), 100)).isEmpty();
    }

    @Test
    void a_good_phase_with_unaltered_messages_is_refused_where_none_is_ever_altered() {
        Protocol<ToyOneThirdRule<Integer>> benign = Protocol.of(
                () -> new ToyOneThirdRule<Integer>(),
                spec -> spec.termination("all decide")
                        .when(ValueFaults.atMostAltered(p -> 1))
                        .then("all have decided", Consensus.allDecided()));

        assertThatThrownBy(() -> Explorer.explore(benign, ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("condition \"at-most-altered(alpha)\" at ")
                .hasMessageEndingWith(
                        " needs an assumption on how messages may be altered; assume a predicate of ValueFaults");
    }

    @Test
    void a_condition_of_ones_own_that_asks_what_was_altered_is_refused() {
        Protocol<ToyOneThirdRule<Integer>> asking = Protocol.of(() -> new ToyOneThirdRule<Integer>(), spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> 1));
            spec.assume("each safely hears itself", g -> g.forAll(p -> g.safelyHeard(p, p)));
        });

        assertThatThrownBy(() -> Explorer.explore(asking, ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("explore supports safelyHeard() and safelyHeardCount() only through the predicates of"
                        + " ValueFaults, with the same bounds at all processes; use those, or sample the algorithm");
    }

    /** Nothing in it names a process. */
    static final class Doubting extends DecidingProcess<Boolean, Boolean> {
        boolean speaks;
        boolean wasLiedTo;

        @Override
        protected void init(Boolean input) {
            speaks = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        final class Tell extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (speaks) {
                    out.broadcast(true);
                }
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                wasLiedTo |= in.exists(told -> !told);
            }
        }
    }

    @Test
    void processes_are_not_alike_if_only_the_first_lie() {
        Protocol<Doubting> protocol = Protocol.of(Doubting::new, spec -> {
            spec.assume(ValueFaults.onlyFirstLie(p -> 1));
            spec.property("the silent hear no lie", g -> g.forAll(p -> p.speaks || !p.wasLiedTo));
        });

        assertAltered(refuted(protocol, "the silent hear no lie", 3), 1);
    }

    @Test
    void a_run_that_a_wrong_reduction_finds_outside_the_assumptions_is_no_counterexample() {
        Protocol<SelfDeceiving> protocol = Protocol.of(SelfDeceiving::new, spec -> {
            spec.assume(ValueFaults.onlyFirstLie(p -> 1));
            spec.property("one at most", g -> g.count(p -> p.hasLied) <= 1);
        });
        CodeFacts namingNobody =
                new CodeFacts(false, true, false, true, false, SenderUse.NAMES, false, Optional.empty());
        Searches<SelfDeceiving> mutant =
                new Searches<>(Setup.of(protocol, ExplorationOptions.of(3)), namingNobody, true);
        Searches.Done<SelfDeceiving> done = mutant.run();

        assertThat(done.findings().depth(0)).isEqualTo(2);
        assertThatThrownBy(() -> new Refutations<>(mutant, done).ofClaim(0, 2))
                .hasMessageContaining("does not show it under the assumptions");
        assertThat(Explorer.explore(protocol, ExplorationOptions.of(3))).isInstanceOf(Exploration.Holds.class);
    }

    static final class SelfDeceiving extends DecidingProcess<Boolean, Boolean> {
        boolean hasLied;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        final class Tell extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                hasLied |= in.has(id()) && !in.from(id());
            }
        }
    }

    static final class Fooled extends DecidingProcess<Boolean, Boolean> {
        boolean heardThree;
        boolean isFooled;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        final class Tell extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                isFooled = heardThree;
                heardThree = round() == 0 && in.exists(told -> told == 3);
            }
        }
    }

    @Tag("medium")
    @Test
    void the_verifier_does_not_take_a_few_lies_for_all() {
        Report report = ToyBudget.verifier(1).verify(Protocol.of(Fooled::new, spec -> {
            spec.constrain("two", p -> p.n() == 2);
            spec.assume(ValueFaults.atMostLiars(p -> 1));
            spec.property("nobody is fooled", g -> g.none(p -> p.isFooled));
        }));

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.explored().get(0).whole()).isFalse();
        assertThat(report.explored().get(0).text()).endsWith("with a few lies");
    }
}
