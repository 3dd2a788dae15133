package dev.earshot.experiments.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.outcome.SidelinedCount;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.monitor.CutWatch;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.monitor.UnfinishedRun;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The look at what processes have recorded finds what a wrong recovery does. */
class HistoryTest {
    private static final Protocol<ToyLastVoting<Integer>> PROTOCOL = Protocol.of(() -> new ToyLastVoting<Integer>());
    private static final Pid P0 = Pid.of(0);

    @TempDir
    Path folder;

    /** A process that starts with 7, and is back in round 0 with this value; its last turn is cut short. */
    private Recorder<ToyLastVoting<Integer>> recoveredWith(int value) throws IOException {
        History<ToyLastVoting<Integer>> history = new History<>(PROTOCOL);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (int input : List.of(7, value, 99)) {
            ProcessHost<ToyLastVoting<Integer>> host =
                    PROTOCOL.host(1, P0, ProcessHost.Coordinators.rotating(1), ProcessHost.Coins.none());
            host.init(input);
            history.observer(1).resumed(P0, 0, host.process());
            history.write(Traffic.NONE, file);
        }
        Recorder<ToyLastVoting<Integer>> recorder = new Recorder<>(PROTOCOL, List.of(7));
        history.read(
                Files.write(folder.resolve("history"), Arrays.copyOf(file.toByteArray(), file.size() - 1)),
                P0,
                1,
                instance -> recorder);
        return recorder;
    }

    @Test
    void a_state_that_is_not_the_one_before_the_crash_is_found() throws IOException {
        for (int value : List.of(7, 8)) {
            CutWatch<ToyLastVoting<Integer>> watch = new CutWatch<>(PROTOCOL, List.of(7), broken -> {});

            recoveredWith(value).replay(watch);

            assertThat(watch.broken().isPresent()).isEqualTo(value != 7);
        }
    }

    @Test
    void so_is_a_result_that_was_told_and_then_undone() throws IOException {
        Decisions<Object> told = Decisions.of(
                1,
                List.of(new Decisions.Outcome<>(Optional.of(7), 3, Optional.empty(), Optional.empty())),
                Optional.empty());

        assertThatThrownBy(() -> ProcessGroup.recorded(1, Optional.of(told), recoveredWith(7)))
                .hasMessageStartingWith("p0 reported a result that is not in the record");
    }

    @Test
    void the_members_that_a_process_sidelined_reach_the_decisions_and_an_unfinished_run() throws IOException {
        PidSet late = PidSet.of(Pid.of(2));
        History<ToyLastVoting<Integer>> history = new History<>(PROTOCOL);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        history.observer(1).sidelines(P0, late);
        history.write(Traffic.NONE, file);
        Recorder<ToyLastVoting<Integer>> recorder = recoveredWith(7);

        history.read(Files.write(folder.resolve("later"), file.toByteArray()), P0, 1, instance -> recorder);

        Decisions<Object> decisions = Decisions.of(1, List.of(Decisions.Outcome.none()), Optional.empty());
        SidelinedCount once = new SidelinedCount(late, 1);
        assertThat(ResultOrigins.of(decisions.recordedBy(recorder)).sidelined()).isEqualTo(once);
        assertThat(ResultOrigins.of(new UnfinishedRun("stopped", recorder)).sidelined())
                .isEqualTo(once);
    }

    @Test
    void only_a_process_that_was_killed_may_lack_a_result() {
        Decisions<Object> told = Decisions.of(
                1,
                List.of(
                        new Decisions.Outcome<>(Optional.of(7), 3, Optional.empty(), Optional.empty()),
                        Decisions.Outcome.none()),
                Optional.empty());

        assertThat(ProcessGroup.isWhole(told, Set.of(1))).isTrue();
        assertThat(ProcessGroup.isWhole(told, Set.of(0))).isFalse();
    }

    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_replay_without_an_end_is_left_behind() {
        Semaphore never = new Semaphore(0);
        try (Patience patience = new Patience()) {
            assertThat(patience.ends(() -> {}, Duration.ofMinutes(1))).isTrue();
            assertThat(patience.ends(never::acquireUninterruptibly, Duration.ofMillis(1)))
                    .isFalse();
            assertThat(patience.ends(() -> {}, Duration.ofMinutes(1))).isFalse();
        } finally {
            never.release();
        }
    }
}
