package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.progress.LiveSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict, the rules of progress and whole members agree on when enough processes are live. */
@NullMarked
@Tag("medium")
class EnoughLiveTest {
    @ParameterizedTest
    @MethodSource("dev.earshot.protocols.progress.ProgressLinesTest#proved")
    void the_live_processes_that_a_verdict_allows_are_enough(Entry entry) {
        Protocol<?> protocol = entry.load(7, Map.of());

        assertThat(ProgressLinesTest.linesOf(entry).stream()
                        .flatMap(line -> line.smallestLiveSets(7, protocol.parameters(), PidSet.all(7)).stream()))
                .isNotEmpty()
                .allMatch(new LiveSets(protocol, 7)::areEnough);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LastVoting", "OneThirdRule", "Paxos", "UniformVoting", "TwoPhaseCommit", "OneStepPaxos"})
    void no_minority_is_enough_for_an_algorithm_that_needs_a_majority(String name, @TempDir Path folder)
            throws Exception {
        LiveSets sets = new LiveSets(ProvedSource.protocol(name, 6, folder), 6);

        assertThat(ProgressLine.smallest(6, sets::areEnough)).hasSize(15).allMatch(live -> live.size() == 4);
    }

    @Test
    void two_at_each_of_two_sites_are_enough_with_or_without_a_claim(@TempDir Path folder) throws Exception {
        Protocol<?> stated = ProvedSource.protocol("SiteVoting", 9, folder);
        PidSet quorum = PidSet.ofBits(0b011_011);
        PidSet spread = PidSet.ofBits(0b001_111);

        for (Protocol<?> protocol : List.of(stated, stated.withClaims(Spec::forbidTelling))) {
            LiveSets sets = new LiveSets(protocol, 9);
            assertThat(sets.quorum(PidSet.all(9).minus(quorum))).isEqualTo(4);
            assertThat(sets.quorum(PidSet.all(9).minus(spread))).isEqualTo(5);
            assertThat(sets.isCutOff(PidSet.all(9).minus(spread))).isTrue();
            assertThat(sets.quorum(PidSet.empty())).isEqualTo(5);
        }
    }

    @Test
    void a_live_leader_is_enough_however_late_its_turn_of_several_phases_comes(@TempDir Path folder) throws Exception {
        assertThat(ProgressLine.smallest(7, new LiveSets(ProvedSource.protocol("Term", 7, folder), 7)::areEnough))
                .hasSize(7)
                .allMatch(live -> live.size() == 1);
    }

    @ParameterizedTest
    @CsvSource({
        "broadcast, 011011000, true",
        "relayed,   011011000, true",
        "broadcast, 000001111, false",
        "relayed,   000001111, false"
    })
    void a_synchroniser_goes_on_with_a_minority_only_if_that_is_enough(
            String synchroniser, String bits, boolean isEnough, @TempDir Path folder) throws Exception {
        Protocol<?> protocol = ProvedSource.protocol("SiteVoting", 9, folder);
        String crashes = PidSet.all(9).minus(PidSet.ofBits(Long.parseLong(bits, 2))).stream()
                .map(Object::toString)
                .collect(Collectors.joining(" + "));
        List<SettingLine> keys = Stream.of(
                        "protocol=SiteVoting",
                        "n=9",
                        "timeout=30ms",
                        "crash=" + crashes,
                        "synchroniser=" + synchroniser)
                .map(key -> key.split("=", 2))
                .map(key -> SettingLine.of("", key[0], List.of(key[1])))
                .toList();
        Setting setting = Experiment.of(
                        keys, (name, n) -> protocol, new Models(getClass().getClassLoader(), folder))
                .onlySetting();

        SingleInstance<?> run = SingleInstance.run(setting, protocol, 0, protocol.someInputs(9), () -> false);

        assertThat(run.isDecided()).isEqualTo(isEnough);
        assertThat(run.episode().record().closings(Cause.TIMEOUT) > 0).isEqualTo(isEnough);
    }

    /** The live members are given as bits, with p0 last. */
    @ParameterizedTest
    @CsvSource({
        "SiteVoting,    9, 011011000,   0",
        "SiteVoting,    9, 000011011,   5",
        "Pair,          5,     00011, 200",
        "Confirm,       7,   1111100,   5",
        "LastVoting,    5,     11100,   5",
        "OneThirdRule,  7,   1011101,   5",
        "UniformVoting, 5,     10101, 200"
    })
    void whole_members_decide_a_load_after_the_most_crashes_and_a_split(
            String name, int n, String bits, int splitSeconds, @TempDir Path folder) throws Exception {
        Protocol<?> protocol = ProvedSource.protocol(name, n, folder);
        PidSet live = PidSet.ofBits(Long.parseLong(bits, 2));
        WholeMembers<?> group = new WholeMembers<>(protocol, n);
        group.crashAllBut(live);
        group.separate(
                splitSeconds == 0 ? PidSet.empty() : PidSet.of(live.iterator().next()));
        group.run(Duration.ofSeconds(2));

        for (int instance = 1; instance <= 40; instance++) {
            group.propose(
                    instance, ProgressLinesTest.inputsThatAreGiven(protocol, n).get(0));
            group.run(CrashStory.INTERVAL);
        }
        group.run(Duration.ofSeconds(splitSeconds));
        group.separate(PidSet.empty());
        group.run(Duration.ofSeconds(splitSeconds == 0 ? 1 : 15));

        assertThat(group.results()).isEqualTo(40 * live.size());
    }
}
