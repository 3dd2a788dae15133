package dev.earshot.log;

import static dev.earshot.log.ConcatenatingMachine.bytes;
import static dev.earshot.log.Logs.append;
import static dev.earshot.log.Logs.await;
import static dev.earshot.log.Logs.failure;
import static dev.earshot.log.Logs.quick;
import static dev.earshot.log.Logs.steady;
import static dev.earshot.log.Logs.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.LogException.Reason;
import dev.earshot.log.example.Counter;
import dev.earshot.runtime.core.RefusedException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Requests, their order, their limits and their thread. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("FutureReturnValueIgnored")
class LocalGroupTest {
    @Test
    void the_first_example_runs() {
        PrintStream out = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            Counter.main(new String[0]);
        } finally {
            System.setOut(out);
        }

        assertThat(printed.toString(UTF_8).strip()).isEqualTo("5 at 1, read 5");
    }

    @Test
    void a_command_at_any_member_gets_its_answer_and_index_and_each_read_keeps_its_guarantee() {
        try (LocalGroup group = LocalGroup.of(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            for (int i = 0; i < 3; i++) {
                Result<byte[]> result = logs.get(i).append(bytes(i + ",")).join();

                assertThat(result.index()).isEqualTo(i + 1);
                assertThat(result.value()).asString(UTF_8).isEqualTo(Integer.toString(2 * i + 2));
                Result<String> seen = new Result<>("0,1,2,".substring(0, 2 * i + 2), i + 1);
                assertThat(logs.get(i)
                                .read(Read.STALE, ConcatenatingMachine::text)
                                .join())
                        .isEqualTo(seen);
                for (ReplicatedLog<ConcatenatingMachine> log : logs) {
                    assertThat(log.read(Read.LEASE, ConcatenatingMachine::text).join())
                            .isEqualTo(seen);
                    assertThat(log.read(Read.LINEARIZABLE, ConcatenatingMachine::text)
                                    .join())
                            .isEqualTo(seen);
                }
            }
        }
    }

    @Test
    void the_commands_of_each_thread_are_applied_once_and_in_the_order_of_its_calls() {
        try (LocalGroup group = LocalGroup.of(3)) {
            ReplicatedLog<Counter> log = group.open("a", Counter::new).get(1);
            List<CompletableFuture<List<Long>>> threads = IntStream.range(0, 3)
                    .mapToObj(thread -> CompletableFuture.supplyAsync(
                            () -> IntStream.range(0, 2_000).mapToObj(i -> log.append(new byte[] {1})).toList().stream()
                                    .map(future -> future.join().index())
                                    .toList(),
                            work -> new Thread(work).start()))
                    .toList();

            Set<Long> all = new HashSet<>();
            for (CompletableFuture<List<Long>> thread : threads) {
                assertThat(thread.join()).isSorted();
                all.addAll(thread.join());
            }
            assertThat(all).hasSize(6_000);
            assertThat(log.status().appliedIndex()).isEqualTo(6_000);
        }
    }

    @Test
    void commands_that_arrive_during_a_step_share_a_slot() {
        try (LocalGroup group = steady().local(3)) {
            ReplicatedLog<ConcatenatingMachine> log =
                    group.open("a", ConcatenatingMachine::new).get(0);
            append(log, "first");
            long slot = log.status().slot();

            Runnable release = Logs.block(log);
            IntStream.range(0, 99).forEach(i -> log.append(bytes("x")));
            CompletableFuture<Result<byte[]>> last = log.append(bytes("x"));
            release.run();

            assertThat(last.join().index()).isEqualTo(101);
            assertThat(log.status().slot()).isEqualTo(slot + 1);
        }
    }

    @Test
    void a_command_from_a_callback_does_not_overtake_an_earlier_one_of_another_thread() {
        try (LocalGroup group = LocalGroup.of(3)) {
            ReplicatedLog<ConcatenatingMachine> log =
                    group.open("a", ConcatenatingMachine::new).get(0);
            Runnable release = Logs.block(log);
            CompletableFuture<?> whileDraining = log.read(Read.STALE, machine -> log.append(bytes("2")));
            CompletableFuture<?> last = log.append(bytes("1")).thenCompose(first -> {
                CompletableFuture.runAsync(() -> log.append(bytes("3")), work -> new Thread(work).start())
                        .join();
                return log.append(bytes("4"));
            });
            release.run();
            CompletableFuture.allOf(whileDraining, last).join();

            assertThat(text(log)).isEqualTo("1234");
        }
    }

    @Test
    void a_wait_on_the_thread_of_the_log_throws_and_the_log_goes_on() {
        try (LocalGroup group = LocalGroup.of(1)) {
            ReplicatedLog<ConcatenatingMachine> log =
                    group.open("a", ConcatenatingMachine::new).get(0);
            List<Throwable> thrown = new ArrayList<>();
            log.read(Read.STALE, machine -> {
                        CompletableFuture<Long> stage = log.append(bytes("x")).thenApply(Result::index);
                        thrown.add(assertThatThrownBy(stage::join).actual());
                        thrown.add(assertThatThrownBy(stage::get).actual());
                        thrown.add(assertThatThrownBy(() -> stage.get(1, TimeUnit.DAYS))
                                .actual());
                        thrown.add(assertThatThrownBy(() -> group.open("b", ConcatenatingMachine::new))
                                .actual());
                        return log.status();
                    })
                    .join();

            assertThat(thrown)
                    .hasSize(4)
                    .allSatisfy(
                            it -> assertThat(it)
                                    .isInstanceOf(IllegalStateException.class)
                                    .hasMessage(
                                            "this call would wait on the log's own thread, which runs callbacks and the state"
                                                    + " machine; chain with thenCompose, or move to another thread with thenApplyAsync"));
            assertThat(append(log, "y")).isEqualTo(2);
        }
    }

    @Test
    void a_command_of_one_mebibyte_is_applied_and_a_larger_one_is_refused_with_the_limit() {
        try (LocalGroup group = LocalGroup.of(3)) {
            List<ReplicatedLog<Counter>> logs = group.open("a", Counter::new);
            LogException refusal = failure(logs.get(1).append(new byte[(1 << 20) + 1]));

            assertThat(refusal).hasMessage("the command has 1048577 bytes, and the limit is 1048576 (1 MiB); split it");
            assertThat(refusal.reason()).isEqualTo(Reason.TOO_LARGE);
            assertThat(refusal.mayHaveBeenApplied()).isFalse();
            assertThat(logs.get(1).append(new byte[1 << 20]).join().index()).isEqualTo(1);
        }
    }

    @Test
    void beyond_the_pending_bytes_a_command_fails_at_once_and_is_never_applied() {
        try (LocalGroup group = LogHost.builder().pendingBytes(500).local(3)) {
            ReplicatedLog<ConcatenatingMachine> log =
                    group.open("a", ConcatenatingMachine::new).get(0);
            Runnable release = Logs.block(log);
            log.append(bytes("a"));
            CompletableFuture<?> admitted = log.append(bytes("b"));
            CompletableFuture<?> refused = log.append(bytes("c"));
            boolean failedAtOnce = refused.isCompletedExceptionally();
            release.run();
            admitted.join();

            assertThat(failedAtOnce).isTrue();
            assertThat(failure(refused).reason()).isEqualTo(Reason.OVERLOADED);
            assertThat(failure(refused).mayHaveBeenApplied()).isFalse();
            assertThat(failure(refused))
                    .hasMessage("too many requests wait at p0: the limit is 500 bytes; try again when some have"
                            + " completed, or raise pendingBytes");
            assertThat(text(log)).isEqualTo("ab");
            assertThat(append(log, "alone".repeat(200))).isEqualTo(3);
        }
    }

    @Test
    void without_a_majority_a_command_times_out_with_an_unknown_outcome_and_only_stale_reads_work() {
        try (LocalGroup group = quick().patience(Duration.ofMillis(20)).local(3)) {
            ReplicatedLog<ConcatenatingMachine> log =
                    group.open("a", ConcatenatingMachine::new).get(0);
            group.stop(1);
            group.stop(2);
            CompletableFuture<?> read = log.read(Read.LINEARIZABLE, ConcatenatingMachine::text);
            LogException timeout = failure(log.append(bytes("x")));

            assertThat(List.of(timeout.reason(), failure(read).reason())).containsOnly(Reason.TIMEOUT);
            assertThat(timeout.mayHaveBeenApplied()).isTrue();
            assertThat(failure(read).mayHaveBeenApplied()).isFalse();
            assertThat(log.read(Read.STALE, ConcatenatingMachine::text).join()).isEqualTo(new Result<>("", 0));
            await(log, status -> status.leader().isEmpty());
        }
    }

    @Test
    void a_query_that_throws_fails_alone_and_a_command_that_throws_stops_its_log_only() {
        try (LocalGroup group = LocalGroup.of(1)) {
            ReplicatedLog<ConcatenatingMachine> log =
                    group.open("a", ConcatenatingMachine::new).get(0);
            ReplicatedLog<ConcatenatingMachine> other =
                    group.open("b", ConcatenatingMachine::new).get(0);

            assertThatThrownBy(log.read(Read.LINEARIZABLE, it -> it.text.charAt(7))::join)
                    .hasCauseInstanceOf(IndexOutOfBoundsException.class);
            assertThat(append(log, "x")).isEqualTo(1);
            assertThat(failure(log.append(bytes("throw"))).mayHaveBeenApplied()).isTrue();
            assertThat(failure(log.stopped())).hasMessageContaining("ArithmeticException: planted");
            assertThat(log.status().stopped()).isPresent();
            assertThat(failure(log.read(Read.STALE, ConcatenatingMachine::text)))
                    .hasMessageContaining("planted");
            assertThat(failure(log.append(bytes("y"))).mayHaveBeenApplied()).isFalse();
            assertThat(append(other, "z")).isEqualTo(1);
        }
    }

    @Test
    void closing_completes_what_waits_refuses_the_rest_and_leaves_no_thread() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        LocalGroup group = steady().local(3);
        ReplicatedLog<ConcatenatingMachine> log =
                group.open("a", ConcatenatingMachine::new).get(2);
        CompletableFuture<Result<byte[]>> waiting = log.append(bytes("x"));

        group.close();
        group.close();
        log.close();

        assertThat(waiting.join().index()).isEqualTo(1);
        assertThat(log.status().appliedIndex()).isEqualTo(1);
        assertThat(List.of(log.stopped(), group.host(0).stopped()))
                .allSatisfy(it -> assertThat(it).isCompleted());
        assertThat(failure(log.append(bytes("y")))).hasMessage("the log 'a' is closed at p2");
        assertThat(failure(log.append(bytes("y"))).mayHaveBeenApplied()).isFalse();
        assertThatThrownBy(() -> group.host(0).open("b", new ConcatenatingMachine()))
                .isInstanceOf(RefusedException.class)
                .hasMessage("cannot open a log: p0 is closed");
        assertThatThrownBy(group::add).hasMessage("the group is closed");
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !before.contains(thread))
                .noneMatch(thread -> thread.getName().startsWith("earshot-log"));
    }

    @Test
    void a_group_can_be_closed_from_a_callback() {
        LocalGroup group = LocalGroup.of(3);
        ReplicatedLog<ConcatenatingMachine> log =
                group.open("a", ConcatenatingMachine::new).get(0);

        log.read(Read.LINEARIZABLE, machine -> {
                    group.close();
                    return 0;
                })
                .join();

        assertThat(group.host(2).stopped().join()).isNull();
    }

    @Test
    void status_and_metrics_show_leader_indexes_and_lag() {
        MeterRegistry registry = new SimpleMeterRegistry();
        try (LocalGroup group = steady().meters(registry).local(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            append(logs.get(0), "x");
            logs.get(0).handOver("p1").join();
            long index = append(logs.get(1), "y");
            LogStatus status = logs.get(1).status();

            assertThat(status.isLeader()).isTrue();
            assertThat(List.of(status.commitIndex(), status.appliedIndex(), status.lag(), status.leaderChanges()))
                    .containsExactly(index, index, 0L, 1L);
            assertThat(status.members()).extracting(LogStatus.Member::name).containsExactly("p0", "p1", "p2");
            assertThat(List.of("leader", "commit.index", "applied.index", "lag", "leader.changes", "host.leading"))
                    .map(name -> (long) measure(registry, name, "p1"))
                    .containsExactly(1L, index, index, 0L, 1L, 1L);
            assertThat(measure(registry, "leader", "p0")).isZero();
            assertThat(measure(registry, "host.pending.bytes", "p1")).isZero();
        }
        assertThat(registry.getMeters()).isEmpty();
    }

    static double measure(MeterRegistry registry, String name, String member) {
        return registry.get("earshot.log." + name)
                .tag("member", member)
                .meter()
                .measure()
                .iterator()
                .next()
                .getValue();
    }

    @Test
    @Tag("slow")
    void a_thousand_logs_share_one_thread_and_a_bounded_number_of_meters() {
        MeterRegistry registry = new SimpleMeterRegistry();
        try (LocalGroup group = steady().meters(registry).local(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = IntStream.range(0, 1_000)
                    .mapToObj(i ->
                            group.open("log-" + i, ConcatenatingMachine::new).get(i % 3))
                    .toList();
            logs.stream().map(log -> log.append(bytes(log.name()))).toList().forEach(CompletableFuture::join);

            assertThat(logs).allMatch(log -> text(log).equals(log.name()));
            assertThat(logs.stream()
                            .map(log -> log.read(Read.STALE, it -> Thread.currentThread())
                                    .join()
                                    .value())
                            .distinct())
                    .hasSize(1);
            assertThat(measure(registry, "host.logs", "p0")).isEqualTo(1_000);
            assertThat(registry.getMeters()).hasSize(3 * (7 + 100 * 5));
        }
    }
}
