package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.HeardOfSets.Altered;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.StateFields;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What algorithms put out in runs that can be followed by hand, and that random runs break none of their claims. */
class ExampleRunsTest {
    private static Lockstep<?> start(String name, Object... inputs) {
        return Lockstep.start(Catalog.find(name).orElseThrow().load(inputs.length, Map.of()), List.of(inputs));
    }

    private static List<String> after(Lockstep<?> run, int rounds, HeardOfSets heard) {
        IntStream.range(0, rounds).forEach(round -> run.step(heard));
        return IntStream.range(0, run.n())
                .mapToObj(p -> StateFields.show(run.output(Pid.of(p))))
                .toList();
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "Ute, 5",
        "PhaseKing, 5",
        "PbftView, 4",
        "PbftViewChange, 4",
        "ByzantineSynchroniser, 4",
        "FloodSet, 4",
        "KSetFloodMin, 4",
        "LatticeAgreement, 3",
        "ApproximateAgreement, 4",
        "DijkstraRing, 4",
        "FailureDetector, 3",
        "ZabDiscovery, 3",
        "GossipCounter, 3"
    })
    void no_claim_breaks_in_random_runs(String name, int n) {
        Checks.noClaimBreaksInFewRuns(Catalog.find(name).orElseThrow().load(n, Map.of()), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({
        "Ute, 5",
        "PhaseKing, 5",
        "PbftView, 4",
        "PbftViewChange, 4",
        "ByzantineSynchroniser, 4",
        "FloodSet, 4",
        "KSetFloodMin, 4",
        "LatticeAgreement, 3",
        "ApproximateAgreement, 4",
        "DijkstraRing, 4",
        "FailureDetector, 3",
        "ZabDiscovery, 3",
        "GossipCounter, 3"
    })
    void no_claim_breaks_in_many_random_runs(String name, int n) {
        Checks.noClaimBreaks(Catalog.find(name).orElseThrow().load(n, Map.of()), n);
    }

    @Test
    void without_votes_ute_decides_the_default_value() {
        assertThat(after(start("Ute", true, true, false), 4, HeardOfSets.complete(3)))
                .containsOnly("false");
    }

    @Test
    void the_second_king_unites_whom_the_first_has_divided() {
        Lockstep<?> run = start("PhaseKing", true, true, true, false, false);
        run.step(HeardOfSets.complete(5));
        run.step(HeardOfSets.complete(5)
                .altering(IntStream.of(2, 3, 4)
                        .mapToObj(p -> new Altered(Pid.of(p), Pid.of(0), false))
                        .toList()));

        assertThat(run.now().alive()).hasToString(PidSet.ofBits(0b11110).toString());
        assertThat(after(run, 2, HeardOfSets.complete(5))).containsOnly("false");
    }

    @Test
    void whom_the_primary_tells_another_request_is_not_prepared() {
        Lockstep<?> run = start("PbftView", 7, 1, 2, 3);
        run.step(HeardOfSets.complete(4).altering(List.of(new Altered(Pid.of(3), Pid.of(0), 8))));

        assertThat(after(run, 2, HeardOfSets.complete(4))).containsExactly("7", "7", "7", "-");
    }

    @Test
    void the_input_of_who_is_down_from_the_start_is_missing_in_all_vectors() {
        assertThat(after(start("FloodSet", 4, 5, 6), 2, HeardOfSets.same(3, PidSet.ofBits(0b101))))
                .containsOnly("[4,-,6]");
    }

    @Test
    void one_crash_in_each_of_two_rounds_leaves_two_values() {
        Lockstep<?> run = start("KSetFloodMin", 1, 2, 3, 4);
        run.step(HeardOfSets.same(4, PidSet.ofBits(0b1110)).with(Pid.of(1), PidSet.all(4)));

        assertThat(after(run, 1, HeardOfSets.same(4, PidSet.ofBits(0b1100)).with(Pid.of(2), PidSet.ofBits(0b1110))))
                .containsExactly("2", "2", "1", "2");
    }

    @Test
    void a_majority_without_updates_decides_less_than_the_others() {
        assertThat(after(start("LatticeAgreement", false, false, true), 2, HeardOfSets.complete(3)))
                .containsExactly("{}", "{}", "{2}");
    }

    @Test
    void who_hear_the_same_meet_in_the_middle() {
        assertThat(after(start("ApproximateAgreement", 0, 1, 8), 3, HeardOfSets.complete(3)))
                .containsOnly("4");
    }

    @Test
    void who_sends_no_heartbeats_is_suspected() {
        assertThat(after(start("FailureDetector", true, false, true), 2, HeardOfSets.complete(3)))
                .containsOnly("{1}");
    }

    @Test
    void a_leader_starts_from_the_latest_history_of_its_followers() {
        assertThat(after(start("ZabDiscovery", 3, 5, 9), 3, HeardOfSets.same(3, PidSet.ofBits(0b011))))
                .containsExactly("5", "-", "-");
    }

    @Test
    void all_events_are_counted_once() {
        assertThat(after(start("GossipCounter", 2, 3, 3), 5, HeardOfSets.complete(3)))
                .containsOnly("[2,3,3]");
    }
}
