package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Models;
import dev.earshot.experiments.worker.Worker;
import dev.earshot.protocols.Catalog;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** Groups with a JVM for each process. */
@Timeout(600)
class DeploymentTest {
    @TempDir
    Path folder;

    private final List<Process> started = new CopyOnWriteArrayList<>();

    @AfterEach
    void kill() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    private Ran earshot(String line) {
        return Ran.in(folder, line.split(" "));
    }

    private Process node(String name, boolean isFirst) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "node",
                        "group.conf",
                        name,
                        "--first-start=" + isFirst)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        started.add(process);
        CompletableFuture.delayedExecutor(4, TimeUnit.MINUTES).execute(process::destroyForcibly);
        return process;
    }

    private static void awaitLine(Process process, String part) {
        List<String> said = new ArrayList<>();
        assertThat(process.inputReader().lines().peek(said::add).anyMatch(line -> line.contains(part)))
                .as(said::toString)
                .isTrue();
    }

    private static List<String> decided(Ran ran) {
        assertThat(ran.exit()).as(ran.both()).isZero();
        return ran.out().lines().filter(line -> line.startsWith("  decided")).toList();
    }

    @Tag("slow")
    @Test
    void what_nodes_have_decided_survives_kill_9() throws Exception {
        int metrics =
                GroupConfig.read(Loopback.write(folder, 1, "")).members().get(0).port();
        Path file = Loopback.write(folder, 2, "protocol = LastVoting\ntls {}");
        Files.writeString(file, Files.readString(file).replaceFirst(" }", ", metrics-port = " + metrics + " }"));
        assertThat(earshot("certificates group.conf").out()).contains("wrote tls/p1.key", "These are for tests.");
        assertThat(earshot("certificates group.conf").err()).contains("keys and certificates are never overwritten");
        Process first = node("p0", true);
        Process second = node("p1", true);
        awaitLine(first, "p0 hears of p1");
        awaitLine(second, "p1 hears of p0");
        List<String> before = decided(earshot("propose group.conf --instances 50 --inputs 7,8"));
        assertThat(earshot("status group.conf").out())
                .containsPattern("p1 +up +50 ")
                .endsWith("RESULT members=2 up=2 unheard=0\n");
        assertThat(earshot("node group.conf p0").err()).contains("is locked by a process that is running");
        try (InputStream page =
                URI.create("http://127.0.0.1:" + metrics + "/metrics").toURL().openStream()) {
            assertThat(page)
                    .asString(StandardCharsets.UTF_8)
                    .contains("earshot_decision_seconds_count 50", "earshot_journal_sync_seconds_bucket");
        }

        kill();
        Process again = node("p0", false);
        awaitLine(again, "p0 has read its journal: instances up to 50");

        assertThat(decided(earshot("propose group.conf --instances 50 --inputs 1,2 --from 1")))
                .isNotEmpty()
                .isEqualTo(before);
        assertThat(earshot("propose group.conf --instances 2 --from 1").out())
                .contains("p1 reported no result in 2 instances");
        assertThat(earshot("status group.conf").exit()).isEqualTo(2);
        again.toHandle().destroy();
        awaitLine(again, "p0 has left");
        assertThat(again.waitFor()).isZero();
    }

    /** OneThirdRule needs both, so nothing is decided unless p1 recovers. */
    @Tag("slow")
    @Test
    void instances_under_faults_and_kill_9_are_those_of_lock_step() {
        conforms("OneThirdRule", 0, 2, 50);
    }

    /** OneThirdRule needs all three, so nothing is decided unless p1 recovers. */
    @Tag("heavy")
    @Test
    void two_hundred_instances_under_faults_and_kill_9_are_those_of_lock_step() {
        conforms("OneThirdRule", 0, 3, 200);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"LastVoting, 1", "UniformVoting, 2"})
    void so_are_those_of_other_algorithms(String name, int seed) {
        conforms(name, seed, 3, 200);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"BenOr, 3", "Paxos, 4"})
    void so_are_those_of_ben_or_and_paxos(String name, int seed) {
        conforms(name, seed, 3, 200);
    }

    private void conforms(String name, int seed, int n, int instances) {
        Ran ran = earshot("run " + name
                + " --n " + n + " --processes --instances " + instances + " --in-flight " + instances / 10
                + " --delay uniform(20ms,40ms) --loss 0.03 --duplication 0.1"
                + " --timeout 100ms --crash p1@300ms..400ms --partition random(1s,100ms) --limit 200s --seed "
                + seed);

        assertThat(ran.both())
                .contains("RESULT instances=" + instances + " decided=" + instances + " undecided=0 refuted=0")
                .containsPattern("claims held.*\\d{3,} states checked");
        assertThat(ProcessHandle.current().children().flatMap(child -> child.info().commandLine().stream()))
                .noneMatch(line -> line.contains("-UsePerfData"));
    }

    @Tag("slow")
    @Test
    void an_experiment_on_processes_finds_the_claim_that_a_partition_breaks() {
        Ran ran = earshot(
                "experiment --set protocol=FloodMin --set n=2 --set engine=processes --set repetitions=1 --set synchrony=acknowledged --set loss=1 --set timeout=20ms");

        assertThat(ran.exit()).as(ran.both()).isOne();
        assertThat(ran.out()).contains("FloodMin.", "replay:");
        assertThat(ran.both()).doesNotContain("was killed");
    }

    @Test
    @Tag("heavy")
    void an_experiment_on_processes_names_a_killed_process_that_is_not_back() {
        Ran ran = earshot(
                "experiment --set protocol=LastVoting --set n=3 --set engine=processes --set repetitions=1 --set crash=p2@0ms..100s");

        assertThat(ran.err().lines().filter(line -> line.contains("killed")))
                .as(ran.both())
                .containsExactly(
                        "note: in 1 run of setting 0, p2 was killed and was not back when the run ended, so nobody waited for its results");
    }

    @Test
    void a_client_finds_members_that_disagree() throws IOException {
        GroupConfig group = GroupConfig.read(Loopback.write(
                folder, 2, "protocol = FloodMin\nparameters.f = 1\npolicy { synchronous = true, timeout = 1ms }"));
        Map<Integer, Consumer<byte[]>> gates = new ConcurrentHashMap<>();
        Member<?, ?> first = floodMin(group, 0, gates);
        Member<?, ?> second = floodMin(group, 1, gates);

        try (first;
                second) {
            while (!Stream.of(first, second)
                    .allMatch(it -> it.status().toCompletableFuture().join().isReady())) {
                LockSupport.parkNanos(5_000_000);
            }
            gates.clear();

            assertThat(earshot("propose group.conf --inputs 4,4").exit()).isZero();
            assertThat(earshot("propose group.conf --inputs 4,5").out())
                    .startsWith("REFUTED  FloodMin.agreement")
                    .contains("p0: 4", "p1: 5");
        }
    }

    /** A member whose frames go through these gates, as long as they are there. */
    private static Member<?, ?> floodMin(GroupConfig group, int p, Map<Integer, Consumer<byte[]>> gates) {
        Carrier carrier = new Carrier() {
            @Override
            public void open(Consumer<byte[]> frames, Consumer<RuntimeException> failed) {
                gates.put(p, frames);
            }

            @Override
            public void send(int to, byte[] frame) {
                gates.getOrDefault(to, lost -> {}).accept(frame);
            }

            @Override
            public void close() {}
        };
        return Member.ofAny(Catalog.find("FloodMin").orElseThrow().load(2, Map.of("f", 1)))
                .carrier(carrier)
                .firstStart(true)
                .join(group, "p" + p);
    }

    @Tag("medium")
    @Test
    void workers_give_the_bytes_of_one_machine_also_if_one_dies() throws Exception {
        assertSpread(40);
    }

    @Tag("heavy")
    @Test
    void workers_give_the_bytes_of_a_larger_study_also_if_one_dies() throws Exception {
        assertSpread(150);
    }

    private void assertSpread(int repetitions) throws Exception {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 3, ""));
        Models models = new Models(getClass().getClassLoader(), folder);
        String sweep = "experiment --set protocol=LastVoting,BenOr --set loss=0.1 --set instances=5"
                + " --set rules=default --set warm-up=none --set repetitions=" + repetitions + " --out ";
        Worker dying = new Worker(group, "p0", Optional.empty(), models, 1);
        CompletableFuture<Ran> spread =
                CompletableFuture.supplyAsync(() -> earshot(sweep + "spread --workers group.conf"));
        while (dying.jobs() == 0 && !spread.isDone()) {
            Thread.yield();
        }

        dying.close();
        try (Worker late = new Worker(group, "p2", Optional.empty(), models, 2)) {
            assertThat(spread.get().exit())
                    .as(spread.get().both())
                    .isEqualTo(earshot(sweep + "alone").exit());
            assertThat(dying.jobs() + late.jobs()).isGreaterThanOrEqualTo(2L * repetitions);
        }

        assertThat(folder.resolve("spread/runs.csv")).hasSameBinaryContentAs(folder.resolve("alone/runs.csv"));
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "0, simulate BenOr --n 3 --runs 700 --loss 0.1",
        "1, simulate FloodMin --n 2 --synchronous --runs 20000 --loss 0.03",
        "0, sample LastVoting --n 3 --rounds 9000",
        "1, sample UniformVoting --n 3 --under non-empty"
    })
    void a_random_search_on_workers_says_what_it_says_alone(int exit, String line) throws IOException {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 1, ""));
        Ran alone = earshot(line);

        try (Worker worker =
                new Worker(group, "p0", Optional.empty(), new Models(getClass().getClassLoader(), folder), 1)) {
            assertThat(earshot(line + " --workers group.conf")).isEqualTo(alone);
            assertThat(worker.jobs()).isPositive();
        }
        assertThat(alone.exit()).isEqualTo(exit);
    }

    @Test
    void a_worker_needs_tls_even_on_loopback() throws IOException {
        Loopback.write(folder, 1, "");

        Ran refused = earshot("worker group.conf p0");

        assertThat(refused.err()).contains("any user of this machine", "add a section tls, or give --insecure");
        assertThat(refused.exit()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        jurnal = x | group.conf: 7: unknown key 'jurnal'; did you mean journal?
        members = [{host = h, port = 1}, {host = h, port = 1}] | h:1 is used twice
        members = [{host = "h:1", port = 1}] | host is 'h:1'
        members = [{host = h, port = 70000}] | port is '70000'
        members = [{host = "192.0.2.1", port = 1}] | add a section tls, or give --insecure
        members = [{host = localhost, port = 1}] | has no process 'p1'
        policy.timeout = soon | timeout is 'soon'
        protocol = FloodMin | policy.synchronous = true
        journal = group.conf | is not a writable folder
        tls {} | earshot certificates makes it
        tls { | docs/deploy/deployment.md shows
        """)
    void a_file_that_is_wrong_gets_one_line_and_nothing_is_written(String line, String message) throws IOException {
        Loopback.write(folder, 2, "protocol = LastVoting\n" + line);

        refused(earshot("node group.conf " + (message.contains("'p1'") ? "p1" : "p0")), message);
    }

    @Test
    void a_port_in_use_and_a_group_that_is_down_do_too() throws IOException {
        Endpoint own = GroupConfig.read(Loopback.write(folder, 1, "protocol = LastVoting"))
                .members()
                .get(0);

        refused(earshot("propose group.conf"), "start the members with earshot node");
        for (int port : List.of(own.port(), own.clientPort())) {
            try (ServerSocket taken = own.listen(port)) {
                refused(earshot("node group.conf p0"), "cannot listen on 127.0.0.1:" + taken.getLocalPort());
            }
        }
    }

    private void refused(Ran ran, String message) {
        assertThat(ran.both()).startsWith("error: ").contains(message).hasLineCount(1);
        assertThat(ran.exit()).isEqualTo(3);
        assertThat(folder.toFile().list()).containsExactly("group.conf");
    }

    @Test
    void the_compose_file_fits_its_group() throws IOException {
        Path docs = Repository.root().resolve("docs/examples/deployment");
        GroupConfig group = GroupConfig.read(docs.resolve("compose.conf"));
        Map<String, Map<String, Map<String, List<String>>>> compose =
                new Yaml().load(Files.readString(docs.resolve("compose.yaml")));

        assertThat(compose.get("services").keySet()).containsExactlyElementsOf(group.holders());
        assertThat(group.members()).extracting(Endpoint::host).isEqualTo(group.processes());
        compose.get("services").forEach((name, service) -> {
            Commands.line()
                    .parseArgs(service.get("command").stream()
                            .map(word -> word.replace("${FIRST_START:-false}", "false"))
                            .toArray(String[]::new));
            KeyFiles keys = group.keys(name).orElseThrow();
            Stream.of(
                            docs.resolve("compose.conf"),
                            keys.authority(),
                            keys.certificate().getParent(),
                            keys.key().orElseThrow().getParent())
                    .map(docs::relativize)
                    .forEach(path ->
                            assertThat(service.get("volumes")).contains("./" + path + ":/group/" + path + ":ro"));
            if (group.processes().contains(name)) {
                assertThat(service.get("command"))
                        .containsExactly("node", "compose.conf", name, "--first-start=${FIRST_START:-false}");
                assertThat(service.get("volumes"))
                        .contains(name + ":" + group.journal().orElseThrow());
            }
        });
    }
}
