package dev.earshot.log;

import static dev.earshot.log.Logs.append;
import static dev.earshot.log.Logs.await;
import static dev.earshot.log.Logs.awaitSeat;
import static dev.earshot.log.Logs.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.protocols.consensus.UniformVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hosts on loopback with folders, and what is refused. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogHostTest {
    private final List<LogHost> hosts = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        hosts.forEach(LogHost::close);
        hosts.clear();
    }

    private static LogHost.Builder builder() {
        return Logs.quick().timeout(Duration.ofMillis(500));
    }

    private GroupConfig group(int n, String more) throws IOException {
        return GroupConfig.read(Loopback.write(folder, n, more));
    }

    private ReplicatedLog<ConcatenatingMachine> open(LogHost host) {
        hosts.add(host);
        return host.open("a", new ConcatenatingMachine());
    }

    private List<ReplicatedLog<ConcatenatingMachine>> start(LogHost.Builder builder, GroupConfig group) {
        return group.processes().stream()
                .map(name -> open(builder.join(group, name)))
                .toList();
    }

    @Test
    @Tag("slow")
    void three_hosts_keep_large_commands_over_a_restart_replace_a_disk_and_leave_no_thread() throws IOException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        GroupConfig group = group(3, "");
        String large = "x".repeat(ReplicatedLog.MAX_COMMAND_BYTES);
        LogHost.Builder builder = builder().snapshotBytes(1 << 20);
        List<ReplicatedLog<ConcatenatingMachine>> logs = start(builder.firstStart(true), group);
        append(logs.get(1), large);
        append(logs.get(2), "a");
        logs.forEach(log -> await(log, status -> status.snapshotSlot() > 0));
        close();

        Files.move(folder.resolve("journal/p2-log"), folder.resolve("lost"));
        logs = start(builder.firstStart(false), group);
        awaitSeat(logs.get(2));
        logs.get(2).handOver("p2").join();
        hosts.get(0).close();
        append(logs.get(2), "b");

        assertThat(text(logs.get(2)).equals(large + "ab")).isTrue();
        assertThat(logs.get(2).read(Read.STALE, it -> it.restores).join().value())
                .isPositive();
        close();
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !before.contains(thread))
                .noneMatch(thread -> thread.getName().startsWith("earshot"));
    }

    @Test
    @Tag("slow")
    void members_with_tls_and_their_own_protocol_add_a_member_that_their_files_do_not_list() throws IOException {
        GroupConfig group = group(3, "tls {}");
        group.makeTestCertificates();
        Map<String, String> addresses = new TreeMap<>();
        List<ReplicatedLog<ConcatenatingMachine>> logs = new ArrayList<>();
        for (int p = 0; p < 3; p++) {
            addresses.put("p" + p, "127.0.0.1:" + group.members().get(p).port());
        }
        for (String name : group.processes()) {
            Map<String, String> known = new TreeMap<>(addresses);
            known.keySet().removeIf(other -> other.equals("p2") && !name.equals("p2"));
            logs.add(open(builder()
                    .timeout(Duration.ofSeconds(2))
                    .protocol(LastVoting::new)
                    .tls(group.name(), group.keys(name).orElseThrow())
                    .directory(folder.resolve(name))
                    .firstStart(!name.equals("p2"))
                    .join(known, name)));
        }
        append(logs.get(1), "a");

        logs.get(0).addVoter("p2", addresses.get("p2")).join();
        awaitSeat(logs.get(2));
        append(logs.get(2), "b");

        assertThat(text(logs.get(0))).isEqualTo("ab");
    }

    @Test
    void a_host_listens_on_its_bind_which_needs_tls_beyond_loopback() throws IOException {
        GroupConfig group = group(1, "");
        int port = group.members().get(0).port();
        Map<String, String> alone = Map.of("p0", "127.0.0.2:" + port);

        hosts.add(builder().inMemory().bind("127.0.0.1").join(alone, "p0"));

        assertThatThrownBy(() -> builder().join(group, "p0")).hasMessageStartingWith("cannot listen on 127.0.0.1:");
        assertThatThrownBy(() -> builder().inMemory().bind("0.0.0.0").join(alone, "p0"))
                .hasMessageStartingWith("0.0.0.0:" + port + " is not a loopback address, and there is no TLS");
        assertThatThrownBy(() -> builder().bind("127.0.0.1").join(group, "p0"))
                .hasMessage("a group file gives each member its own bind; leave out bind(...)");
    }

    @Tag("medium")
    @Test
    void a_state_machine_that_leaves_an_interrupt_set_does_not_stop_the_host() throws IOException {
        ReplicatedLog<ConcatenatingMachine> log =
                start(builder().firstStart(true), group(1, "")).get(0);

        var appended = log.read(Read.STALE, machine -> {
            Thread.currentThread().interrupt();
            return log.append(ConcatenatingMachine.bytes("a"));
        });

        assertThat(appended.join().value().join().index()).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    void the_metrics_port_of_a_group_file_is_served() throws IOException {
        Path file = Loopback.write(folder, 1, "");
        int port = GroupConfig.read(file).members().get(0).clientPort();
        Files.writeString(file, Files.readString(file).replace("client-port", "client-port = 1, metrics-port"));
        append(start(builder().firstStart(true), GroupConfig.read(file)).get(0), "a");

        try (InputStream in =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            assertThat(new String(in.readAllBytes(), UTF_8))
                    .contains("earshot_log_applied_index{log=\"a\",member=\"p0\"} 1.0")
                    .containsPattern("earshot_log_host_syncs_total\\{member=\"p0\"} [1-9]");
        }
    }

    @Test
    @Tag("slow")
    void a_start_that_is_refused_frees_its_port_and_folder() throws IOException {
        GroupConfig group = group(2, "");
        Path own = folder.resolve("own");
        LogHost first = builder().directory(own).firstStart(true).join(group, "p0");
        hosts.add(first);

        assertThatThrownBy(() -> builder().join(group, "p0"))
                .isInstanceOf(RefusedException.class)
                .hasMessageStartingWith("cannot listen on 127.0.0.1:");
        assertThatThrownBy(() -> builder().directory(own).join(group, "p1")).isInstanceOf(RefusedException.class);
        first.close();
        assertThatThrownBy(
                        () -> builder().directory(own).protocol(LastVoting::new).join(group, "p0"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("LastVoting");
        assertThatThrownBy(
                        () -> builder().directory(folder.resolve("group.conf")).join(group, "p0"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("group.conf");
        ReplicatedLog<ConcatenatingMachine> log =
                open(builder().directory(own).firstStart(true).join(group, "p0"));
        open(builder().firstStart(true).join(group, "p1"));
        assertThat(append(log, "a")).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void a_host_is_refused_without_a_folder_without_tls_and_without_its_address() throws IOException {
        String noFolder = "p0 has no folder for its logs; give the builder directory(...), or call inMemory() if"
                + " the logs may be lost";
        GroupConfig group = group(1, "journal = none");
        Map<String, String> one =
                Map.of("p0", "127.0.0.1:" + group.members().get(0).port());

        assertRefused(() -> builder().join(group, "p0"), noFolder);
        assertRefused(() -> builder().join(one, "p0"), noFolder);
        assertRefused(() -> builder().inMemory().join(one, "p1"), "there is no address of 'p1', only of [p0]");
        // the wildcard address is not literally loopback, and would reach this machine only
        String wildcard = "0.0.0.0:" + group.members().get(0).clientPort();
        String noTls = wildcard + " is not a loopback address, and there is no TLS: anybody could vote and append;"
                + " give the builder tls(...), or call insecure()";
        assertRefused(() -> builder().inMemory().join(Map.of("p0", wildcard), "p0"), noTls);
        ReplicatedLog<ConcatenatingMachine> log = open(builder().inMemory().join(one, "p0"));
        assertRefused(() -> log.addVoter("p1", wildcard).join(), noTls);
        assertRefused(
                () -> hosts.get(0).open("a", new ConcatenatingMachine()),
                "the log a was opened before; a member opens each log once");
        assertThat(append(log, "a")).isEqualTo(1);
    }

    @Test
    void a_protocol_that_restricts_its_inputs_is_refused() {
        Protocol<LastVoting<Integer>> plain = Protocol.of(LastVoting<Integer>::new);
        Protocol<LastVoting<Integer>> restricted = plain.withClaims(spec -> {
            spec.include(plain.spec(), name -> true);
            spec.given("nobody has decided", g -> g.none(p -> p.decided()));
        });

        builder().protocol(plain).setup(3);

        assertThatThrownBy(() -> builder().protocol(restricted))
                .hasMessage(
                        "LastVoting cannot decide the slots of a log: it is claimed to be safe only given"
                                + " \"nobody has decided\", and a log has arbitrary inputs; remove that from its claims, and verify it");
    }

    private static void assertRefused(ThrowingCallable call, String message) {
        assertThatThrownBy(call).isInstanceOf(RefusedException.class).hasMessage(message);
    }

    @Test
    void an_algorithm_whose_results_are_not_told_is_refused() {
        Protocol<OneThirdRule<LogBatch>> own = Protocol.of(OneThirdRule<LogBatch>::new);
        Protocol<?> harmed = own.withOwnClaims(spec -> {
            spec.include(own.spec(), name -> true);
            spec.step(
                    "only who hears many decides",
                    (before, after) -> before.forAll(
                            p -> p.decided() || !after.at(p).decided() || 2 * before.heardCount(p) > before.n()));
        });

        assertThatThrownBy(() -> SlotProtocol.of(harmed))
                .isInstanceOf(ProtocolException.class)
                .hasMessageEndingWith(
                        "its claims do not allow for that; add spec.allowTelling() to them, and verify it");
    }

    @Test
    void bad_settings_and_names_are_refused_with_what_is_allowed() {
        assertIllegal(() -> builder().timeout(Duration.ZERO), "timeout is 0s; it must be from 10 ms to 1 hour");
        assertIllegal(() -> builder().patience(Duration.ofDays(366)), "it must be from 10 ms to 365 days");
        assertIllegal(() -> builder().clockDrift(Double.NaN), "clockDrift is NaN; it must be from 0 to 0.5");
        assertIllegal(() -> builder().snapshotBytes(0), "snapshotBytes is 0; it must be positive");
        assertIllegal(() -> builder().pendingBytes(-1), "pendingBytes is -1; it must be positive");
        assertIllegal(() -> LocalGroup.of(65), "the number of members is 65; it must be from 1 to 64");
        assertIllegal(() -> builder().join(Map.of("p0", "nowhere"), "p0"), "'nowhere' is not an address");
        assertIllegal(() -> builder().join(Map.of("a", "[::1]:1", "b", "[::1]:1"), "a"), "it must be its own");
        assertThatThrownBy(() -> builder().protocol(UniformVoting::new))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("UniformVoting cannot decide the slots of a log");
        try (LocalGroup group = LocalGroup.of(2)) {
            ConcatenatingMachine shared = new ConcatenatingMachine();
            ReplicatedLog<ConcatenatingMachine> log =
                    group.open("a", ConcatenatingMachine::new).get(0);

            assertIllegal(
                    () -> group.open("a\nb", ConcatenatingMachine::new),
                    "'a?b' is not a valid log name; use 1 to 255 ASCII");
            assertIllegal(() -> group.open("b", () -> shared), "each member needs a state machine of its own");
            assertIllegal(() -> log.addVoter("client", "local:3").join(), "'client' is not a valid member name");
            assertThatThrownBy(() -> log.append(null).join()).hasMessage("the command is null");
        }
    }

    private static void assertIllegal(ThrowingCallable call, String part) {
        assertThatThrownBy(call).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(part);
    }
}
