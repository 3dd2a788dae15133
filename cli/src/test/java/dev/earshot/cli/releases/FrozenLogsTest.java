package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogAdmin;
import dev.earshot.log.LogHost;
import dev.earshot.log.LogInternals;
import dev.earshot.log.LogStatus;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.service.kv.KeyValueStore;
import dev.earshot.log.service.resp.KeyValueService;
import dev.earshot.log.service.resp.RespAccessPolicy;
import dev.earshot.log.service.resp.RespServer;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.specs.net.RawRespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The folders are opened by local groups, which never dial the addresses that the folders hold. */
class FrozenLogsTest {
    /** Times to live count from here, which is after the log's time and before the deadlines. */
    private static final Clock LATER = Clock.fixed(Instant.parse("2100-01-01T00:00:00Z"), ZoneOffset.UTC);

    /** Asks for all that WriteStore.java has written. */
    private static final String[] SECOND_FORMAT = {
        "MGET early changed kept lock deleted ballast expired",
        "DBSIZE",
        "PEXPIRETIME early",
        "PEXPIRETIME kept",
        "INCR token"
    };

    @TempDir
    Path folder;

    private final ScheduledExecutorService operator = Executors.newSingleThreadScheduledExecutor();

    /** Unpacks the folders of a group, under the names that a local group gives them. */
    private Path unpack(FrozenRelease release, String group) throws IOException {
        try (ZipFile zip = new ZipFile(release.file("logs.zip").toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                if (entry.getName().startsWith(group + "/")) {
                    Path file = folder.resolve(entry.getName().replace("-log/", "/"));
                    Files.createDirectories(file.getParent());
                    Files.copy(zip.getInputStream(entry), file);
                }
            }
        }
        var unused =
                operator.scheduleWithFixedDelay(() -> confirm(folder.resolve(group)), 0, 50, TimeUnit.MILLISECONDS);
        return folder.resolve(group);
    }

    /** An unpacked folder is a copy, and its member takes the operator's answer only while it runs. */
    private static void confirm(Path group) {
        try (DirectoryStream<Path> members = Files.newDirectoryStream(group, Files::isDirectory)) {
            for (Path member : members) {
                Files.write(member.resolve(".moved"), new byte[0]);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterEach
    void dismissOperator() throws InterruptedException {
        operator.shutdown();
        assertThat(operator.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
    }

    private static List<String> released(String program) throws IOException {
        return FrozenRelease.THIRD.returned(program);
    }

    @Tag("slow")
    @Test
    void a_program_that_is_compiled_again_goes_on_with_the_folders_of_its_own_protocol() throws Exception {
        List<String> twice = released("LocalLog").stream()
                .map(line -> line.replace("defgh", "defghdefgh"))
                .toList();

        assertThat(FrozenRelease.run(FrozenRelease.THIRD.compiled(), "LocalLog", unpack(FrozenRelease.THIRD, "thirds")))
                .isEqualTo(twice)
                .isNotEqualTo(released("LocalLog"));
    }

    @Test
    void folders_of_a_crash_under_load_have_each_acknowledged_command_once_and_in_order() throws Exception {
        assertThat(FrozenRelease.run(
                        FrozenRelease.FOURTH.file("classes.jar"), "Load", unpack(FrozenRelease.FOURTH, "load")))
                .isEqualTo(FrozenRelease.FOURTH.returned("Load"));
    }

    /** The default protocol wrote store format 1, and the one with mutable fields format 2. */
    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"default", "aliased"})
    void folders_with_sessions_and_changes_of_members_have_their_commands_and_roles(String group) throws Exception {
        assertThat(FrozenRelease.run(
                        FrozenRelease.SEVENTH.file("classes.jar"), "Membership", unpack(FrozenRelease.SEVENTH, group)))
                .isEqualTo(FrozenRelease.SEVENTH.returned("Membership"));
    }

    /** p0 was removed, p1 was stopped before the last two writes, and the others were killed. */
    @Tag("medium")
    @Test
    void the_folders_of_a_key_value_store_have_its_keys_deadlines_and_members() throws IOException {
        LogHost.Builder builder = quiet(unpack(FrozenRelease.THIRD, "kv"));
        try (LocalGroup group = builder.local(4)) {
            List<KeyValueStore> stores =
                    List.of(new KeyValueStore(), new KeyValueStore(), new KeyValueStore(), new KeyValueStore());
            List<ReplicatedLog<KeyValueStore>> logs = group.open(KeyValueStore.LOG, stores.iterator()::next);

            for (int p = 1; p <= 3; p++) {
                assertThat(replies(
                                logs.get(p),
                                stores.get(p),
                                "MGET early changed binary lease later deleted ballast expired",
                                "DBSIZE",
                                "PTTL early",
                                "PTTL lease",
                                "PTTL later",
                                "INCR count"))
                        .as("at p%d", p)
                        .containsExactly(
                                "*8 $1 1 $2 34 $4 \0\377\r\n $5 early $4 late $-1 $-1 $-1",
                                ":6",
                                ":-1",
                                ":851630301432",
                                ":851630372129",
                                ":" + (5 + p));
                assertThat(logs.get(p).status().members())
                        .map(LogStatus.Member::address)
                        .containsExactly("127.0.0.1:23711", "127.0.0.1:23712", "127.0.0.1:23713");
            }
            // p3 must vote
            group.stop(2);
            assertThat(replies(logs.get(1), stores.get(1), "INCR count")).containsExactly(":9");
        }
    }

    /** The group crashed. Its snapshots and segments have transactions and conditional writes. */
    @Tag("medium")
    @Test
    void folders_of_level_2_have_their_level_keys_and_deadlines() throws IOException {
        Path folders = unpack(FrozenRelease.SIXTH, "kv");
        for (int p = 0; p < 3; p++) {
            assertThat(LogAdmin.check(folders.resolve("p" + p)).isSound()).isTrue();
        }

        try (LocalGroup group = quiet(folders).local(3)) {
            List<KeyValueStore> stores = List.of(new KeyValueStore(), new KeyValueStore(), new KeyValueStore());
            List<ReplicatedLog<KeyValueStore>> logs = group.open(KeyValueStore.LOG, stores.iterator()::next);

            for (int p = 0; p < 3; p++) {
                assertThat(replies(logs.get(p), stores.get(p), SECOND_FORMAT))
                        .as("at p%d", p)
                        .containsExactly(
                                "*7 $1 1 $2 34 $1 4 $3 bob $-1 $-1 $-1", ":5", ":-1", ":6000000000000", ":" + (3 + p));
                assertThat(LogInternals.level(logs.get(p))).isGreaterThanOrEqualTo(2);
            }
        }
    }

    /** The backup was taken before the lock changed hands. */
    @Tag("medium")
    @Test
    void a_backup_is_restored_with_its_keys_and_deadlines() throws IOException {
        Path backup = FrozenRelease.SIXTH.file("kv.backup");
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 1, ""));
        LogHost.Builder builder = quiet(folder.resolve("restored"));

        assertThat(LogAdmin.check(backup).slots()).containsExactly(Map.entry(KeyValueStore.LOG, 37L));
        LogAdmin.of(builder, group).restore(backup);

        try (LogHost host = builder.join(group, "p0")) {
            KeyValueStore store = new KeyValueStore();

            assertThat(replies(host.open(KeyValueStore.LOG, store), store, SECOND_FORMAT))
                    .containsExactly(
                            "*7 $1 1 $2 34 $1 4 $3 ann $-1 $-1 $-1", ":5", ":5000000000000", ":6000000000000", ":2");
        }
    }

