package dev.earshot.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.store.DiskStore;
import dev.earshot.log.store.WalEntry;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Accidents of real folders, and the ways out. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogAdminTest {
    private static final Map<String, String> ADDRESSES =
            Map.of("p0", "127.0.0.1:1", "p1", "127.0.0.1:2", "p2", "127.0.0.1:3");

    @TempDir
    Path folder;

    private LocalGroup group() {
        return Logs.quick().directory(folder).local(3);
    }

    private LogAdmin admin(String member) {
        return LogAdmin.of(Logs.quick().directory(folder.resolve(member)), ADDRESSES);
    }

    private LogAdmin.Report recover(String member) {
        return admin(member).recover(member, Map.of("a", new ConcatenatingMachine()));
    }

    /** Leaves "x" in the backup and in the snapshot of p1, and "y" after it. */
    private Path write() {
        try (LocalGroup group = group()) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            Logs.append(logs.get(0), "x");
            LogAdmin.backup(logs.get(1), folder.resolve("backup"));
            Logs.append(logs.get(0), "y");
            logs.forEach(Logs::text);
        }
        return folder.resolve("backup");
    }

    private void setAside(String... members) throws IOException {
        for (String member : members) {
            Files.move(folder.resolve(member), folder.resolve(member + ".aside"));
        }
    }

    private List<Path> files(String member) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(member))) {
            return files.sorted().toList();
        }
    }

    private String flip(String member, String prefix) throws IOException {
        Path file = files(member).stream()
                .filter(it -> it.getFileName().toString().startsWith(prefix))
                .findFirst()
                .orElseThrow();
        byte[] bytes = Files.readAllBytes(file);
        bytes[1] ^= 1;
        return Files.write(file, bytes).getFileName().toString();
    }

    private void assertAllVoteAndHave(String text) {
        try (LocalGroup group = group()) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            logs.forEach(Logs::awaitSeat);
            Logs.append(logs.get(2), "!");
            assertThat(logs).extracting(Logs::text).containsOnly(text + "!");
        }
    }

    @Test
    void a_backup_starts_a_new_group_but_replaces_no_store() throws IOException {
        Path backup = write();
        assertThatThrownBy(() -> admin("p0").restore(backup))
                .hasMessageContaining("exists, and may be newer than the backup");
        setAside("p0", "p1", "p2");

        assertThat(admin("p0").restore(backup).toString())
                .startsWith("log a: restored up to index 1; all later writes are missing");

        assertAllVoteAndHave("x");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void stored_files_that_all_could_read_are_closed_at_the_next_start() throws IOException {
        write();
        List<Path> stored =
                files("p1").stream().filter(file -> file.toFile().length() > 0).toList();
        for (Path file : stored) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        }

        assertAllVoteAndHave("xy");

        assertThat(stored.stream().filter(Files::exists))
                .hasSizeGreaterThan(2)
                .allSatisfy(file -> assertThat(Files.getPosixFilePermissions(file))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------")));
    }

    @Test
    void no_new_group_is_made_while_a_member_listens() throws IOException {
        Path backup = write();
        setAside("p0");
        List<Path> before = files(".");
        try (ServerSocket p2 = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            Map<String, String> addresses = new HashMap<>(ADDRESSES);
            addresses.put("p2", "127.0.0.1:" + p2.getLocalPort());
            Function<String, LogAdmin> at =
                    member -> LogAdmin.of(Logs.quick().directory(folder.resolve(member)), addresses);
            String refusal = "p2 still listens on " + addresses.get("p2") + ", and a new group would end the old one";

            assertThatThrownBy(() -> at.apply("p0").restore(backup)).hasMessageStartingWith(refusal);
            assertThatThrownBy(() -> at.apply("p1").recover("p1", Map.of("a", new ConcatenatingMachine())))
                    .hasMessageStartingWith(refusal);
        }
        assertThat(files(".")).isEqualTo(before);
    }

    @Test
    void a_backup_of_format_1_is_restored_whole() throws IOException {
        try (InputStream frozen = LogAdminTest.class.getResourceAsStream("backup/format-1.backup")) {

            Files.copy(frozen, folder.resolve("backup"));
        }

        admin("p0").restore(folder.resolve("backup"));

        assertAllVoteAndHave("x");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"meta", "segment"})
    void a_damaged_survivor_is_found_out_and_still_starts_a_new_group(String kind) throws IOException {
        write();
        setAside("p0", "p2");
        assertThat(LogAdmin.check(folder.resolve("p1")).isSound()).isTrue();
        String file = flip("p1", kind);
        LogAdmin.Report before = LogAdmin.check(folder.resolve("p1"));

        assertThat(recover("p1").toString())
                .contains("warning: " + file, "recovered up to index 2 in slot ", "; later writes may be missing");

        assertThat(before.isSound()).isFalse();
        assertThat(LogAdmin.check(folder.resolve("p1.old-1"))).hasToString(before.toString());
        assertAllVoteAndHave("xy");
    }

    /** Adds a vote for a command "z" in the next slot, as a crash before the decision leaves it. */
    private void vote(String member) {
        long slot = LogAdmin.check(folder.resolve(member)).slots().get("a") + 1;
        BatchItem chunk =
                RequestChunk.of(5, 0, 1, 0, RequestChunk.Kind.COMMAND, new byte[][] {ConcatenatingMachine.bytes("z")});
        try (DiskStore store = DiskStore.open(
                StorageVolume.of(folder.resolve(member)),
                member,
                Logs.quick().setup(3).identity(),
                () -> 1,
                Runnable::run,
                () -> {},
                1 << 20)) {
            store.append(
                    "a",
                    new WalEntry.Voted(
                            slot,
                            2,
                            new byte[0],
                            List.of(LogBatch.takeover(member), new LogBatch(1, 1, "p0", List.of(chunk)))));
        }
    }

    @Test
    void a_recovery_keeps_what_the_survivor_has_only_voted_for() throws IOException {
        write();
        setAside("p0", "p1");
        vote("p2");

        assertThat(recover("p2").toString()).contains("the writes after index 2 are kept on this member's vote alone");

        assertAllVoteAndHave("xyz");
    }

    @Test
    @Tag("medium")
    void old_folders_cannot_join_the_new_group_not_even_to_repair_a_snapshot() throws IOException {
        write();
        recover("p0");
        flip("p1", "snapshot");

        try (LocalGroup group = group()) {
            ReplicatedLog<ConcatenatingMachine> survivor = group.host(0).open("a", new ConcatenatingMachine());

            assertThat(Logs.failure(
                            group.host(1).open("a", new ConcatenatingMachine()).stopped()))
                    .hasMessageContaining("this folder has no seat in the log of p0");
            assertThat(Logs.failure(
                            group.host(2).open("a", new ConcatenatingMachine()).stopped()))
                    .hasMessageContaining("p0 is in a new group");
            assertThat(Logs.text(survivor)).isEqualTo("xy");
        }
    }

    @Test
    @Tag("medium")
    void a_second_new_group_from_one_log_stops_when_it_meets_the_first() throws IOException {
        Path backup = write();
        recover("p1");
        setAside("p0", "p2");
        admin("p0").restore(backup);

        try (LocalGroup group = group()) {
            ReplicatedLog<ConcatenatingMachine> survivor = group.host(1).open("a", new ConcatenatingMachine());
            Logs.awaitSeat(group.host(2).open("a", new ConcatenatingMachine()));
            Logs.append(survivor, "!");

            assertThat(Logs.failure(
                            group.host(0).open("a", new ConcatenatingMachine()).stopped()))
                    .hasMessageContaining("is in another group that was restored or recovered from the same log");
            assertThat(Logs.text(survivor)).isEqualTo("xy!");
        }
    }

    @Test
    @Tag("medium")
    void a_refused_recovery_changes_nothing() throws IOException {
        write();
        try (LocalGroup group = group()) {
            assertThatThrownBy(() -> recover(group.host(0).name())).hasMessageContaining("is in use");
        }
        String snapshot = flip("p1", "snapshot");
        List<Path> before = files(".");

        assertThatThrownBy(() -> admin("p0").recover("p0", Map.of()))
                .hasMessageStartingWith("the folder has the logs [a]");
        assertThatThrownBy(() -> admin("p0").recover("p2", Map.of()))
                .hasMessageContaining("belongs to the member 'p0'");
        assertThatThrownBy(() -> recover("p1"))
                .hasMessage(
                        snapshot
                                + " at offset 0 fails its checksum; keep the folder, and recover from another member or restore a backup");

        assertThat(files(".")).isEqualTo(before);
        assertAllVoteAndHave("xy");
        assertThat(LogAdmin.check(folder.resolve("p1")).isSound()).isTrue();
    }

    @Test
    @Tag("medium")
    void a_copy_of_the_latest_folder_takes_part() throws IOException {
        write();
        setAside("p1");
        Path copy = Files.createDirectory(folder.resolve("p1"));
        for (Path file : files("p1.aside")) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }

        assertAllVoteAndHave("xy");
    }

    @Test
    @Tag("medium")
    void a_client_saves_a_log_of_several_pieces_although_its_snapshot_has_rotted() throws IOException {
        GroupConfig one = GroupConfig.read(Loopback.write(folder, 1, ""));
        String large = "x".repeat(400_000);
        try (LogHost host = Logs.steady().firstStart(true).join(one, "p0");
                LogClient client =
                        LogClient.builder().patience(Duration.ofMinutes(5)).connect(one, "a")) {
            Logs.append(host.open("a", new ConcatenatingMachine()), large);
            LogAdmin.backup(client, folder.resolve("backup"));
            flip("journal/p0-log", "snapshot");

            LogAdmin.backup(client, folder.resolve("backup"));

            assertThat(LogAdmin.check(folder.resolve("journal/p0-log")).isSound())
                    .isTrue();
            assertThat(LogAdmin.diagnose(client)).isEmpty();
        }
        admin("p0").restore(folder.resolve("backup"));
        assertAllVoteAndHave(large);
    }

    @Test
    void a_backup_replaces_only_an_earlier_one_of_its_log() throws IOException {
        Path backup = write();
        byte[] before = Files.readAllBytes(backup);

        try (LocalGroup group = Logs.quick().inMemory().local(1)) {
            ReplicatedLog<ConcatenatingMachine> stranger =
                    group.open("a", ConcatenatingMachine::new).get(0);
            assertThatThrownBy(() -> LogAdmin.backup(stranger, backup))
                    .hasMessage(
                            backup
                                    + " is the backup of another log, or of this one before a restore or recovery, and may be its last copy; name another file, or give earshot log backup --replace");
        }
        assertThat(backup).hasBinaryContent(before);
        long slot = LogAdmin.check(backup).slots().get("a");
        try (LocalGroup group = group()) {
            assertThat(LogAdmin.backup(
                                    group.open("a", ConcatenatingMachine::new).get(0), backup)
                            .slots()
                            .get("a"))
                    .isGreaterThan(slot);
        }
    }
}
