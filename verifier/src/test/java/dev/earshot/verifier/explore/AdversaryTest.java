package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Nothing is said to hold of code that goes by what a search would like to forget. */
class AdversaryTest {
    private static final int N = 2;
    /** Enough for every claim to be false. */
    private static final int ROUNDS = 12;

    /** Each of these is false in some run, of one process and not of the other, or late. */
    private static <P extends Adversary<?>> Specification<P> claims() {
        return spec -> {
            spec.property("nobody gets 0", g -> g.none(p -> p.got == 0));
            spec.property("nobody gets 1", g -> g.none(p -> p.got == 1));
            spec.property("the only 0 gets no 1", g -> g.count(p -> p.x == 0) != 1 || g.none(p -> p.got == 1));
            spec.property(
                    "the only 1 is not taken by both", g -> g.count(p -> p.x == 1) != 1 || !g.forAll(p -> p.got == 1));
            spec.property(
                    "the only 0 is not taken by both", g -> g.count(p -> p.x == 0) != 1 || !g.forAll(p -> p.got == 0));
            spec.step(
                    "what is got is kept",
                    (before, after) -> before.forAll(p -> p.got < 0 || after.at(p).got == p.got));
            spec.property("inputs stay", (init, now) -> now.forAll(p -> init.at(p).x == p.x));
        };
    }

    private static Arguments adversary(Supplier<? extends Adversary<?>> maker) {
        return Arguments.of(maker.get().getClass().getSimpleName(), protocol(maker));
    }

    @SuppressWarnings("unchecked")
    private static <P extends Adversary<?>> Protocol<P> protocol(Supplier<? extends Adversary<?>> maker) {
        return Protocol.of((Supplier<P>) maker, AdversaryTest.<P>claims());
    }

    static Stream<Arguments> adversaries() {
        return Stream.<Supplier<? extends Adversary<?>>>of(
                        Adversaries.MaxOfTies::new,
                        Adversaries.MinOfTies::new,
                        Adversaries.MostOftenOfTies::new,
                        Adversaries.LargestDecimal::new,
                        Adversaries.CountsVaguely::new,
                        Adversaries.GathersLast::new,
                        Adversaries.GathersFirst::new,
                        Adversaries.GathersInList::new,
                        Adversaries.CatchesFirst::new,
                        Adversaries.ReadsText::new,
                        Adversaries.ReadsConcatenation::new,
                        Adversaries.Iterates::new,
                        Adversaries.TakesAny::new,
                        Adversaries.TakesAnyOf::new,
                        Adversaries.Divides::new,
                        Adversaries.SecondOnly::new,
                        Adversaries.KnowsSecond::new,
                        Adversaries.KeepsSet::new,
                        Adversaries.InPhaseNine::new,
                        Adversaries.UpToPhaseFive::new,
                        Adversaries.EveryFifthRound::new,
                        Adversaries.SinceThreePhases::new,
                        Adversaries.LikeThisPhase::new,
                        Adversaries.SaysPhase::new,
                        Adversaries.VagueState::new,
                        Adversaries.VagueOption::new,
                        Adversaries.VagueMessage::new,
                        Adversaries.NegativeZero::new,
                        Adversaries.ExactMessage::new)
                .map(AdversaryTest::adversary);
    }

    @Tag("medium")
    @ParameterizedTest(name = "{0}")
    @MethodSource("adversaries")
    <P extends Adversary<?>> void every_search_finds_false_what_the_reference_finds_false(
            String name, Protocol<P> protocol) {
        ExplorationOptions bounded = ExplorationOptions.of(N).withRounds(ROUNDS);
        ReferenceExplorer<P> twin =
                ReferenceExplorer.explore(protocol, bounded, EnumSet.of(Keeps.ROUND_NUMBER, Keeps.INITIAL_STATE));

        assertThat(twin.depths()).isNotEmpty();
        for (ExplorationOptions options : List.of(bounded, bounded.withoutRenaming(), bounded.withoutReductions())) {
            assertThat(depths(Explorer.explore(protocol, options)))
                    .as("%s", options.reductions())
                    .isEqualTo(twin.depths());
        }
        Exploration unbounded = Explorer.explore(protocol, ExplorationOptions.of(N));
        for (ClaimResult result : unbounded.summary().claims()) {
            if (twin.depths().containsKey(result.claim())) {
                assertThat(result.outcome())
                        .as(result.claim())
                        .isIn(ClaimResult.Outcome.REFUTED, ClaimResult.Outcome.NOT_REFUTED);
            }
        }
    }

