package dev.earshot.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.GroupHost;
import dev.earshot.runtime.faults.LinkSet;
import dev.earshot.runtime.node.MemberHost;
import dev.earshot.runtime.sim.SimulationHost;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members, simulations and groups in one JVM suspect the same processes after the same faults. */
@NullMarked
class FailureDetectorTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final PidSet NOBODY = PidSet.empty();
    private static final List<PidSet> NO_SUSPICION = List.of(NOBODY, NOBODY, NOBODY);

    /** A fault, whom p0, p1 and p2 then suspect, and what ends it. */
    @SuppressWarnings("ImmutableEnumChecker") // the lambdas capture nothing, and the list is a copy
    enum Story {
        CRASH(host -> host.crash(2), host -> host.restart(2), set(2), set(2), NOBODY),
        PAUSE(host -> host.pause(2, 3600 * SECOND), Story::reboot, set(2), set(2), NOBODY),
        PARTITION(host -> host.faults().isolate(3, Pid.of(2)), Story::heal, set(2), set(2), set(0, 1)),
        LOSS_OF_ALL_IT_SENDS(host -> host.faults().loss(from(2, 0, 1), 1), Story::heal, set(2), set(2), NOBODY),
        DEAFNESS(host -> host.faults().cut(from(2, 0, 1).reversed()), Story::heal, NOBODY, NOBODY, set(0, 1)),
        ONE_DEAD_LINK(host -> host.faults().cut(from(2, 0)), Story::heal, NOBODY, NOBODY, NOBODY);

        private final Consumer<DetectorHost> fault;
        private final Consumer<DetectorHost> repair;
        private final List<PidSet> suspected;

        Story(Consumer<DetectorHost> fault, Consumer<DetectorHost> repair, PidSet... suspected) {
            this.fault = fault;
            this.repair = repair;
            this.suspected = List.of(suspected);
        }

        private static void heal(DetectorHost host) {
            host.faults().heal();
        }

        private static void reboot(DetectorHost host) {
            host.crash(2);
            host.restart(2);
        }
    }

    private static PidSet set(int... processes) {
        return PidSet.of(Arrays.stream(processes).mapToObj(Pid::of).toArray(Pid[]::new));
    }

    private static LinkSet from(int sender, int... receivers) {
        return new LinkSet(set(sender), set(receivers));
    }

    @ParameterizedTest
    @EnumSource
    void members_and_simulations_suspect_alike(Story story) {
        Stream.of(new MemberHost(), new SimulationHost(false), new SimulationHost(true))
                .forEach(host -> check(story, host));
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource
    void and_so_does_a_group_on_akka(Story story) {
        try (DetectorHost host = new GroupHost()) {
            check(story, host);
        }
    }

    private static void check(Story story, DetectorHost host) {
        story.fault.accept(host);
        if (!host.isReal()) {
            assertSuspects(host, 900, NO_SUSPICION);
        }
        assertSuspects(host, host.isReal() ? 1300 : 400, story.suspected);

        story.repair.accept(host);
        assertSuspects(host, 300, NO_SUSPICION);
    }

    /** In real time the answer may come late, by any amount. */
    private static void assertSuspects(DetectorHost host, int millis, List<PidSet> expected) {
        List<PidSet> suspected = host.suspectedAfter(millis);
        for (int left = 3000; host.isReal() && !suspected.equals(expected) && left > 0; left--) {
            suspected = host.suspectedAfter(100);
        }
        assertThat(suspected).as(host.getClass().getSimpleName()).isEqualTo(expected);
    }

    @Test
    void a_process_that_has_paused_reads_its_heartbeats_before_it_judges() {
        for (DetectorHost host : List.of(new MemberHost(), new SimulationHost(false))) {
            host.pause(2, 3 * SECOND);

            assertSuspects(host, 2999, List.of(set(2), set(2), NOBODY));
            assertThat(host.suspectedAfter(1).get(2)).isEqualTo(NOBODY);
            assertSuspects(host, 10, NO_SUSPICION);
        }
    }

    /** The detector of p0 among five, which for two seconds has heard only p1, which hears everybody. */
    private static FailureDetector hearingOnlyOne(boolean isCutOff) {
        FailureDetector detector = new FailureDetector(5, 0, SECOND, missing -> isCutOff, 0);
        detector.heard(1, 2 * SECOND);
        detector.update(2 * SECOND);
        return detector;
    }

    @Test
    void only_a_process_that_is_cut_off_ignores_what_its_peers_hear() {
        FailureDetector connected = hearingOnlyOne(false);

        assertThat(hearingOnlyOne(true).suspected()).isEqualTo(set(2, 3, 4));
        assertThat(connected.suspected()).isEqualTo(NOBODY);

        connected.reported(1, set(3));

        assertThat(connected.suspected()).isEqualTo(set(3));
    }

    @Test
    void a_report_that_changes_all_the_time_waits_for_the_next_beat() {
        FailureDetector detector = new FailureDetector(2, 0, 0, missing -> false, 0);
        for (int now = 1; now <= 100; now++) {
            detector.update(now);
            detector.heard(1, now);
        }
        detector.update(101);

        assertThat(detector.report()).isEqualTo(NOBODY);

        detector.endBeat(101);

        assertThat(detector.report()).isEqualTo(set(1));
    }
}
