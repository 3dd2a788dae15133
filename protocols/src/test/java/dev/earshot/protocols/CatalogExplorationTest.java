package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.agreement.KSetFloodMin;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.ReferenceExplorer;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.answer.AssumptionNeed;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every run of the real code of every algorithm of the catalogue, for small n. */
class CatalogExplorationTest {
    private static final String ALL_ROUNDS = """
            OneThirdRule, 4, 102, EXPLORED n=4 values=2
            Ate, 4, 102, EXPLORED n=4 values=2
            UniformVoting, 4, 107, EXPLORED n=4 values=2
            CoordUniformVoting, 4, 2232, EXPLORED n=4 values=2
            SimplifiedCoordUniformVoting, 4, 2536, EXPLORED n=4 values=2
            LastVoting, 2, 2704, EXPLORED n=2 values=2
            ShortLastVoting, 2, 1824, EXPLORED n=2 values=2
            ChandraToueg, 3, 9270, EXPLORED n=3 values=2
            NewAlgorithm, 3, 18211, EXPLORED n=3 values=2
            BenOr, 4, 212, EXPLORED n=4 values=2
            Paxos, 2, 920, EXPLORED n=2 values=2
            KSetFloodMin, 3, 90, EXPLORED n=3 values=2
            KSetEarlyStopping, 3, 678, EXPLORED n=3 values=2
            SetAgreement, 4, 516, EXPLORED n=4 values=2
            Renaming, 4, 256, EXPLORED n=4 values=2
            EagerReliableBroadcast, 3, 408, EXPLORED n=3 values=2
            UniformReliableBroadcast, 3, 264, EXPLORED n=3 values=2
            ViewChange, 2, 1552, EXPLORED n=2 values=2
            ThreePhaseCommit, 3, 4122, EXPLORED n=3 values=2
            TwoPhaseCommit, 3, 1203, EXPLORED n=3 values=2
            AlteredAte, 5, 244, EXPLORED n=5 values=2
            Ute, 5, 1118, EXPLORED n=5 values=2
            LatticeAgreement, 3, 829, EXPLORED n=3 values=2
            ApproximateAgreement, 3, 32, EXPLORED n=3 values=2
            DijkstraRing, 3, 49, EXPLORED n=3 values=2
            GossipCounter, 2, 30, EXPLORED n=2 values=2
            GossipRegister, 3, 94, EXPLORED n=3 values=2
            GameOfLife, 4, 51, EXPLORED n=4 values=2
            NonBlockingCommit, 3, 304, EXPLORED n=3 values=2
            FloodMin, 4, 122, EXPLORED n=4 values=2
            FloodSet, 3, 304, EXPLORED n=3 values=2
            EarlyStopping, 3, 1431, EXPLORED n=3 values=2
            """;

    /** These count rounds, so the explorer chooses a bound. */
    private static final String FIRST_ROUNDS = """
            EIGByz, 4, 594, EXPLORED n=4 values=2 rounds=6
            PhaseKing, 5, 700, EXPLORED n=5 values=2 rounds=7
            PbftView, 2, 1088, EXPLORED n=2 values=2 rounds=6
            PbftViewChange, 2, 4564, EXPLORED n=2 values=2 rounds=12
            ByzantineSynchroniser, 2, 126, EXPLORED n=2 values=2 rounds=4
            MultiLastVoting, 2, 560, EXPLORED n=2 values=2 rounds=6
            DynamicMembership, 2, 568, EXPLORED n=2 values=2 rounds=6
            RaftElection, 3, 1849, EXPLORED n=3 values=2 rounds=6
            LeaderLease, 3, 747, EXPLORED n=3 values=1 rounds=5
            CentralLock, 3, 162, EXPLORED n=3 values=1 rounds=5
            FailureDetector, 2, 2489, EXPLORED n=2 values=2 rounds=4
            ZabDiscovery, 2, 584, EXPLORED n=2 values=2 rounds=6
            OneStepLastVoting, 2, 3084, EXPLORED n=2 values=2 rounds=9
            OneStepPaxos, 2, 792, EXPLORED n=2 values=2 rounds=7
            ConsensusCommit, 2, 8940, EXPLORED n=2 values=2 rounds=9
            """;

