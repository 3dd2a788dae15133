package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BudgetTest {
    private final Protocol<ToyOneThirdRule<Integer>> right = Protocol.of(() -> new ToyOneThirdRule<Integer>());

    /** Counts for ever. */
    static final class Counter extends RoundProcess<Integer, Integer> {
        int heard;
        boolean odd;

        @Override
        protected void init(Integer input) {
            heard = 0;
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
                out.broadcast(heard);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard += in.size();
                odd = heard % 2 == 1;
            }
        }
    }

    @Test
    void a_search_without_end_stops_at_its_budget_and_names_the_field_that_grows() {
        Exploration exploration = Explorer.explore(
                Protocol.of(
                        () -> new Counter(),
                        spec -> spec.property("odd or even", g -> g.forAll(p -> p.odd == (p.heard % 2 == 1)))),
                ExplorationOptions.of(2)
                        .withBudget(new ExplorationOptions.Budget(1_000, Long.MAX_VALUE, Optional.empty())));

        assertThat(exploration).isInstanceOfSatisfying(Exploration.Exhausted.class, it -> {
            assertThat(it.why()).isEqualTo("more than 1000 states");
            assertThat(it.grows()).startsWith("heard (");
            assertThat(it.summary().tally().nodes()).isGreaterThan(1_000);
            assertThat(it.summary().claims())
                    .extracting(ClaimResult::outcome)
                    .containsOnly(ClaimResult.Outcome.UNDECIDED);
        });
    }

    /** Among five who may hear of anybody, a single state has 2^25 heard-of assignments. */
    @Test
    void a_state_with_millions_of_successors_is_left_when_the_steps_are_used_up() {
        Exploration exploration = Explorer.explore(
                Protocol.of(
                        () -> new Counter(),
                        spec -> spec.step(
                                "whoever is heard counts",
                                (before, after) -> before.forAll(p -> before.forAll(
                                        q -> !before.heard(p, q) || after.at(p).heard > before.at(p).heard)))),
                ExplorationOptions.of(5)
                        .withThreads(1)
                        .withRounds(3)
                        .withBudget(new ExplorationOptions.Budget(
                                Long.MAX_VALUE, Long.MAX_VALUE, Optional.empty(), 50_000)));

        assertThat(exploration).isInstanceOfSatisfying(Exploration.Exhausted.class, it -> {
            assertThat(it.why()).isEqualTo("more than 50000 steps");
            assertThat(it.summary().tally().nodes()).isLessThan(50_000);
        });
    }

    /** There are few steps, but a claim that names processes is tried on each under all 120 renamings. */
    @Test
    void steps_under_other_names_count_too() {
        ExplorationOptions options = ExplorationOptions.of(5)
                .withThreads(1)
                .withValues(1)
                .withRounds(1)
                .withBudget(new ExplorationOptions.Budget(Long.MAX_VALUE, Long.MAX_VALUE, Optional.empty(), 10_000));
        Protocol<Counter> naming = Protocol.of(
                () -> new Counter(),
                spec -> spec.step(
                        "some position counts",
                        (before, after) -> after.exists(p -> p.position() >= 0 && after.forAll(q -> q.heard >= 0))));

        assertThat(Explorer.explore(naming, options))
                .isInstanceOfSatisfying(
                        Exploration.Exhausted.class, it -> assertThat(it.why()).isEqualTo("more than 10000 steps"));
    }

    /** Counts for ever, alone: all that grows are the states of single processes. */
    static final class Alone extends Adversaries.OfNumbers {
        String text = "";

        @Override
        void hear(Mailbox<Integer> in) {
            text += "x";
        }
    }

    @Test
    void states_of_single_processes_count_as_memory() {
        long budget = 4_000_000;
        Exploration exploration = Explorer.explore(
                Protocol.of(Alone::new),
                ExplorationOptions.of(1)
                        .withValues(1)
                        .withBudget(new ExplorationOptions.Budget(Long.MAX_VALUE, budget, Optional.empty())));

        assertThat(exploration).isInstanceOfSatisfying(Exploration.Exhausted.class, it -> {
            assertThat(it.why()).isEqualTo("more than 4000000 bytes of states");
            assertThat(it.summary().tally().nodes()).isBetween(1_000L, budget / 100);
            assertThat(it.frontier()).isEqualTo(1);
            assertThat(it.grows()).startsWith("text (");
        });
    }

    @Test
    void states_that_are_not_followed_are_counted_whatever_the_threads() {
        for (int threads : new int[] {1, 4}) {
            Exploration exploration = Explorer.explore(
                    right,
                    ExplorationOptions.of(6)
                            .withoutRenaming()
                            .withValues(3)
                            .withThreads(threads)
                            .withBudget(new ExplorationOptions.Budget(2_000, Long.MAX_VALUE, Optional.empty())));

            assertThat(exploration).isInstanceOfSatisfying(Exploration.Exhausted.class, it -> {
                // of the initial states, of which there are 729, some pieces of 64
                long followed = it.summary().tally().nodes() - it.frontier();
                assertThat(followed).isBetween(64L, 729L);
                assertThat(followed % 64).isZero();
            });
        }
    }

    static final class TossesForEver extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            while (coin()) {
                got = 1 - x;
            }
        }
    }

    static final class CatchesItsCoins extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            try {
                while (coin()) {
                    got = 1 - x;
                }
            } catch (RuntimeException e) {
                got = 7;
            }
        }
    }

    @Test
    void coins_without_end_have_too_many_outcomes() {
        for (Protocol<?> protocol : List.of(Protocol.of(TossesForEver::new), Protocol.of(CatchesItsCoins::new))) {
            for (ExplorationOptions options : List.of(
                    ExplorationOptions.of(2),
                    ExplorationOptions.of(2).withRounds(2).withoutReductions())) {
                assertThat(Explorer.explore(protocol, options))
                        .isInstanceOfSatisfying(
                                Exploration.Exhausted.class,
                                it -> assertThat(it.why())
                                        .isEqualTo(protocol.name()
                                                + ".Exchange.update tosses more than 16 coins at once, and so has too"
                                                + " many outcomes to try each; let it toss a few, and more in later"
                                                + " rounds"));
            }
        }
    }

    @Test
    void what_was_found_before_the_budget_ran_out_is_told() {
        Exploration exploration = Explorer.explore(
                Protocol.of(() -> new Counter(), spec -> {
                    spec.property("below 3", g -> g.forAll(p -> p.heard < 3));
                    spec.property("not negative", g -> g.forAll(p -> p.heard >= 0));
                }),
                ExplorationOptions.of(2)
                        .withBudget(new ExplorationOptions.Budget(1_000, Long.MAX_VALUE, Optional.empty())));

        assertThat(exploration).isInstanceOfSatisfying(Exploration.Refuted.class, refuted -> {
            assertThat(refuted.counterexamples())
                    .extracting(Counterexample::claim)
                    .containsExactly("below 3");
            assertThat(refuted.counterexamples().get(0).trace().schedule().rounds())
                    .hasSize(2);
        });
    }

    @Test
    void a_false_claim_is_told_though_there_is_no_end_of_states() {
        Exploration exploration = Explorer.explore(
                Protocol.of(Alone::new, spec -> spec.property("short", g -> g.forAll(p -> p.text.length() < 2))),
                ExplorationOptions.of(1));

        assertThat(exploration).isInstanceOf(Exploration.Refuted.class);
        assertThat(exploration.summary().tally().byRound()).hasSizeLessThan(100);
    }

    @Test
    void a_search_stops_when_it_is_cancelled_or_its_time_is_over() {
        ExplorationOptions none = ExplorationOptions.of(6)
                .withBudget(new ExplorationOptions.Budget(Long.MAX_VALUE, Long.MAX_VALUE, Optional.of(Duration.ZERO)));

        assertThat(Explorer.explore(right, none))
                .isInstanceOfSatisfying(
                        Exploration.Exhausted.class, it -> assertThat(it.why()).isEqualTo("more than 0 ms"));
        assertThat(Explorer.explore(right, ExplorationOptions.of(6).watchedBy(() -> true, progress -> {})))
                .isInstanceOfSatisfying(
                        Exploration.Exhausted.class, it -> assertThat(it.why()).isEqualTo("cancelled"));
    }

    @Test
    void a_search_can_be_cancelled_whenever_it_asks_also_while_it_is_prepared() {
        assertCancelled(8);
    }

    @Tag("heavy")
    @Test
    void so_it_can_at_many_moments() {
        assertCancelled(1);
    }

    private void assertCancelled(int step) {
        Protocol<ToyLastVoting<Integer>> numbered = Protocol.of(() -> new ToyLastVoting<Integer>());
        List<Long> seen = new ArrayList<>();
        for (int last = 0; last < 40; last += step) {
            int[] asked = {last};
            ExplorationOptions options =
                    ExplorationOptions.of(3).withThreads(1).watchedBy(() -> asked[0]-- <= 0, progress -> {});

            assertThat(Explorer.explore(numbered, options)).isInstanceOfSatisfying(Exploration.Exhausted.class, it -> {
                assertThat(it.why()).isEqualTo("cancelled");
                seen.add(it.summary().tally().nodes());
            });
        }
        // it is tried first whether phases are clocks
        assertThat(seen).containsOnly(0L);
        assertThat(Explorer.explore(right, ExplorationOptions.of(3).watchedBy(() -> true, progress -> {}))
                        .summary()
                        .tally()
                        .nodes())
                .isPositive();
    }

    /** Does the same whatever it hears. */
    static final class Hears extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = 1;
        }
    }

    @Test
    void a_claim_found_false_is_undecided_if_there_is_no_time_for_a_run_that_shows_it() {
        Protocol<Hears> protocol =
                Protocol.of(Hears::new, spec -> spec.property("nothing is got", g -> g.forAll(p -> p.got < 0)));
        ExplorationOptions options = ExplorationOptions.of(11).withoutRenaming().withThreads(1);
        int[] asked = {0};
        Exploration shown = Explorer.explore(protocol, options.watchedBy(() -> asked[0]++ < 0, progress -> {}));
        int[] left = {asked[0] - 1};

        Exploration cancelled = Explorer.explore(protocol, options.watchedBy(() -> left[0]-- <= 0, progress -> {}));

        assertThat(shown).isInstanceOf(Exploration.Refuted.class);
        assertThat(cancelled).isInstanceOfSatisfying(Exploration.Exhausted.class, it -> {
            assertThat(it.why())
                    .isEqualTo(
                            "\"nothing is got\" was found false, but the search for a run that shows it was given up:"
                                    + " cancelled");
            assertThat(it.summary().claims().get(0).outcome()).isEqualTo(ClaimResult.Outcome.UNDECIDED);
        });
    }

    @Test
    void a_search_within_its_memory_does_not_notice_it() {
        ExplorationOptions little =
                ExplorationOptions.of(3).withBudget(new ExplorationOptions.Budget(Long.MAX_VALUE, 1, Optional.empty()));

        assertThat(Explorer.explore(right, little)).isInstanceOf(Exploration.Exhausted.class);
    }

    @Test
    void progress_is_told_round_by_round() {
        List<ExplorationOptions.Progress> told = new ArrayList<>();

        Exploration exploration = Explorer.explore(
                right, ExplorationOptions.of(3).withClaims("agreement").watchedBy(() -> false, told::add));

        assertThat(told).extracting(ExplorationOptions.Progress::rounds).containsExactly(0, 1);
        assertThat(told.get(1).states()).isEqualTo(exploration.summary().tally().nodes());
    }

    @Test
    void options_that_ask_for_what_is_not_there_are_refused() {
        assertThatThrownBy(
                        () -> Explorer.explore(right, ExplorationOptions.of(3).withClaims("agrement")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("there is no claim \"agrement\"; there is \"a decision has two thirds behind it\","
                        + " \"agreement\", \"validity\", \"irrevocability\", \"some process decides\", \"all decide\"");
        assertThatThrownBy(
                        () -> Explorer.explore(right, ExplorationOptions.of(3).withoutAssumptions("no-split")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("there is no assumption \"no-split\"; there is none");
        assertThatThrownBy(() -> Explorer.explore(Protocol.of(() -> new ToyFloodMin(3)), ExplorationOptions.of(3)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("ToyFloodMin cannot run as asked: it requires fewer than n crash (n = 3, f = 3)");
        assertThatThrownBy(() -> ExplorationOptions.of(31))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("n = 31; exploration takes 1 to 30 processes");
    }
}
