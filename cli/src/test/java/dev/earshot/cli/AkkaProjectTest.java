package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.project.FixtureRepository;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.wire.Endpoint;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The application of {@code new --akka}. */
class AkkaProjectTest {
    private static final Pattern ADDRESS = Pattern.compile("(http://\\S+/seats/)12\n");

    @TempDir
    Path folder;

    private final Map<Integer, Process> nodes = new HashMap<>();
    private final Map<Integer, String> holders = new TreeMap<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final int[] starts = new int[3];
    private List<Integer> ports = List.of();

    @BeforeEach
    void name_the_repository() {
        System.setProperty("earshot.repository", FixtureRepository.shared().toString());
    }

    @AfterEach
    void clean_up() {
        System.clearProperty("earshot.repository");
        nodes.keySet().forEach(this::kill);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --gradle           | the application of --akka is built with Maven; leave out --gradle
            --add              | --akka is for a new project
            --name=ClusterNode | --name is 'ClusterNode', which the application uses for something else
            --from=BenOr       | --from is 'BenOr', but the application of --akka needs consensus on any values
            """)
    void what_would_not_build_is_refused(String option, String message) {
        assertThat(Ran.in(folder, "new", ".", "--akka", option).err()).startsWith("error: " + message);
        assertThat(folder).isEmptyDirectory();
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"LastVoting", "OneThirdRule", "UniformVoting"})
    void the_application_reads_by_a_claim_that_its_build_proves_and_not_by_a_setting(String original) {
        Ran.in(folder, "new", ".", "--akka", "--from", original, "--name", "Mine");

        assertThat(folder.resolve("src/main/java/org/example/Mine.java"))
                .content()
                .contains("spec.decidesByMajority();");
        assertThat(folder.resolve("src/main/java/org/example/Seats.java"))
                .content()
                .doesNotContain("readQuorum");
    }

    @Tag("medium")
    @Test
    void the_application_compiles_without_a_warning() {
        compile();

        assertThat(folder.resolve("cluster")).isExecutable().content().contains("org.example.ClusterNode");
        assertThat(folder.resolve("pom.xml")).content().contains("earshot-akka");
    }

    @Tag("heavy")
    @Test
    void three_jvms_survive_kills_and_a_partition_and_their_runs_replay_in_lock_step() throws Exception {
        compile();
        ports = GroupConfig.read(Loopback.write(folder, 3, "")).members().stream()
                .map(Endpoint::port)
                .toList();
        for (int p = 0; p < 3; p++) {
            start(p);
        }
        awaitDecisions(0, 1, 2);

        for (int p = 0; p < 3; p++) {
            kill(p);
            awaitDecisions((p + 1) % 3, (p + 2) % 3);
            start(p);
            awaitDecisions(0, 1, 2);
        }

        int marked = unreachableAt(2);
        cutAtP2(ports.get(1));
        await("the cluster notices the cut link", () -> unreachableAt(2) > marked);
        awaitDecisions(0, 1, 2);

        cutAtP2(ports.get(0));
        awaitDecisions(0, 1);
        cutAtP2(-ports.get(0));
        cutAtP2(-ports.get(1));
        awaitDecisions(0, 1, 2);

        // the cluster cannot admit p2 again while p1 is unreachable
        kill(1);
        kill(2);
        start(2);
        awaitDecisions(0, 2);
        nodes.keySet().forEach(this::kill);

        assertThat(List.of(text("p0.err"), text("p2.err"))).allMatch(log -> log.contains("has read its journal"));
        try (URLClassLoader classes = new URLClassLoader(
                new URL[] {folder.resolve("classes").toUri().toURL()},
                getClass().getClassLoader())) {
            replay(Protocol.of(classes.loadClass("org.example.MyLastVoting"), Map.of()));
        }
    }

    /** A negative port restores the link. */
    private void cutAtP2(int port) throws IOException {
        nodes.get(2).outputWriter().append(port + "\n").flush();
    }

    private int unreachableAt(int p) {
        return text("p" + p + ".err").split("Marking node as UNREACHABLE", -1).length;
    }

    private <P extends RoundProcess<?, ?>> void replay(Protocol<P> protocol) {
        Map<Long, List<Object>> inputs = new HashMap<>();
        read(protocol, seat -> new RunObserver<P>() {
            @Override
            public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {}

            @Override
            public void resumed(Pid p, int round, P process) {
                if (round == 0) {
                    inputs.computeIfAbsent(seat, any -> Arrays.asList("absent", "absent", "absent"))
                            .set(
                                    p.index(),
                                    protocol.fields()
                                            .values(process)[
                                            protocol.fields().names().indexOf("x")]);
                }
            }
        });
        Map<Long, Recorder<P>> runs = new TreeMap<>();
        read(protocol, seat -> runs.computeIfAbsent(seat, any -> new Recorder<>(protocol, inputs.get(seat))));
        assertThat(runs).hasSizeGreaterThanOrEqualTo(18);
        runs.forEach((seat, run) -> {
            Conformance.check(protocol, run.record(), "seat " + seat);
            assertThat(run.record().processes().stream()
                            .flatMap(it -> it.output().stream())
                            .map(it -> it.value().toString()))
                    .containsOnly(holders.get(seat.intValue()));
        });
    }

    private <P extends RoundProcess<?, ?>> void read(Protocol<P> protocol, LongFunction<RunObserver<P>> observers) {
        for (int p = 0; p < 3; p++) {
            new RecordedNode<>(protocol).read(text("p" + p + ".out"), Pid.of(p), observers);
        }
    }

    private void compile() {
        assertThat(Ran.in(folder, "new", ".", "--akka").out()).endsWith("./cluster\n");
        Path sources = folder.resolve("src/main/java/org/example");
        assertThat(Javac.run(List.of(
                        "-Xlint:all",
                        "-encoding",
                        "UTF-8",
                        "-d",
                        folder.resolve("classes").toString(),
                        sources.resolve("ClusterNode.java").toString(),
                        sources.resolve("Seats.java").toString(),
                        folder.resolve("src/test/java/org/example/SeatsTest.java")
                                .toString(),
                        sources.resolve("MyLastVoting.java").toString())))
                .isEmpty();
    }

    private void start(int p) throws IOException {
        starts[p]++;
        nodes.put(
                p,
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Dport0=" + ports.get(0),
                                "-Dport1=" + ports.get(1),
                                "-Dport2=" + ports.get(2),
                                "-Dhttp" + p + "=0",
                                "-Dearshot.member.journal=" + folder.resolve("journal"),
                                "-Dclaim-timeout=4m",
                                "-Dlogback.configurationFile=src/main/resources/logback.xml",
                                "-Dakka.remote.artery.advanced.test-mode=on",
                                "-cp",
                                String.join(
                                        File.pathSeparator,
                                        "classes",
                                        "src/main/resources",
                                        System.getProperty("java.class.path")),
                                RecordedNode.class.getName(),
                                "" + p)
                        .directory(folder.toFile())
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                folder.resolve("p" + p + ".out").toFile()))
                        .redirectError(ProcessBuilder.Redirect.appendTo(
                                folder.resolve("p" + p + ".err").toFile()))
                        .start());
    }

    private void kill(int p) {
        nodes.get(p).destroyForcibly().onExit().join();
    }

    private List<String> addresses(int p) {
        return ADDRESS.matcher(text("p" + p + ".out"))
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    private CompletableFuture<String> claim(int p, int seat, String name) {
        var request = HttpRequest.newBuilder(URI.create(addresses(p).get(starts[p] - 1) + seat))
                .PUT(HttpRequest.BodyPublishers.ofString(name));
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(
                        it -> it.statusCode() + " " + it.body().strip().replace("seat " + seat + " belongs to ", ""));
    }

    /** At each of these nodes a lone claim wins, one of their rival claims wins, and no seat changes its holder. */
    private void awaitDecisions(int... processes) throws InterruptedException {
        for (int p : processes) {
            await("p" + p + " listens", () -> addresses(p).size() == starts[p]);
        }
        for (int p : processes) {
            int seat = holders.size() + 1;
            assertThat(claim(p, seat, "lone" + p).join())
                    .as(() -> text("p" + p + ".err"))
                    .isEqualTo("200 lone" + p);
            holders.put(seat, "lone" + p);
        }
        int wanted = holders.size() + 1;
        var rivals = Arrays.stream(processes)
                .mapToObj(p -> claim(p, wanted, "rival" + p))
                .toList();
        var winners = rivals.stream()
                .map(CompletableFuture::join)
                .filter(it -> it.startsWith("200 "))
                .toList();
        assertThat(winners).hasSize(1);
        holders.put(wanted, winners.get(0).substring("200 ".length()));
        for (int p : processes) {
            holders.forEach(
                    (seat, holder) -> assertThat(claim(p, seat, "late").join()).isEqualTo("409 " + holder));
        }
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        long limit = System.nanoTime() + TimeUnit.MINUTES.toNanos(4);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > limit) {
                throw new AssertionError(
                        String.join("\n", "in vain: " + what, text("p0.err"), text("p1.err"), text("p2.err")));
            }
            Thread.sleep(200);
        }
    }

    private String text(String file) {
        try {
            return Files.readString(folder.resolve(file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