    private static Map<String, Integer> depths(Exploration exploration) {
        Map<String, Integer> depths = new HashMap<>();
        for (ClaimResult result : exploration.summary().claims()) {
            result.rounds().ifPresent(rounds -> depths.put(result.claim(), rounds));
        }
        return depths;
    }

    static Stream<Arguments> impurities() {
        int[] made = {0};
        return Stream.<Supplier<? extends Adversary<?>>>of(
                        Impurities.CountsCalls::new,
                        Impurities.CountsAtomically::new,
                        Impurities.Alternates::new,
                        Impurities.AsksTheClock::new,
                        Impurities.AsksTheSystem::new,
                        Impurities.Hashes::new,
                        Impurities.ComparesReferences::new,
                        Impurities.UsesHashSet::new,
                        Impurities.HashesEnums::new,
                        Impurities.CountsInAnother::new,
                        Impurities.CountsInConstant::new,
                        Impurities.WritesConstant::new,
                        Impurities.WritesObject::new,
                        Impurities.AppendsObject::new,
                        Impurities.AsksTheStack::new,
                        Impurities.CountsWhereItThrows::new,
                        Impurities.ComparesChoice::new,
                        Impurities.CountsInList::new,
                        Impurities.CountsInCondition::new,
                        () -> new Impurities.MadeUnlike(made[0]++))
                .map(AdversaryTest::adversary);
    }

    @Tag("medium")
    @ParameterizedTest(name = "{0}")
    @MethodSource("impurities")
    void nothing_holds_of_code_that_is_not_seen_to_do_the_same_again(String name, Protocol<?> protocol) {
        for (ExplorationOptions options : List.of(
                ExplorationOptions.of(N),
                ExplorationOptions.of(N).withoutRenaming().withRounds(3),
                ExplorationOptions.of(N).withoutReductions())) {
            try {
                assertThat(Explorer.explore(protocol, options).summary().claims())
                        .extracting(ClaimResult::outcome)
                        .doesNotContain(ClaimResult.Outcome.HOLDS);
            } catch (ProtocolException e) {
                assertThat(e)
                        .hasMessageMatching("(?s).*(is not deterministic: the same state and messages|"
                                + "may have changed during the run, and processes in different JVMs).*");
            }
        }
    }

    /** Claims of a harmless process that no search may take for claims of others. */
    static Stream<Specification<Adversaries.ExactMessage>> unlikeClaims() {
        int[] calls = {0};
        return Stream.of(
                spec -> spec.property("p1 gets no 1", g -> g.at(Pid.of(1)).got != 1),
                spec -> spec.property("the second gets no 1", g -> {
                    int[] index = {0};
                    return g.forAll(p -> index[0]++ != 1 || p.got != 1);
                }),
                spec -> spec.property("no calls", g -> calls[0]++ < 1_000_000),
                spec -> spec.property("no change", g -> {
                    g.forAll(p -> {
                        p.got = 7;
                        return true;
                    });
                    return true;
                }),
                spec -> spec.property("soon", g -> g.phase() < 7),
                spec -> spec.property("rounds", g -> g.round() % 7 != 6),
                spec -> spec.step("at most one turns to 1", (before, after) -> {
                    int[] turned = {0};
                    return before.forAll(p -> {
                        turned[0] += p.got == 0 && after.at(p).got == 1 ? 1 : 0;
                        return turned[0] < 2;
                    });
                }),
                spec -> spec.property("at most one has 1", (init, now) -> {
                    boolean[] met = new boolean[1];
                    return now.forAll(p -> {
                        boolean isSecond = p.got == 1 && met[0];
                        met[0] |= p.got == 1;
                        return !isSecond;
                    });
                }),
                spec -> spec.step("early", (before, after) -> after.round() != 9),
                spec -> spec.property(
                        "by text",
                        g -> g.none(p -> p.got == 1 && p.id().toString().equals("p1"))));
    }

    @ParameterizedTest
    @MethodSource("unlikeClaims")
    void no_claim_holds_that_looks_at_more_than_is_kept(Specification<Adversaries.ExactMessage> claims) {
        Protocol<Adversaries.ExactMessage> protocol = Protocol.of(Adversaries.ExactMessage::new, claims);

        Exploration exploration = Explorer.explore(protocol, ExplorationOptions.of(N));

        assertThat(exploration.summary().claims().get(0).outcome())
                .isIn(ClaimResult.Outcome.REFUTED, ClaimResult.Outcome.NOT_REFUTED);
    }
}
