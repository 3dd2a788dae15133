package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Nothing is said to end well that may end otherwise, or in a way that is not known. */
class CyclesTest {
    static final class Dies extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            if (!in.isComplete()) {
                throw new IllegalStateException("somebody is missing");
            }
            got = 1;
        }
    }

    /** Counts how deep it gets before the stack is full. */
    static final class Overflows extends Adversaries.OfNumbers {
        private int deeper(int depth) {
            try {
                return deeper(depth + 1);
            } catch (StackOverflowError e) {
                return depth;
            }
        }

        @Override
        void hear(Mailbox<Integer> in) {
            got = in.size() < 0 && deeper(0) < 0 ? 0 : 1;
        }
    }

    private static <P extends Adversary<?>> Protocol<P> goal(Supplier<P> maker) {
        return Protocol.of(
                maker,
                spec -> spec.termination("all get 1")
                        .when(PerRound.complete())
                        .then("all have 1", g -> g.forAll(p -> p.got == 1)));
    }

    static Stream<Arguments> unfinished() {
        return Stream.of(
                Arguments.of(
                        goal(Dies::new),
                        Fairness.named(List.of(), List.of("complete")),
                        "in some run the code of a round throws before the goal is reached;"
                                + " explore it without conditions to see where"),
                Arguments.of(
                        goal(Overflows::new),
                        Fairness.named(List.of("complete"), List.of()),
                        "the code may be nondeterministic: " + Overflows.class.getName()
                                + ".deeper catches java.lang.StackOverflowError, and such errors depend on the available"
                                + " memory and stack"));
    }

    @ParameterizedTest
    @MethodSource("unfinished")
    <P extends Adversary<?>> void a_run_that_may_end_before_its_goal_is_not_said_to_reach_it(
            Protocol<P> protocol, Fairness<P> fairness, String why) {
        assertThat(Explorer.cycle(protocol, ExplorationOptions.of(2), "all get 1", fairness))
                .isInstanceOfSatisfying(
                        FairCycle.Undecided.class, it -> assertThat(it.why()).isEqualTo(why));
    }

    @Test
    void more_rounds_than_a_run_has_are_refused() {
        assertThatThrownBy(() -> ExplorationOptions.of(2).withRounds(Integer.MAX_VALUE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("rounds = 2147483647; at most " + Limits.ROUNDS
                        + ", since no run has more; leave the bound out to explore all rounds");
        assertThat(ExplorationOptions.of(2).withRounds(Limits.ROUNDS).rounds()).hasValue(Limits.ROUNDS);
    }
}
