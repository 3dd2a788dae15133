package dev.earshot.protocols.recovery;

import static dev.earshot.protocols.recovery.SuspectingGroup.first;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.faults.LinkSet;
import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rounds that stop waiting for silent processes. All times are virtual milliseconds. */
class SuspicionTest {
    private static final RoundPolicy POLICY =
            RoundPolicy.of(TimeoutPolicy.backoff(Duration.ofMillis(100), 2, Duration.ofSeconds(2)));
    private static final PidSet P0 = first(1);

    private static SuspectingGroup<?> group(String name, int n) {
        return group(name, n, POLICY);
    }

    private static SuspectingGroup<?> group(String name, int n, RoundPolicy policy) {
        return new SuspectingGroup<>(Catalog.find(name).orElseThrow().load(n, Map.of()), n, policy, 1);
    }

    /** The table on a dead member in benchmarks/README.md. */
    @ParameterizedTest
    @CsvSource({
        "LastVoting,      3, 1, 25,  325, 25",
        "LastVoting,      7, 2, 25, 1769, 25",
        "ShortLastVoting, 3, 1, 19,  319, 19",
        "Paxos,           3, 1, 13,  319, 19",
        "OneThirdRule,    4, 1, 13,  107, 13"
    })
    void with_suspected_processes_dead_latency_is_within_one_and_a_half_times_that_of_a_whole_group(
            String name, int n, int dead, long whole, long waiting, long suspecting) {
        PidSet down = first(dead);
        SuspectingGroup<?> group =
                group(name, n).crash(down).allSuspect(down).start().runUntil(50);

        assertThat(group(name, n).start().runUntil(50).latency()).isEqualTo(whole);
        assertThat(group(name, n).crash(down).start().runUntil(2_000).latency()).isEqualTo(waiting);
        assertThat(group.decided).hasSize(n - dead);
        assertThat(group.latency()).isEqualTo(suspecting).isLessThanOrEqualTo(whole * 3 / 2);
        assertThat(group.timeouts()).isZero();
        assertThat(group.members).as("nobody lingers for the dead").allMatch(member -> member.live() == 0);
    }

    @Test
    void the_coordinator_of_a_plain_process_is_the_one_that_its_rounds_wait_for() {
        SuspectingGroup<?> group = new SuspectingGroup<>(Protocol.of(() -> new ToyLastVoting<Integer>()), 3, POLICY, 1);

        assertThat(group.crash(P0).allSuspect(P0).start().runUntil(50).latency())
                .isEqualTo(25);
    }

    @Test
    void an_instance_that_waits_goes_on_when_the_suspicion_comes() {
        SuspectingGroup<?> group = group("LastVoting", 3).crash(P0).start().runUntil(40);

        assertThat(group.allSuspect(P0).runUntil(99).latency()).isEqualTo(65);
    }

    @Test
    void a_process_that_speaks_again_is_waited_for_at_once() {
        // p0 sends its first message and dies; two others are no quorum, so only suspicion could close their next round
        SuspectingGroup<?> group =
                group("OneThirdRule", 3).allSuspect(P0).start().runUntil(2).crash(P0);

        assertThat(group.runUntil(50).closedOnSuspicion()).containsOnly(0L);
        assertThat(group.allSuspect(P0).runUntil(50).closedOnSuspicion()).containsExactly(0L, 1L, 1L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UniformVoting", "ChandraToueg", "FloodMin", "ThreePhaseCommit"})
    void an_algorithm_with_assumptions_on_heard_of_sets_runs_as_if_nobody_were_suspected(String name) {
        RoundPolicy policy = POLICY.acknowledgingSynchrony();
        SuspectingGroup<?> group =
                group(name, 3, policy).crash(P0).allSuspect(P0).start().runUntil(5_000);

        assertThat(group.closedOnSuspicion()).containsOnly(0L);
        assertThat(group.decided)
                .isNotEmpty()
                .isEqualTo(group(name, 3, policy).crash(P0).start().runUntil(5_000).decided);
    }

    @Test
    void rounds_that_are_to_last_their_timeout_do_so() {
        SuspectingGroup<?> group = group("LastVoting", 3, POLICY.withClosing(Closing.TIMEOUT_ONLY));

        assertThat(group.crash(P0).allSuspect(P0).start().runUntil(1_000).closedOnSuspicion())
                .containsOnly(0L);
    }

    @Test
    void a_member_that_is_cut_off_waits_for_its_timeouts() {
        SuspectingGroup<?> group = group("LastVoting", 4).crash(first(2)).allSuspect(first(2));

        assertThat(group.start().runUntil(1_000).closedOnSuspicion()).containsOnly(0L);
    }

    @Test
    void a_majority_that_cannot_decide_hastens_a_phase_for_each_process_and_no_more() {
        SuspectingGroup<?> group =
                group("OneThirdRule", 3).crash(P0).allSuspect(P0).start().runUntil(99);

        assertThat(group.closedOnSuspicion()).containsExactly(0L, 3L, 3L);
    }

    /** Each coordinator is suspected by a process that does not hear it, and that hastens into the next phase. */
    @ParameterizedTest
    @CsvSource({"LastVoting, 5, 3", "Paxos, 5, 3", "Paxos, 5, 4", "Paxos, 3, 1", "Paxos, 3, 2"})
    void a_ring_of_one_way_cuts_starves_nobody(String name, int n, int step) {
        SuspectingGroup<?> group = group(name, n);
        for (int p = 0; p < n; p++) {
            PidSet unheard = PidSet.of(Pid.of((p + step) % n));
            group.faults.cut(new LinkSet(unheard, PidSet.of(Pid.of(p))));
            group.suspect(p, unheard);
        }

        assertThat(group.start().runUntil(10_000).decided).hasSize(n);
    }

    @ParameterizedTest
    @CsvSource({"LastVoting, true", "UniformVoting, true", "FloodSet, false"})
    void a_member_that_regains_a_majority_begins_its_back_off_anew_unless_safety_depends_on_it(
            String name, boolean anew) {
        SuspectingGroup<?> group = group(name, 3, POLICY.acknowledgingSynchrony());
        group.faults.partition();
        group.allSuspect(first(3)).start().runUntil(anew ? 1_000 : 150);
        long before = group.members.get(0).nextTick();

        group.allSuspect(PidSet.empty()).runUntil(anew ? 1_000 : 150);

        assertThat(group.members.get(0).nextTick()).isEqualTo(anew ? 1_100 * SuspectingGroup.MS : before);
    }

    @Test
    @Tag("heavy")
    void suspicions_at_random_break_no_claim_of_the_catalogue() {
        long hastened = 0;
        for (Entry entry : Catalog.entries()) {
            for (int seed = 0; seed < 30 && entry.synchrony() != Spec.Synchrony.SYNCHRONOUS; seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                int n = 3 + seed % 3;
                SuspectingGroup<?> group = group(entry.name(), n).start();
                group.faults.loss(0.1);
                for (int time = 0; time < 300; time += 1 + random.nextInt(6)) {
                    Pid p = Pid.of(random.nextInt(n));
                    group.runUntil(time)
                            .suspect(
                                    p.index(),
                                    PidSet.ofBits(random.nextInt(1 << n)).without(p));
                }
                group.watch.finish();

                assertThat(group.watch.broken())
                        .as("%s, seed %d", entry.name(), seed)
                        .isEmpty();
                hastened += group.closedOnSuspicion().get(0);
            }
        }
        assertThat(hastened).isGreaterThan(100);
    }
}
