package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.claims.ClockTrial;
import dev.earshot.verifier.explore.independence.Phases;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.Searches;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.InitialStates;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClocksTest {
    private final Protocol<ToyLastVoting<Integer>> lastVoting = Protocol.of(() -> new ToyLastVoting<Integer>());

    @Tag("medium")
    @Test
    void last_voting_is_explored_over_all_rounds() {
        Exploration exploration = Explorer.explore(lastVoting, ExplorationOptions.of(3));

        assertThat(exploration).isInstanceOf(Exploration.Holds.class);
        assertThat(exploration.strength()).isEqualTo("EXPLORED n=3 values=2");
        assertThat(exploration.summary().tally().states()).isEqualTo(12_024);
        assertThat(exploration.summary().notes())
                .contains(
                        "phases are reduced to their order, also in [ts]; random runs of 14 phases"
                                + " and a later copy of a sample of the states (each with a new local situation, and 1 in 64 of the others) showed no difference",
                        "only the order of phases was kept; an analysis of the code allows that, and a sample of the states confirmed it");
        Exploration thorough = Sketch.explored(lastVoting, ExplorationOptions.of(3));
        assertThat(thorough.summary().tally().states()).isEqualTo(12_024);
        assertThat(thorough.summary().notes())
                .anyMatch(note -> note.endsWith("a later copy of every state showed no difference"));
    }

    @Tag("medium")
    @Test
    void the_states_of_many_numbered_rounds_are_those_of_all_rounds() {
        ExplorationOptions inOrder =
                ExplorationOptions.of(2).withClaims("agreement").withoutRenaming();
        Searches.Done<ToyLastVoting<Integer>> all = new Searches<>(Setup.of(lastVoting, inOrder)).run();
        Searches.Done<ToyLastVoting<Integer>> numbered =
                new Searches<>(Setup.of(lastVoting, inOrder.withRounds(24))).run();

        assertThat(all.plan().clocks().indices()).hasSize(1);
        assertThat(numbered.plan().clocks()).isNull();
        PhaseClocks<ToyLastVoting<Integer>> clocks =
                new PhaseClocks<>(numbered.plan(), all.plan().clocks());
        Set<List<Object>> normalised = new HashSet<>();
        numbered.search().eachState(state -> {
            clocks.normalise(state);
            normalised.add(seen(numbered.plan(), state));
        });
        Set<List<Object>> found = new HashSet<>();
        all.search().eachState(state -> found.add(seen(all.plan(), state)));
        assertThat(found).isEqualTo(normalised);
    }

    @Tag("medium")
    @Test
    void the_trial_notices_a_condition_of_any_good_round_that_tells_late_phases_apart() {
        assertThat(passesTrial(-1)).isTrue();
        for (int link = 0; link < 6; link++) {
            assertThat(passesTrial(link)).as("good round " + link).isFalse();
        }
    }

    /** Of six good rounds, the given one has another condition from phase 9 on. */
    private static boolean passesTrial(int odd) {
        Protocol<ToyLastVoting<Integer>> protocol = Protocol.of(() -> new ToyLastVoting<Integer>(), spec -> {
            var phases = spec.termination("ends");
            for (int link = 0; link < 6; link++) {
                boolean isOdd = link == odd;
                phases.when("condition " + link, g -> !isOdd || g.phase() < 9 || g.forAll(p -> g.heard(p, p)))
                        .then("step " + link, g -> true);
            }
        });
        SearchSpace<ToyLastVoting<Integer>> plan = new Searches<>(
                        Setup.of(protocol, ExplorationOptions.of(1).withRounds(8)))
                .run()
                .plan()
                .plain();
        List<int[]> initial = new ArrayList<>();
        InitialStates.each(plan, LocalStep.of(plan), state -> initial.add(state.clone()));
        TimestampAbstraction clocks = Phases.of(protocol, 1, Set.of(), () -> {}).clocks();
        return new ClockTrial<>(plan, clocks, LocalStep.of(plan)).succeeds(initial, Long.MAX_VALUE);
    }

    private static List<Object> seen(SearchSpace<?> plan, int[] state) {
        List<Object> seen = new ArrayList<>();
        for (int i = 0; i < plan.layout().locals(); i++) {
            seen.add(state[i]);
        }
        for (int p = 0; p < plan.layout().n(); p++) {
            seen.add(List.of(java.util.Arrays.toString(
                    plan.locals().values(state[plan.layout().locals() + p]))));
        }
        return seen;
    }

    @Test
    void an_algorithm_that_waits_for_a_round_is_explored_over_all_rounds() {
        Exploration exploration = Explorer.explore(Protocol.of(() -> new ToyFloodMin(2)), ExplorationOptions.of(3));

        assertThat(exploration.strength()).isEqualTo("EXPLORED n=3 values=2");
        assertThat(exploration).isInstanceOf(Exploration.Holds.class);
    }

    /** Counts what it hears, in every phase anew, and waits for a late phase. */
    static final class Late extends RoundProcess<Integer, Integer> {
        int counted;
        boolean late;

        @Override
        protected void init(Integer input) {
            counted = 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(counted);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                counted = in.size();
                late = phase() >= 9;
            }
        }
    }

    @Test
    void a_late_phase_is_not_mistaken_for_an_early_one() {
        Exploration exploration = Explorer.explore(
                Protocol.of(() -> new Late(), spec -> spec.property("never late", g -> g.none(p -> p.late))),
                ExplorationOptions.of(2));

        assertThat(exploration).isInstanceOf(Exploration.Refuted.class);
    }
}
