package dev.earshot.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.earshot.log.LogException.Reason;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.core.RefusedException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogClientTest {
    private static final byte[] EMPTY = {};
    private static final byte[] HUGE = {1};

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<LogHost> hosts = new ArrayList<>();

    /** Counts its commands, and answers with the count. A command of one byte has an answer beyond the limit. */
    private static final class Counter implements StateMachine {
        private final IntConsumer before;
        private int count;

        Counter(IntConsumer before) {
            this.before = before;
        }

        @Override
        public byte[] apply(byte[] command) {
            before.accept(++count);
            return command.length == 1 ? new byte[(64 << 20) + 1] : query(EMPTY);
        }

        @Override
        public byte[] query(byte[] query) {
            if (query.length > 0) {
                throw new IllegalArgumentException("a counter has no keys");
            }
            return ByteBuffer.allocate(Integer.BYTES).putInt(count).array();
        }

        @Override
        public Snapshot snapshot() {
            int captured = count;
            return out -> new DataOutputStream(out).writeInt(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            count = new DataInputStream(in).readInt();
        }
    }

    @AfterEach
    void end() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
        hosts.forEach(LogHost::close);
    }

    private static GroupConfig group(Path folder, int n, String more) throws IOException {
        return GroupConfig.read(Loopback.write(folder, n, more));
    }

    private void start(GroupConfig group, IntConsumer beforeEachCommand) {
        start(group, group.processes(), beforeEachCommand);
    }

    private void start(GroupConfig group, List<String> names, IntConsumer beforeEachCommand) {
        for (String name : names) {
            LogHost host = LogHost.builder()
                    .inMemory()
                    .timeout(Duration.ofMillis(400))
                    .notices(line -> {})
                    .join(group, name);
            hosts.add(host);
            host.open("counter", new Counter(beforeEachCommand));
        }
    }

    private LogClient kept(LogClient client) {
        opened.add(client);
        return client;
    }

    private LogClient clientOf(int member) {
        return kept(LogClient.builder()
                .patience(Duration.ofMinutes(1))
                .connect(List.of(hosts.get(member).address()), "counter"));
    }

    private static int count(CompletableFuture<Result<byte[]>> answer) {
        return ByteBuffer.wrap(answer.join().value()).getInt();
    }

    private static LogException failure(CompletableFuture<?> future, Reason reason, boolean mayHaveBeenApplied) {
        LogException failure = (LogException)
                Objects.requireNonNull(catchThrowable(future::join).getCause());
        assertThat(failure.reason()).as(failure.getMessage()).isEqualTo(reason);
        assertThat(failure.mayHaveBeenApplied()).isEqualTo(mayHaveBeenApplied);
        return failure;
    }

    /** Appends so many commands, about a hundred to a chunk, and sees each applied once and in order. */
    private static void appendAll(LogClient client, int commands) {
        byte[] command = new byte[2600];
        List<CompletableFuture<Result<byte[]>>> answers = IntStream.range(0, commands)
                .mapToObj(i -> client.append(command))
                .toList();

        assertThat(answers.stream().mapToInt(LogClientTest::count).toArray())
                .isEqualTo(IntStream.rangeClosed(1, commands).toArray());
        assertThat(count(client.query(Read.LINEARIZABLE, EMPTY))).isEqualTo(commands);
    }

    @Test
    void a_client_appends_queries_and_is_told_what_is_refused(@TempDir Path folder) throws IOException {
        start(group(folder, 1, ""), count -> {});
        LogClient client = clientOf(0);

        assertThat(count(client.append(EMPTY))).isEqualTo(1);
        assertThat(count(client.append(new byte[1 << 20]))).isEqualTo(2);

        for (Read guarantee : Read.values()) {
            assertThat(count(client.query(guarantee, EMPTY))).isEqualTo(2);
        }
        assertThat(client.status().join().appliedIndex()).isEqualTo(2);
        assertThat(failure(client.query(Read.LINEARIZABLE, new byte[1]), Reason.REFUSED, false))
                .hasMessage("the query is refused: a counter has no keys");
        assertThat(failure(client.remove("p7"), Reason.REFUSED, false))
                .hasMessage("p7 is not a member; the members are p0");
        failure(client.append(new byte[(1 << 20) + 1]), Reason.TOO_LARGE, false);
        assertThat(count(client.append(EMPTY))).isEqualTo(3);
    }

    @Test
    void a_client_may_reuse_the_array_of_a_command(@TempDir Path folder) throws IOException {
        start(group(folder, 1, ""), count -> {});
        ReplicatedLog<ConcatenatingMachine> log = hosts.get(0).open("text", new ConcatenatingMachine());
        LogClient client = kept(LogClient.connect(List.of(hosts.get(0).address()), "text"));
        String letters = "abcdefghijklmnopqrstuvwxyz";
        byte[] buffer = new byte[1];

        List<CompletableFuture<?>> answers = new ArrayList<>();
        for (byte letter : ConcatenatingMachine.bytes(letters)) {
            buffer[0] = letter;
            answers.add(client.append(buffer));
        }
        answers.forEach(CompletableFuture::join);

        assertThat(Logs.text(log)).isEqualTo(letters);
    }

    @Test
    @Tag("slow")
    void commands_whose_answers_are_lost_with_their_member_are_applied_once(@TempDir Path folder) throws IOException {
        AtomicBoolean hasFailed = new AtomicBoolean();
        start(group(folder, 3, ""), count -> {
            if (count == 450 && !hasFailed.getAndSet(true)) {
                throw new IllegalStateException("the first member to get here, the leader, stops");
            }
        });

        appendAll(clientOf(0), 2000);

        assertThat(hasFailed).isTrue();
    }

    @Test
    @Tag("slow")
    void a_client_that_came_before_the_founding_leaves_a_leader_that_is_silent(@TempDir Path folder)
            throws IOException {
        AtomicBoolean hasPaused = new AtomicBoolean();
        Semaphore resume = new Semaphore(0);
        opened.add(resume::release);
        IntConsumer pause = count -> {
            if (count == 450 && !hasPaused.getAndSet(true)) {
                resume.acquireUninterruptibly();
            }
        };
        GroupConfig group = group(folder, 3, "");
        start(group, List.of("p0"), pause);
        LogClient client = clientOf(0);
        assertThat(client.status().join().members()).isEmpty();
        start(group, List.of("p1", "p2"), pause);

        appendAll(client, 2000);

        assertThat(hasPaused).isTrue();
    }

    @Test
    @Tag("slow")
    void a_client_changes_the_members_and_outlives_the_only_one_that_it_was_given(@TempDir Path folder)
            throws IOException {
        start(group(folder, 4, ""), count -> {});
        LogClient client = clientOf(3);

        client.addLearner("p2", "").join();
        client.handOver("p1").join();
        client.remove("p3").join();
        client.addVoter("p2", hosts.get(2).address()).join();
        hosts.get(3).close();

        appendAll(client, 10);
        assertThat(client.status().join().members().stream().map(LogStatus.Member::name))
                .containsExactly("p0", "p1", "p2");
    }

    @Test
    @Tag("slow")
    void a_client_of_a_group_file_uses_tls(@TempDir Path folder) throws IOException {
        GroupConfig group = group(folder, 1, "tls {}");
        group.makeTestCertificates();
        start(group, count -> {});

        appendAll(kept(LogClient.connect(group, "counter")), 200);
    }

    @Test
    @Tag("slow")
    void an_answer_beyond_the_limit_fails_and_the_session_that_it_evicts_goes_on(@TempDir Path folder)
            throws IOException {
        start(group(folder, 1, ""), count -> {});
        LogClient idle = clientOf(0);
        assertThat(count(idle.append(EMPTY))).isEqualTo(1);

        LogException failure = failure(clientOf(0).append(HUGE), Reason.TOO_LARGE, true);

        assertThat(failure).hasMessageStartingWith("the command was applied at index 2, but ");
        assertThat(idle.append(EMPTY).handle((answer, thrown) -> thrown).join())
                // only a command that was repeated, on a slow machine, has an unknown outcome
                .satisfiesAnyOf(
                        thrown -> assertThat(thrown).isNull(),
                        thrown -> assertThat(((LogException) thrown).reason()).isEqualTo(Reason.EVICTED));
        assertThat(count(idle.append(EMPTY))).isBetween(3, 4);
    }

    @Test
    void without_a_member_calls_fail_by_patience_by_their_bytes_or_at_close() throws IOException {
        try (ServerSocket deaf = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            List<String> address = List.of("127.0.0.1:" + deaf.getLocalPort());
            LogClient hasty =
                    kept(LogClient.builder().patience(Duration.ofMillis(20)).connect(address, "counter"));
            LogClient small = kept(LogClient.builder().pendingBytes(1000).connect(address, "counter"));

            assertThat(failure(hasty.append(EMPTY), Reason.TIMEOUT, false))
                    .hasMessageStartingWith("the log 'counter' gave no answer for 20 ms: ");
            failure(hasty.status(), Reason.TIMEOUT, false);
            CompletableFuture<?> waiting = small.append(new byte[600]);
            failure(small.append(new byte[600]), Reason.OVERLOADED, false);
            small.close();
            failure(waiting, Reason.STOPPED, false);
            failure(small.status(), Reason.STOPPED, false);
        }
    }

    @Test
    void an_address_that_is_not_loopback_needs_tls() {
        // a client connects only when it is used
        assertThatThrownBy(() -> LogClient.connect(List.of("member.invalid:7400"), "counter"))
                .isInstanceOf(RefusedException.class)
                .hasMessage("member.invalid:7400 is not a loopback address, and there is no TLS: anybody could"
                        + " answer in a member's place; give the builder tls(...), or call insecure()");
    }
}