    @Test
    void every_algorithm_is_explored() {
        assertThat(twins().map(it -> it.get()[0]).distinct()).containsExactlyInAnyOrderElementsOf(Catalog.names());
        assertThat((ALL_ROUNDS + FIRST_ROUNDS).lines().map(row -> row.split(",")[0]))
                .containsExactlyInAnyOrderElementsOf(Catalog.names());
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(textBlock = ALL_ROUNDS)
    void every_claim_holds_in_exactly_these_states(String name, int n, long states, String strength) {
        assertHolds(name, n, states, strength);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({
        "OneThirdRule, 7, 2566, EXPLORED n=7 values=2",
        "LastVoting, 3, 12024, EXPLORED n=3 values=2",
        "ShortLastVoting, 3, 7740, EXPLORED n=3 values=2",
        "TwoPhaseCommit, 4, 10388, EXPLORED n=4 values=2"
    })
    void every_claim_holds_in_exactly_these_states_among_more(String name, int n, long states, String strength) {
        assertHolds(name, n, states, strength);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"LastVoting, 4, 175328, EXPLORED n=4 values=2"})
    void every_claim_of_last_voting_holds_among_four(String name, int n, long states, String strength) {
        every_claim_holds_in_exactly_these_states_among_more(name, n, states, strength);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(textBlock = FIRST_ROUNDS)
    void no_claim_breaks_in_exactly_these_states_of_the_first_rounds(String name, int n, long states, String strength) {
        Exploration exploration =
                Explorer.explore(Catalog.find(name).orElseThrow().load(n, Map.of()), ExplorationOptions.of(n));

        assertThat(exploration).isInstanceOf(Exploration.NotRefuted.class);
        assertThat(exploration.strength()).isEqualTo(strength);
        assertThat(exploration.summary().tally().states()).isEqualTo(states);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"UniformVoting, 443, 44", "BenOr, 3026, 88"})
    void six_processes_that_take_any_of_equal_votes_are_alike(String name, long states, long orbits) {
        Exploration exploration =
                Explorer.explore(Catalog.find(name).orElseThrow().load(6, Map.of()), ExplorationOptions.of(6));

        assertThat(exploration).isInstanceOf(Exploration.Holds.class);
        assertThat(exploration.summary().tally().states()).isEqualTo(states);
        assertThat(exploration.summary().tally().orbits()).isEqualTo(orbits);
    }

    @Tag("medium")
    @Test
    void claims_hold_within_a_bound_that_is_asked_for() {
        Protocol<?> floodMin = Catalog.find("FloodMin").orElseThrow().load(4, Map.of());

        assertThat(Explorer.explore(floodMin, ExplorationOptions.of(4).withRounds(6)))
                .isInstanceOf(Exploration.Holds.class);
    }

    @Tag("medium")
    @Test
    void flood_min_for_three_values_holds_among_four() {
        assertThreeValues(4, 3928);
    }

    @Test
    @Tag("heavy")
    void flood_min_for_three_values_holds_among_ten() {
        assertThreeValues(10, 138_304_064);
    }

    private static void assertThreeValues(int n, long states) {
        Protocol<?> protocol = Protocol.of(() -> new KSetFloodMin<Integer>(3, 3));

        Exploration exploration = Explorer.explore(
                protocol, ExplorationOptions.of(n).withValues(4).withClaims("at most k values are decided"));

        assertThat(exploration).isInstanceOf(Exploration.Holds.class);
        assertThat(exploration.summary().tally().states()).isEqualTo(states);
    }

    private static void assertHolds(String name, int n, long states, String strength) {
        Exploration exploration =
                Explorer.explore(Catalog.find(name).orElseThrow().load(n, Map.of()), ExplorationOptions.of(n));

        assertThat(exploration).isInstanceOf(Exploration.Holds.class);
        assertThat(exploration.strength()).isEqualTo(strength);
        assertThat(exploration.summary().tally().states()).isEqualTo(states);
    }

    static Stream<Arguments> twins() {
        return Stream.of(
                Arguments.of("OneThirdRule", 3, ExplorationOptions.of(3), Set.of()),
                Arguments.of("Ate", 3, ExplorationOptions.of(3), Set.of()),
                Arguments.of("UniformVoting", 3, ExplorationOptions.of(3), Set.of()),
                Arguments.of("CoordUniformVoting", 2, ExplorationOptions.of(2), Set.of(Keeps.COORDINATOR)),
                Arguments.of("SimplifiedCoordUniformVoting", 2, ExplorationOptions.of(2), Set.of(Keeps.COORDINATOR)),
                Arguments.of(
                        "LastVoting",
                        2,
                        ExplorationOptions.of(2).withRounds(8),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "ShortLastVoting",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "LastVoting",
                        2,
                        ExplorationOptions.of(2).withValues(3).withRounds(5),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "ChandraToueg",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of("NewAlgorithm", 2, ExplorationOptions.of(2).withRounds(6), Set.of(Keeps.ROUND_NUMBER)),
                Arguments.of("OneThirdRule", 2, ExplorationOptions.of(2).withValues(4), Set.of()),
                Arguments.of("BenOr", 2, ExplorationOptions.of(2), Set.of()),
                Arguments.of(
                        "Paxos",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "FloodMin", 3, ExplorationOptions.of(3).withRounds(3), Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE)),
                Arguments.of("SetAgreement", 3, ExplorationOptions.of(3), Set.of()),
                Arguments.of(
                        "EarlyStopping",
                        3,
                        ExplorationOptions.of(3).withRounds(3),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE)),
                Arguments.of(
                        "KSetEarlyStopping",
                        3,
                        ExplorationOptions.of(3).withValues(2).withRounds(2),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE)),
                Arguments.of(
                        "MultiLastVoting",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "DynamicMembership",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of("GameOfLife", 3, ExplorationOptions.of(3).withRounds(3), Set.of(Keeps.ROUND_NUMBER)),
                Arguments.of("Renaming", 3, ExplorationOptions.of(3), Set.of()),
                Arguments.of(
                        "NonBlockingCommit",
                        3,
                        ExplorationOptions.of(3).withRounds(3),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE)),
                Arguments.of("ThreePhaseCommit", 2, ExplorationOptions.of(2), Set.of(Keeps.ALIVE, Keeps.COORDINATOR)),
                Arguments.of(
                        "EagerReliableBroadcast",
                        3,
                        ExplorationOptions.of(3),
                        Set.of(Keeps.ALIVE, Keeps.COORDINATOR, Keeps.ONE_COORDINATOR)),
                Arguments.of(
                        "UniformReliableBroadcast",
                        3,
                        ExplorationOptions.of(3),
                        Set.of(Keeps.COORDINATOR, Keeps.ONE_COORDINATOR)),
                Arguments.of("RaftElection", 2, ExplorationOptions.of(2).withRounds(5), Set.of(Keeps.ROUND_NUMBER)),
                Arguments.of(
                        "LeaderLease",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "CentralLock",
                        2,
                        ExplorationOptions.of(2).withRounds(4),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR, Keeps.ONE_COORDINATOR)),
                Arguments.of("AlteredAte", 2, ExplorationOptions.of(2), Set.of()),
                Arguments.of("Ute", 2, ExplorationOptions.of(2), Set.of()),
                Arguments.of(
                        "EIGByz",
                        2,
                        ExplorationOptions.of(2)
                                .withRounds(2)
                                .withClaims("all decide")
                                .withoutAssumptions("safe-kernel-more-than(k)"),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE)),
                Arguments.of(
                        "PhaseKing",
                        2,
                        ExplorationOptions.of(2).withRounds(4),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE)),
                Arguments.of(
                        "PbftView",
                        2,
                        ExplorationOptions.of(2).withRounds(4),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE, Keeps.COORDINATOR, Keeps.ONE_COORDINATOR)),
                Arguments.of(
                        "PbftViewChange",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "ByzantineSynchroniser", 2, ExplorationOptions.of(2).withRounds(4), Set.of(Keeps.ROUND_NUMBER)),
                Arguments.of(
                        "FloodSet", 2, ExplorationOptions.of(2).withRounds(3), Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE)),
                Arguments.of(
                        "KSetFloodMin",
                        3,
                        ExplorationOptions.of(3).withValues(2).withRounds(2),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE)),
                Arguments.of("LatticeAgreement", 2, ExplorationOptions.of(2), Set.of()),
                Arguments.of("ApproximateAgreement", 3, ExplorationOptions.of(3), Set.of()),
                Arguments.of("DijkstraRing", 2, ExplorationOptions.of(2), Set.of()),
                Arguments.of(
                        "FailureDetector",
                        2,
                        ExplorationOptions.of(2).withRounds(3),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.ALIVE)),
                Arguments.of(
                        "ZabDiscovery",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "OneStepLastVoting",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "OneStepPaxos",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "ConsensusCommit",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of("GossipCounter", 2, ExplorationOptions.of(2), Set.of()),
                Arguments.of("GossipRegister", 3, ExplorationOptions.of(3), Set.of()),
                Arguments.of(
                        "ViewChange",
                        2,
                        ExplorationOptions.of(2).withRounds(6),
                        Set.of(Keeps.ROUND_NUMBER, Keeps.COORDINATOR)),
                Arguments.of(
                        "TwoPhaseCommit",
                        2,
                        ExplorationOptions.of(2),
                        Set.of(Keeps.ALIVE, Keeps.COORDINATOR, Keeps.ONE_COORDINATOR)));
    }

    static Stream<Arguments> cheapTwins() {
        Set<String> cheap = Set.of("OneThirdRule", "ShortLastVoting", "BenOr", "FloodMin", "TwoPhaseCommit", "Ute");
        return twins().filter(it -> cheap.contains((String) it.get()[0]));
    }

    @Tag("medium")
    @ParameterizedTest(name = "{0}")
    @MethodSource("cheapTwins")
    void the_number_of_states_is_that_of_the_reference(
            String name, int n, ExplorationOptions options, Set<Keeps> keeps) {
        Protocol<?> protocol = Catalog.find(name).orElseThrow().load(n, Map.of());

        Exploration reduced = Explorer.explore(protocol, options);
        Exploration plain = Explorer.explore(protocol, options.withoutRenaming());
        long expected = statesOfTwin(protocol, options, keeps);

        assertThat(reduced.summary().tally().states())
                .isEqualTo(goesByOrder(name) ? statesOfTwin(protocol, options, inAnyOrder(keeps)) : expected);
        assertThat(plain.summary().tally().states()).isEqualTo(expected);
        assertThat(plain.summary().claims()).isEqualTo(reduced.summary().claims());
    }

    @Tag("catalogue")
    @ParameterizedTest(name = "{0}")
    @MethodSource("twins")
    void the_number_of_states_is_that_of_the_reference_for_every_algorithm(
            String name, int n, ExplorationOptions options, Set<Keeps> keeps) {
        the_number_of_states_is_that_of_the_reference(name, n, options, keeps);
    }

    /** Whether the code takes the first of several messages; then there are more states with senders in any order. */
    private static boolean goesByOrder(String name) {
        return name.endsWith("LastVoting")
                || name.equals("ChandraToueg")
                || name.endsWith("Paxos")
                || name.equals("ConsensusCommit");
    }

    private static Set<Keeps> inAnyOrder(Set<Keeps> keeps) {
        Set<Keeps> more = EnumSet.of(Keeps.ANY_ORDER);
        more.addAll(keeps);
        return more;
    }

    private static <P extends RoundProcess<?, ?>> long statesOfTwin(
            Protocol<P> protocol, ExplorationOptions options, Set<Keeps> keeps) {
        Set<Keeps> all = EnumSet.of(Keeps.INITIAL_STATE);
        all.addAll(keeps);
        return ReferenceExplorer.explore(protocol, options, all).states().stream()
                .map(it -> List.of(it.round(), it.alive(), it.coordinator(), it.locals()))
                .distinct()
                .count();
    }

    @Tag("medium")
    @Test
    void what_is_assumed_is_explored_without() {
        assertThat(Catalog.entries().stream()
                        .filter(entry ->
                                !entry.load(4, Map.of()).spec().assumptions().isEmpty())
                        .map(entry -> entry.name()))
                .containsExactlyInAnyOrder(
                        "UniformVoting",
                        "CoordUniformVoting",
                        "SimplifiedCoordUniformVoting",
                        "ChandraToueg",
                        "BenOr",
                        "OneStepLastVoting",
                        "OneStepPaxos",
                        "FloodMin",
                        "EarlyStopping",
                        "KSetEarlyStopping",
                        "GameOfLife",
                        "NonBlockingCommit",
                        "ThreePhaseCommit",
                        "AlteredAte",
                        "Ute",
                        "EIGByz",
                        "PhaseKing",
                        "PbftView",
                        "PbftViewChange",
                        "ByzantineSynchroniser",
                        "FloodSet",
                        "KSetFloodMin",
                        "ApproximateAgreement");
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "UniformVoting, 2",
        "CoordUniformVoting, 2",
        "SimplifiedCoordUniformVoting, 2",
        "BenOr, 2",
        "FloodMin, 3",
        "FloodSet, 2",
        "KSetFloodMin, 2",
        "AlteredAte, 2",
        "PhaseKing, 2",
        "PbftView, 2",
        "ByzantineSynchroniser, 2",
        "ApproximateAgreement, 2",
        "KSetEarlyStopping, 2",
        "GameOfLife, 3",
        "NonBlockingCommit, 2"
    })
    void every_assumption_is_needed(String name, int n) {
        assertThat(Explorer.need(Catalog.find(name).orElseThrow().load(n, Map.of()), ExplorationOptions.of(n)))
                .isNotEmpty()
                .allSatisfy(need -> assertThat(need.answer()).isEqualTo(AssumptionNeed.Answer.NEEDED));
    }

    @Tag("catalogue")
    @ParameterizedTest
    @CsvSource({"ChandraToueg, 3", "EarlyStopping, 3", "ThreePhaseCommit, 3"})
    void every_assumption_of_the_costlier_algorithms_is_needed(String name, int n) {
        every_assumption_is_needed(name, n);
    }
}
