package dev.earshot.log;

import static dev.earshot.log.ConcatenatingMachine.bytes;
import static dev.earshot.log.Logs.append;
import static dev.earshot.log.Logs.await;
import static dev.earshot.log.Logs.awaitSeat;
import static dev.earshot.log.Logs.failure;
import static dev.earshot.log.Logs.quick;
import static dev.earshot.log.Logs.steady;
import static dev.earshot.log.Logs.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.LogException.Reason;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.specs.PidSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members that crash, return, differ, come and go. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MembersTest {
    @TempDir
    Path folder;

    @Test
    void a_silent_leader_is_replaced_and_a_command_that_waited_is_applied_once() {
        try (LocalGroup group = quick().local(3)) {
            replaceTheLeader(group);
        }
    }

    @Test
    @Tag("slow")
    void last_voting_decides_the_slots() {
        try (LocalGroup group =
                quick().protocol(LastVoting::new).directory(folder).local(3)) {
            replaceTheLeader(group);
        }
    }

    @Test
    @Tag("slow")
    void the_one_third_rule_decides_the_slots() {
        try (LocalGroup group = quick().protocol(OneThirdRule::new).local(4)) {
            replaceTheLeader(group);
        }
    }

    @Test
    void a_change_that_would_stop_the_log_is_refused() {
        try (LocalGroup group = quick().local(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            append(logs.get(0), "a");
            group.stop(2);
            for (ReplicatedLog<ConcatenatingMachine> log : logs.subList(0, 2)) {
                await(log, status -> !status.members().get(2).reachable());
            }

            assertThat(failure(logs.get(0).remove("p1")))
                    .hasMessage(
                            "taking the vote of p1 would stop the log, because no majority of the other voters would"
                                    + " be up; first start or remove p2");
            assertThat(failure(logs.get(1).handOver("p2")))
                    .hasMessage("p2 is down, so it cannot lead; start it, or choose another voter");
            assertThat(failure(logs.get(1).handOver("p2")).reason()).isEqualTo(LogException.Reason.REFUSED);
            logs.get(1).remove("p2").join();
            assertThat(logs.get(1).status().members()).hasSize(2);
        }
    }

    @Test
    void of_two_removals_at_once_that_together_would_stop_the_log_one_is_refused() {
        try (LocalGroup group = quick().local(4)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            append(logs.get(0), "a");
            group.stop(3);
            for (ReplicatedLog<ConcatenatingMachine> log : logs.subList(0, 3)) {
                await(log, status -> !status.members().get(3).reachable());
            }

            Runnable release = Logs.block(logs.get(0));
            List<CompletableFuture<?>> removals =
                    List.of(logs.get(1).remove("p1"), logs.get(2).remove("p2"));
            release.run();

            assertThat(removals.stream()
                            .map(it -> it.handle((done, thrown) -> thrown).join()))
                    .filteredOn(Objects::nonNull)
                    .singleElement()
                    .asString()
                    .contains("would stop the log");
            append(logs.get(0), "b");
            assertThat(text(logs.get(0))).isEqualTo("ab");
        }
    }

    private static void replaceTheLeader(LocalGroup group) {
        List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
        append(logs.get(0), "a");
        CompletableFuture<?> waiting = logs.get(2).append(bytes("b"));
        group.stop(0);
        waiting.join();
        append(logs.get(1), "c");

        assertThat(text(logs.get(2))).isEqualTo("abc");
        await(
                logs.get(1),
                status -> status.leader().filter(name -> !name.equals("p0")).isPresent());
        assertThat(text(group.restart(0).open("a", new ConcatenatingMachine()))).isEqualTo("abc");
    }

    @Test
    void a_leader_that_is_closed_hands_over_without_a_timeout() {
        try (LocalGroup group = steady().local(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            logs.forEach(log -> append(log, "x"));

            group.host(0).close();

            assertThat(logs.get(0).status().leaderChanges()).isEqualTo(1);
            append(logs.get(1), "y");
            assertThat(text(logs.get(2))).isEqualTo("xxxy");
        }
    }

    @Test
    void a_learner_is_added_and_promoted_and_the_leader_is_removed() {
        try (LocalGroup group = quick().local(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            append(logs.get(0), "a");
            LogHost host = group.add();
            ReplicatedLog<ConcatenatingMachine> added = host.open("a", new ConcatenatingMachine());

            logs.get(1).addLearner("p3", host.address()).join();
            assertThat(text(added)).isEqualTo("a");
            assertThat(failure(added.handOver("p3"))).hasMessage("p3 does not vote, so it cannot lead");
            added.addVoter("p3", "").join();
            awaitSeat(added);
            added.remove("p0").join();
            group.stop(0);
            group.stop(1);
            append(added, "b");

            assertThat(text(logs.get(2))).isEqualTo("ab");
            assertThat(added.status().members())
                    .extracting(LogStatus.Member::name)
                    .containsExactly("p1", "p2", "p3");
            assertThat(failure(added.remove("p0")).reason()).isEqualTo(Reason.REFUSED);
        }
    }

    @Test
    void a_member_with_a_new_disk_catches_up_and_votes_again() {
        try (LocalGroup group = quick().local(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            append(logs.get(1), "a");

            ReplicatedLog<ConcatenatingMachine> replaced = group.restart(2).open("a", new ConcatenatingMachine());
            awaitSeat(replaced);
            // it is answered once all earlier changes are in effect
            replaced.handOver("p2").join();
            group.stop(0);
            append(replaced, "b");

            assertThat(text(logs.get(1))).isEqualTo("ab");
        }
    }

    @Test
    void the_only_founder_of_a_log_that_has_grown_joins_it_with_a_new_disk() {
        try (LocalGroup group = steady().local(1)) {
            ReplicatedLog<ConcatenatingMachine> first = group.host(0).open("a", new ConcatenatingMachine());
            append(first, "a");
            LogHost host = group.add();
            ReplicatedLog<ConcatenatingMachine> added = host.open("a", new ConcatenatingMachine());
            first.addVoter("p1", host.address()).join();
            awaitSeat(added);
            added.addLearner("p0", "").join();

            assertThat(text(group.restart(0).open("a", new ConcatenatingMachine())))
                    .isEqualTo("a");
            assertThat(append(group.open("b", ConcatenatingMachine::new).get(0), "b"))
                    .isEqualTo(1);
        }
    }

    @Test
    @Tag("slow")
    void a_command_from_the_callback_of_a_read_that_timed_out_times_out_too() {
        try (LocalGroup group = quick().patience(Duration.ofMillis(600)).local(1)) {
            group.host(0).open("a", new ConcatenatingMachine());
            ReplicatedLog<ConcatenatingMachine> alone = group.add().open("a", new ConcatenatingMachine());
            await(alone, status -> !status.members().isEmpty());
            group.stop(0);

            CompletableFuture<?> command = alone.read(Read.LINEARIZABLE, machine -> new byte[0])
                    .exceptionallyCompose(timeout -> alone.append(bytes("a")));

            assertThat(failure(command)).matches(it -> it.reason() == Reason.TIMEOUT && it.mayHaveBeenApplied());
        }
    }

    @Test
    void a_member_whose_state_differs_stops_and_says_so() {
        List<String> notices = new CopyOnWriteArrayList<>();
        try (LocalGroup group = quick().notices(notices::add).local(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            append(logs.get(2), "");
            logs.get(2)
                    .read(Read.STALE, machine -> machine.text.append("planted"))
                    .join();
            append(logs.get(0), "a");

            assertThat(failure(logs.get(2).stopped())).hasMessageContaining("the state of p2 differs from that of");
            assertThat(notices).anyMatch(line -> line.startsWith("p2") && line.contains("the state of p2 differs"));
            append(logs.get(1), "b");
            assertThat(text(logs.get(0))).isEqualTo("ab");
        }
    }

    @Test
    @Tag("slow")
    void the_log_goes_on_while_a_snapshot_is_written_and_restarts_from_it() {
        CountDownLatch writing = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        LogHost.Builder builder = quick().directory(folder).snapshotBytes(1);
        try (LocalGroup group = builder.local(1)) {
            ReplicatedLog<ConcatenatingMachine> log = group.host(0).open("a", new ConcatenatingMachine() {
                @Override
                public boolean snapshotsInBackground() {
                    return true;
                }

                @Override
                public Snapshot snapshot() {
                    Snapshot captured = super.snapshot();
                    return out -> {
                        writing.countDown();
                        await(released);
                        captured.writeTo(out);
                    };
                }
            });
            append(log, "a");
            await(writing);
            append(log, "b");
            assertThat(log.status().snapshotSlot()).isZero();
            released.countDown();
        }

        try (LocalGroup group = builder.local(1)) {
            ReplicatedLog<ConcatenatingMachine> log =
                    group.open("a", ConcatenatingMachine::new).get(0);

            assertThat(text(log)).isEqualTo("ab");
            assertThat(log.read(Read.STALE, it -> it.restores).join().value()).isEqualTo(1);
        }
    }

    @Test
    void a_failure_within_a_step_stops_the_host_which_says_why() {
        List<String> notices = new CopyOnWriteArrayList<>();
        LogHost.Builder builder = LogInternals.observe(quick().notices(notices::add), FullDisk::new);
        try (LocalGroup group = builder.local(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            String why = "p2 has stopped: the disk is full";

            assertThat(failure(logs.get(2).append(bytes("a"))))
                    .hasMessage(why)
                    .matches(LogException::mayHaveBeenApplied);
            assertThat(failure(group.host(2).stopped())).hasMessage(why).hasRootCauseInstanceOf(IOException.class);
            assertThat(failure(logs.get(2).stopped())).hasMessage(why);
            assertThat(failure(logs.get(2).append(bytes("b")))).hasMessage(why).matches(it -> !it.mayHaveBeenApplied());
            assertThat(notices).contains(why);
            append(logs.get(1), "c");
            assertThat(text(logs.get(0))).isEqualTo("ac");
        }
    }

    /** Throws as a store would, when p2 is about to apply its own command. */
    private record FullDisk(String member) implements SlotObserver {
        @Override
        public void started(String log, long slot, int n, int process, Object input) {}

        @Override
        public void resumed(String log, long slot, int process, int round) {}

        @Override
        public void closed(String log, long slot, int process, int round, PidSet heard, Object[] state) {}

        @Override
        public void committed(String log, long slot, LogBatch value, boolean own) {
            if (member.equals("p2") && value.parts().stream().anyMatch(RequestChunk.class::isInstance)) {
                throw new UncheckedIOException("the disk is full", new IOException());
            }
        }
    }
}