    private static LogHost.Builder quiet(Path directory) {
        return LogHost.builder()
                .patience(Duration.ofMinutes(2))
                .notices(line -> {})
                .directory(directory);
    }

    private static List<String> replies(ReplicatedLog<KeyValueStore> log, KeyValueStore store, String... requests)
            throws IOException {
        KeyValueService service =
                new KeyValueService(log, store, Read.LINEARIZABLE, LATER, () -> 0, () -> true, true, Long.MAX_VALUE);
        RespAccessPolicy access =
                new RespAccessPolicy(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null, "secret");
        try (RespServer server = new RespServer(service, access);
                RawRespClient wire = RawRespClient.loggedIn(server.port(), "secret")) {
            List<String> replies = new ArrayList<>();
            // one at a time, since a read in a pipeline with a write counts from the log's time
            for (String request : requests) {
                replies.addAll(wire.ask(request));
            }
            return replies;
        }
    }

    /** Its figures are of the log's code, which may improve. */
    @Tag("slow")
    @Test
    void an_experiment_on_a_compiled_protocol_has_the_columns_and_rows_that_it_had() throws IOException {
        String arguments = "log experiment library.Thirds --n 4 --runs 2 --duration 200ms --crash-leader 100ms"
                + " --timeout 20ms --csv runs.csv --classpath classes.jar";
        FrozenRelease.THIRD.copy("classes.jar", folder);
        List<String> frozen = Files.readAllLines(FrozenRelease.THIRD.file("log-experiment.csv"));

        CommandResult ran = CommandResult.in(folder, (Object[]) arguments.split(" "));

        assertThat(ran.exit()).as(ran.err()).isZero();
        List<String> lines = Files.readAllLines(folder.resolve("runs.csv"));
        assertThat(lines.get(0).split(",")).startsWith(frozen.get(0).split(","));
        assertThat(protocolsAndSeeds(lines)).isEqualTo(protocolsAndSeeds(frozen));
    }

    private static List<List<String>> protocolsAndSeeds(List<String> lines) {
        return lines.stream()
                .map(line -> List.of(line.split(",")).subList(0, 2))
                .toList();
    }
}
