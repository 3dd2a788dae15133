package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import org.junit.jupiter.api.Test;

/** Assumptions under which no run goes on: what holds up to there says nothing of the rounds that were asked for. */
class DeadEndTest {
    /** Counts the rounds in which it hears all, up to 3. */
    static final class Steps extends Adversaries.OfNumbers {
        int steps;

        @Override
        void hear(Mailbox<Integer> in) {
            steps = Math.min(3, steps + (in.isComplete() ? 1 : 0));
        }
    }

    private static Protocol<Steps> stuckAfterTwoSteps() {
        return Protocol.of(Steps::new, spec -> {
            spec.assume("few steps", g -> g.forAll(p -> p.steps < 2));
            spec.property("never 3", g -> g.none(p -> p.steps == 3));
        });
    }

    @Test
    void runs_that_an_assumption_ends_say_nothing_of_later_rounds() {
        Exploration exploration = Explorer.explore(stuckAfterTwoSteps(), ExplorationOptions.of(2));

        assertThat(exploration)
                .isInstanceOfSatisfying(
                        Exploration.NotRefuted.class,
                        it -> assertThat(it.limits())
                                .containsExactly(
                                        "no counterexample, but \"few steps\" allows no heard-of sets in a state that is met"
                                                + " after 2 rounds, so runs end there and later rounds are not checked;"
                                                + " weaken the assumption so that it can always be met"));
        assertThat(exploration.summary().claims())
                .extracting(ClaimResult::outcome)
                .containsOnly(ClaimResult.Outcome.NOT_REFUTED);
    }

    /** Throws where it would do its second step. */
    static final class Breaks extends Adversaries.OfNumbers {
        int steps;

        @Override
        void hear(Mailbox<Integer> in) {
            if (in.isComplete() && steps == 1) {
                throw new IllegalStateException("no second step");
            }
            steps = in.isComplete() ? 1 : steps;
        }
    }

    @Test
    void runs_that_end_in_code_that_throws_say_nothing_of_later_rounds() {
        Exploration.Summary summary = Explorer.explore(
                        Protocol.of(Breaks::new, spec -> spec.property("never 2", g -> g.none(p -> p.steps == 2))),
                        ExplorationOptions.of(2))
                .summary();

        assertThat(summary.claims())
                .extracting(ClaimResult::outcome)
                .containsExactly(ClaimResult.Outcome.NOT_REFUTED, ClaimResult.Outcome.REFUTED);
        assertThat(summary.notes()).contains("runs end where the code throws, so later rounds were not checked");
    }

    @Test
    void a_bound_that_comes_before_the_end_of_runs_is_kept() {
        assertThat(Explorer.explore(
                        stuckAfterTwoSteps(), ExplorationOptions.of(2).withRounds(2)))
                .isInstanceOf(Exploration.Holds.class);
        assertThat(Explorer.explore(
                        stuckAfterTwoSteps(), ExplorationOptions.of(2).withRounds(3)))
                .isInstanceOf(Exploration.NotRefuted.class);
    }

    @Test
    void assumptions_that_exclude_each_other_are_told_together() {
        Exploration exploration = Explorer.explore(
                Protocol.of(Steps::new, spec -> {
                    spec.assume("all", g -> g.forAll(p -> g.heardCount(p) == g.n()));
                    spec.assume("nobody", g -> g.forAll(p -> g.heardCount(p) == 0));
                    spec.property("no step", g -> g.forAll(p -> p.steps == 0));
                }),
                ExplorationOptions.of(2));

        assertThat(exploration)
                .isInstanceOfSatisfying(
                        Exploration.NotRefuted.class,
                        it -> assertThat(it.limits())
                                .singleElement()
                                .asString()
                                .contains(
                                        "\"all\" and \"nobody\" together allow no heard-of sets in a state that is met after"
                                                + " 0 rounds"));
    }

    @Test
    void invariants_from_which_no_round_can_be_made_are_not_kept() {
        Induction induction = Explorer.induct(
                Protocol.of(Steps::new, spec -> {
                    spec.assume("nothing", g -> false);
                    spec.invariant("no step", g -> g.forAll(p -> p.steps == 0));
                }),
                ExplorationOptions.of(1));

        assertThat(induction)
                .isInstanceOfSatisfying(
                        Induction.Exhausted.class,
                        it -> assertThat(it.why())
                                .isEqualTo(
                                        "the assumptions allow no heard-of sets in any state that satisfies the invariants, so"
                                                + " no round was executed"));
    }
}
