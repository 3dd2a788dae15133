package dev.earshot.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.LogHost;
import dev.earshot.log.service.kv.KeyValueStore;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.specs.net.RawRespClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogCommandTest {
    @TempDir
    Path folder;

    private final List<AutoCloseable> running = new ArrayList<>();

    @AfterEach
    void end() throws Exception {
        for (AutoCloseable each : running) {
            each.close();
        }
    }

    private Ran log(String arguments) {
        return Ran.in(folder, ("log " + arguments).split(" "));
    }

    private void refused(String arguments, String message) {
        Ran ran = log(arguments);

        assertThat(ran.err().replace(folder + "/", "")).isEqualTo("error: " + message + "\n");
        assertThat(ran.out()).isEmpty();
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void bad_options_are_refused_before_anything_is_started_or_stored() throws IOException {
        Loopback.write(folder, 3, "");
        Files.writeString(folder.resolve("password"), "secret\n");
        Files.writeString(folder.resolve("empty"), "\n");
        String serve = "serve group.conf p1 --port 0 ";

        assertThat(log("").err()).startsWith("error: no command is given; the commands are local, serve, ");
        refused("serve group.conf p3", "the group 'local' has no process 'p3'; it has p0, p1, p2");
        refused(serve + "--timeout 9ms", "--timeout is 9ms; give one from 10ms to 3600s");
        refused(serve + "--reads fast", "--reads is 'fast'; give linearizable, lease or stale");
        refused(serve + "--tls-key key.pem", "TLS needs both --tls-certificate and --tls-key");
        refused(serve + "--password-file empty", "empty is empty; put the password there, on one line");
        refused(
                serve + "--bind 0.0.0.0 --password-file password",
                "--bind 0.0.0.0 is not loopback, so others could read and write the store; add --tls-certificate and --tls-key");
        refused(
                serve + "--first-start",
                "the group has no TLS, so any user of this machine could read and write the store through the port for"
                        + " members; add the line tls {} to its file and make test certificates with earshot"
                        + " certificates, or give --insecure");
        refused("local --port 65534", "--port is 65534; give one from 1 to 65533, or 0 for a free one");
        refused(
                "members group.conf remov p1",
                "unknown change 'remov'; did you mean remove? The changes are add, learner, remove, lead");
        refused("members group.conf add", "add needs a member, as in: add p2");
        assertThat(folder.resolve("journal")).doesNotExist();
    }

    @Test
    @Tag("slow")
    void members_are_shown_and_changed() throws IOException {
        Path four = Loopback.write(folder, 4, "");
        List<String> lines = new ArrayList<>(Files.readAllLines(four));
        lines.remove(lines.indexOf("]") - 1);
        GroupConfig three = GroupConfig.read(Files.write(folder.resolve("three.conf"), lines));
        String group = "group.conf --patience 2m ";
        for (String name : three.processes()) {
            join(three, name);
        }
        assertThat(log("members three.conf --patience 2m lead p1").exit()).isZero();
        join(GroupConfig.read(four), "p3");

        assertThat(log("members " + group + "learner p3").out()).containsPattern("p3 +127.0.0.1:\\d+ +learner");
        assertThat(log("members " + group + "add p3").out()).containsPattern("p3 +127.0.0.1:\\d+ +(voter|joining)");
        assertThat(log("members " + group + "remove p2").out())
                .doesNotContain("p2 ")
                .contains("members=3");
        assertThat(log("members " + group + "lead p2").exit()).isEqualTo(3);
        assertThat(log("status " + group + "--format json").out())
                .contains("\"log-status\"", "\"commit\"", "\"applied\"", "\"lag\"");
    }

    /** A learner that never started is down from the first moment, so no timeout has to pass. */
    @Test
    @Tag("slow")
    void a_refused_change_names_the_members_that_are_down() throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(Loopback.write(folder, 3, "")));
        lines.subList(lines.indexOf("]") - 2, lines.indexOf("]")).clear();
        join(GroupConfig.read(Files.write(folder.resolve("one.conf"), lines)), "p0");
        String members = "members group.conf --patience 2m ";
        String refusal = "p0 is the last voter; add another first";

        refused(members + "remove p0", refusal);
        assertThat(log(members + "learner p1").exit()).isZero();
        assertThat(log(members + "learner p2").out())
                .containsPattern("\nRESULT answered=true leader=p0 commit=\\d+ members=3 up=1\n");
        refused(members + "remove p0", refusal + " (down: p1, p2)");
    }

    @Test
    @Tag("slow")
    void a_log_is_saved_checked_recovered_and_restored() throws IOException {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 2, ""));
        LogHost.Builder builder = LogHost.builder().firstStart(true).notices(line -> {});
        try (LogHost p0 = builder.join(group, "p0")) {
            p0.open(KeyValueStore.LOG, new KeyValueStore());
            assertThat(log("status group.conf --patience 2m").out())
                    .contains("a new log is bootstrapped only by all members; start p1\n");
            try (LogHost p1 = builder.join(group, "p1")) {
                p1.open(KeyValueStore.LOG, new KeyValueStore());
                assertThat(log("backup group.conf saved --patience 2m").out()).endsWith("RESULT logs=1 sound=true\n");
                Files.writeString(folder.resolve("saved"), "EarshBak");
                assertThat(log("backup group.conf saved --patience 2m").exit()).isEqualTo(3);
                String replace = "backup group.conf saved --patience 2m --replace";
                assertThat(log(replace).exit()).isZero();
            }
        }
        Files.delete(folder.resolve("journal/p1-log/meta"));

        assertThat(log("check saved").exit()).isZero();
        assertThat(log("check journal/p1-log").exit()).isEqualTo(1);
        refused(
                "check group.conf",
                "group.conf is not a backup of a log; name a file that earshot log backup has written");
        assertThat(log("recover group.conf p0").out()).contains("may be missing", "p0-log.old-1");
        Files.move(folder.resolve("journal"), folder.resolve("aside"));
        assertThat(log("restore group.conf saved --format json").out()).contains("\"log-restore\"", "then start p0");
        assertThat(log("check journal/p0-log").out()).contains("log kv: complete up to slot");
    }

    private void join(GroupConfig group, String name) {
        LogHost host = LogHost.builder().inMemory().notices(line -> {}).join(group, name);
        running.add(host);
        host.open(KeyValueStore.LOG, new KeyValueStore());
    }

    /** A real JVM, and what it prints. */
    private record Started(Process process, BufferedReader lines) {
        /** The words of the next line that begins so. */
        List<String> await(String start) {
            String line = lines.lines()
                    .map(String::strip)
                    .filter(it -> it.startsWith(start))
                    .findFirst()
                    .orElseThrow();
            return List.of(line.split(" +"));
        }
    }

    private Started start(List<String> arguments) throws IOException {
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(java, arguments.stream()).toList());
        builder.environment().remove("EARSHOT_PASSWORD");
        Process process =
                builder.directory(folder.toFile()).redirectErrorStream(true).start();
        running.add(() -> {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        });
        return new Started(process, process.inputReader(UTF_8));
    }

    /** The password in the file that the next printed command names. */
    private static String password(Started command, String start) throws IOException {
        String line = String.join(" ", command.await(start));
        return Files.readString(Path.of(line.replaceFirst(".*\\$\\(cat '?([^')]*).*", "$1")))
                .strip();
    }

    private static String ask(List<String> row, String password, String request) throws IOException {
        try (RawRespClient wire = RawRespClient.loggedIn(Integer.parseInt(row.get(1)), password)) {
            return wire.ask(request).get(0);
        }
    }

    private static ProcessHandle member(List<String> row) {
        return ProcessHandle.of(Long.parseLong(row.get(2))).orElseThrow();
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"journal", "none"})
    void a_member_that_is_given_no_password_makes_one_that_only_its_owner_can_read(String journal) throws Exception {
        Loopback.write(folder, 1, "tls {}\njournal = " + journal);
        assertThat(Ran.in(folder, "certificates", "group.conf").exit()).isZero();
        List<String> serve = List.of("log", "serve", "group.conf", "p0", "--port", "0");
        Started first =
                start(Stream.concat(serve.stream(), Stream.of("--first-start")).toList());
        String password = password(first, "to connect: ");
        List<String> row = List.of("p0", first.await("p0 serves on").get(3).split(":")[1]);

        try (RawRespClient stranger = new RawRespClient(Integer.parseInt(row.get(1)))) {
            assertThat(stranger.ask("SET k v")).containsExactly("-NOAUTH Authentication required.");
        }
        assertThat(ask(row, password, "SET k v")).isEqualTo("+OK");
        Files.writeString(
                folder.resolve("plain.conf"),
                Files.readString(folder.resolve("group.conf")).replace("tls {}", ""));
        assertThat(log("backup plain.conf stolen --patience 1s").exit()).isNotZero();
        assertThat(folder.resolve("stolen")).doesNotExist();
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(it -> it.getFileName().toString().contains("password")))
                    .singleElement()
                    .satisfies(it -> assertThat(Files.getPosixFilePermissions(it))
                            .isEqualTo(PosixFilePermissions.fromString("rw-------")));
        }
        first.process().toHandle().destroy();
        first.process().waitFor();
        assertThat(password(start(serve), "to connect: ").equals(password)).isEqualTo(!journal.equals("none"));
    }

    @Test
    @Tag("heavy")
    void a_local_group_survives_a_kill_and_no_member_outlives_it() throws Exception {
        Started local = start(List.of("log", "local", "--port", "0", "--dir", "data"));
        List<List<String>> rows = List.of(local.await("p0  "), local.await("p1  "), local.await("p2  "));
        String password = password(local, "export ");
        assertThat(ask(rows.get(0), password, "INCR n")).isEqualTo(":1");
        assertThat(GroupConfig.read(folder.resolve("data/group.conf")).tls("p0", false, line -> {}))
                .isPresent();
        refused(
                "local --port 0 --dir data",
                "another earshot command is writing to 'data';"
                        + " wait for it to end, or name another folder with --dir");

        member(rows.get(0)).destroyForcibly();
        assertThat(ask(rows.get(2), password, "INCR n")).isEqualTo(":2");
        List<String> printed = new ArrayList<>(local.await("./earshot log serve"));
        printed.set(printed.indexOf("--port") + 1, "0");
        Started again = start(printed.subList(1, printed.size()));
        String port = again.await("p0 serves on").get(3).split(":")[1];
        assertThat(ask(List.of("p0", port), password, "INCR n")).isEqualTo(":3");

        List<ProcessHandle> children = local.process().children().toList();
        running.add(() -> children.forEach(ProcessHandle::destroyForcibly));
        local.process().destroyForcibly();
        assertThat(again.process().waitFor()).isZero();
    }

    @Test
    @Tag("heavy")
    void a_signal_ends_all_members_and_deletes_the_temporary_folder() throws Exception {
        Started local = start(List.of("log", "local", "--port", "0", "--reads", "lease"));
        List<List<String>> rows = List.of(local.await("p0  "), local.await("p1  "), local.await("p2  "));
        String password = password(local, "export ");
        List<ProcessHandle> members = rows.stream().map(LogCommandTest::member).toList();
        assertThat(ask(rows.get(1), password, "INFO replication")).contains("reads:lease");

        local.process().toHandle().destroy();

        assertThat(local.process().waitFor()).isZero();
        assertThat(members).noneMatch(ProcessHandle::isAlive);
        assertThat(folder).isEmptyDirectory();
    }
}
