package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.verifier.explore.Capturing.Lower;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Processes, messages and values that can be told apart, however that comes about, are not taken for each other. */
class NamesTest {
    private static Map<String, Integer> depths(Exploration exploration) {
        Map<String, Integer> depths = new HashMap<>();
        for (ClaimResult result : exploration.summary().claims()) {
            result.rounds().ifPresent(rounds -> depths.put(result.claim(), rounds));
        }
        return depths;
    }

    private static Protocol<Lower> lower(Specification<Lower> claims) {
        return Protocol.of(() -> new Lower(Pid.of(0)), claims);
    }

    static Stream<Specification<Lower>> naming() {
        Pid captured = Pid.of(0);
        return Stream.of(
                spec -> spec.property("p0 has the least", g -> g.forAll(p -> g.at(captured).x <= p.x)),
                spec -> spec.property("p1 has the least", g -> g.forAll(p -> g.at(Lower.NAMED).x <= p.x)),
                spec -> spec.property("who is given has the least", g -> g.forAll(p -> g.at(p.given).x <= p.x)),
                spec -> spec.property(
                        "who is chosen has the least",
                        g -> g.forAll(p ->
                                g.forAll(q -> !Lower.CHOSEN.few().orElseThrow().contains(q.id()) || q.x <= p.x))),
                spec -> {
                    spec.assume(PerRound.coordinatorHeardByAll(p -> captured));
                    spec.step(
                            "who has 1 hears of a 0",
                            (before, after) -> !before.exists(p -> p.x == 0)
                                    || before.none(p -> p.x == 1 && after.at(p).got == 0));
                },
                spec -> spec.step(
                        "only others hear of less", (before, after) -> before.forAll(p -> after.at(captured).got < 1)),
                spec -> spec.reachable("p0 alone has 0", g -> g.forAll(p -> (p.x == 0) == (p == g.at(captured)))));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("naming")
    void a_name_that_code_holds_names_a_process(Specification<Lower> claims) {
        Protocol<Lower> protocol = lower(claims);
        ExplorationOptions options = ExplorationOptions.of(3).withRounds(2);
        ReferenceExplorer<Lower> twin =
                ReferenceExplorer.explore(protocol, options, EnumSet.of(Keeps.ROUND_NUMBER, Keeps.INITIAL_STATE));

        assertThat(twin.depths()).isNotEmpty();
        assertThat(depths(Explorer.explore(protocol, options))).isEqualTo(twin.depths());
        assertThat(depths(Explorer.explore(protocol, ExplorationOptions.of(3)))).isEqualTo(twin.depths());
    }

    @Test
    void the_coordinator_of_an_initial_state_is_seen_by_claims() {
        Protocol<Capturing.Follows> protocol = Protocol.of(Capturing.Follows::new, spec -> {
            spec.property("it is the leader's", (init, now) -> {
                boolean one = init.exists(p -> p.id().equals(p.rotating(0)) && p.x == 1);
                return now.forAll(p -> p.got < 0 || p.got == (one ? 1 : 0));
            });
            spec.property("the leader is asked in vain", (init, now) -> {
                boolean one = true;
                try {
                    one = init.exists(p -> p.id().equals(p.rotating(0)) && p.x == 1);
                } catch (RuntimeException e) {
                    // takes the answer for granted
                }
                boolean taken = one;
                return now.forAll(p -> p.got < 0 || p.got == (taken ? 1 : 0));
            });
        });

        assertThat(depths(Explorer.explore(protocol, ExplorationOptions.of(2))))
                .isEqualTo(Map.of("it is the leader's", 1, "the leader is asked in vain", 1));
    }

    @Test
    void no_process_is_the_object_that_it_was_before() {
        Protocol<Lower> protocol = lower(spec -> {
            spec.property("the same object", (init, now) -> now.forAll(p -> init.at(p) == p));
            spec.property("another object", (init, now) -> now.forAll(p -> init.at(p) != p));
            spec.property(
                    "equal objects", (init, now) -> now.forAll(p -> init.at(p).equals(p)));
            spec.step("the same object still", (before, after) -> before.forAll(p -> after.at(p) == p));
            spec.step("another object now", (before, after) -> before.forAll(p -> after.at(p) != p));
        });

        for (ExplorationOptions options : List.of(
                ExplorationOptions.of(2), ExplorationOptions.of(2).withRounds(2).withoutReductions())) {
            assertThat(depths(Explorer.explore(protocol, options)))
                    .isEqualTo(Map.of("the same object", 0, "equal objects", 0, "the same object still", 1));
        }
    }

    @Test
    void a_tie_of_messages_without_an_order_is_met_in_some_order() {
        Protocol<Capturing.Unordered> protocol = Protocol.of(Capturing.Unordered::new);

        assertThat(depths(Explorer.explore(protocol, ExplorationOptions.of(4).withValues(3))))
                .isEqualTo(Map.of("definedness", 1));
    }

    @Test
    void keys_whose_order_is_code_go_by_the_order_of_senders() {
        Protocol<Capturing.KeyedByCode> protocol = Protocol.of(
                Capturing.KeyedByCode::new,
                spec -> spec.property(
                        "nobody meets another's 1 before its 0", g -> g.forAll(p -> !(p.got == 1 && p.x == 0))));

        for (ExplorationOptions options :
                List.of(ExplorationOptions.of(2), ExplorationOptions.of(2).withoutRenaming())) {
            assertThat(depths(Explorer.explore(protocol, options)))
                    .isEqualTo(Map.of("nobody meets another's 1 before its 0", 1));
        }
    }

    /** Whether it missed somebody. */
    static final class Misses extends Adversaries.OfNumbers {
        final int faults = 1;

        @Override
        void hear(Mailbox<Integer> in) {
            got = in.isComplete() ? 0 : 1;
        }
    }

    static Stream<Specification<Misses>> numbers() {
        return Stream.of(
                spec -> {
                    spec.assume(PerRound.allButAtMost(p -> p.id().index() == 0 ? 0 : p.n()));
                    spec.step(
                            "who has 0 misses nobody",
                            (before, after) -> before.none(
                                    p -> p.x == 0 && after.at(p).got == 1 && before.count(q -> q.x == 0) == 1));
                },
                spec -> {
                    spec.assume(PerRound.kernelOfAllBut(p -> p.x));
                    spec.step("nobody misses anybody", (before, after) -> after.none(p -> p.got == 1));
                },
                spec -> {
                    spec.assume(PerRound.allButAtMost(p -> p.faults));
                    spec.step("nobody misses anybody", (before, after) -> after.none(p -> p.got == 1));
                });
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void a_number_of_faults_that_differs_between_processes_or_values_is_met(Specification<Misses> claims) {
        Protocol<Misses> protocol = Protocol.of(Misses::new, claims);
        ExplorationOptions options = ExplorationOptions.of(3).withRounds(2);
        ReferenceExplorer<Misses> twin =
                ReferenceExplorer.explore(protocol, options, EnumSet.of(Keeps.ROUND_NUMBER, Keeps.INITIAL_STATE));

        assertThat(twin.depths()).isNotEmpty();
        assertThat(depths(Explorer.explore(protocol, options))).isEqualTo(twin.depths());
        assertThat(depths(Explorer.explore(protocol, ExplorationOptions.of(3)))).isEqualTo(twin.depths());
    }

    @Test
    void a_number_of_faults_that_a_value_decides_tells_values_apart() {
        Protocol<ToyOneThirdRule<Integer>> protocol = Protocol.of(() -> new ToyOneThirdRule<Integer>(), spec -> {
            spec.assume(PerRound.allButAtMost(p -> p.x.equals(1) ? p.n() : 0));
            spec.step(
                    "1 stays",
                    (before, after) ->
                            before.forAll(p -> !p.x.equals(1) || after.at(p).x.equals(1)));
            spec.step(
                    "0 stays",
                    (before, after) ->
                            before.forAll(p -> !p.x.equals(0) || after.at(p).x.equals(0)));
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(3))
                        .summary()
                        .claims())
                .isEqualTo(Explorer.explore(
                                protocol, ExplorationOptions.of(3).withRounds(4).withoutReductions())
                        .summary()
                        .claims());
    }
}
