package dev.earshot.benchmarks;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.journal.JournalCodecs;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.member.Journal;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three JVMs over loopback TCP, beside raw Artery with the same messages and a group in one JVM. Each JVM proposes its
 * own inputs, and CPU time is that of all three. Then what a dead member, idle groups and a recovery cost.
 *
 * <p>Arguments: seconds for each row (3), what to measure (LastVoting,OneThirdRule,rest), and how
 * (TCP,TLS,TCP+journal,TLS+journal).
 */
public final class Clustered {
    private static final List<Integer> FLIGHTS = List.of(64, 1024, 1);
    private static final String MEMORY = "journal = none\n";
    /** All wait for each other after so many instances, so that none falls behind by more than the others remember. */
    private static final int STRETCH = 8192;

    private Clustered() {}

    /** Prints the tables. */
    public static void main(String[] args) throws Exception {
        long nanos = (long) (1e9 * (args.length > 0 ? Double.parseDouble(args[0]) : 3));
        List<String> wanted = List.of((args.length > 1 ? args[1] : "LastVoting,OneThirdRule,rest").split(","));
        System.out.println(
                "| algorithm | how | in flight | decisions/s | per CPU-second | of raw Artery, CPU |\n|---|---|--:|--:|--:|--:|");
        for (Algorithm algorithm : Algorithm.values()) {
            if (wanted.contains(algorithm.label)) {
                table(algorithm, nanos, (args.length > 2 ? args[2] : "TCP,TLS,TCP+journal,TLS+journal"));
            }
        }
        if (wanted.contains("rest")) {
            deadMember(nanos);
            idleGroups(nanos);
            recovery(Algorithm.LAST_VOTING.protocol());
        }
    }

    private static void table(Algorithm algorithm, long nanos, String ways) throws IOException {
        Map<Integer, Double> floor = new HashMap<>();
        for (String how : ("raw Artery," + ways).split(",")) {
            try (Jvms jvms = new Jvms(
                    algorithm,
                    how.startsWith("raw"),
                    (how.endsWith("journal") ? "" : MEMORY) + (how.startsWith("TLS") ? "tls {}" : ""))) {
                for (int inFlight : FLIGHTS) {
                    jvms.warmUp(inFlight, nanos);
                    long cpu = jvms.cpu();
                    long start = System.nanoTime();
                    double decisions = 1e9 * jvms.run(inFlight, nanos);
                    double perCpu = decisions / (jvms.cpu() - cpu);
                    row(
                            algorithm,
                            how,
                            inFlight,
                            decisions / (System.nanoTime() - start),
                            perCpu,
                            floor.computeIfAbsent(inFlight, key -> perCpu));
                }
            }
        }
        for (int inFlight : FLIGHTS) {
            try (Engine group = GroupEngine.of(algorithm, 3, inFlight)) {
                Meter meter = new Meter();
                group.run(nanos);
                meter.run(group, nanos);
                row(algorithm, "one JVM", inFlight, meter.perSecond(), meter.perCpuSecond(), floor.get(inFlight));
            }
        }
    }

    private static void row(
            Algorithm algorithm, String how, int inFlight, double perSecond, double perCpu, double floor) {
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %d | %,.0f | %,.0f | %,.0f %% |%n",
                algorithm.label,
                how,
                inFlight,
                perSecond,
                perCpu,
                100 * perCpu / floor);
    }

    private static void deadMember(long nanos) throws IOException {
        try (Jvms jvms = new Jvms(Algorithm.LAST_VOTING, false, "")) {
            jvms.children.remove(2).destroyForcibly();
            long decisions = 0;
            for (int look = 0; look < 3; look++) {
                decisions += jvms.run(1024, 3 * nanos);
                System.out.printf(
                        Locale.ROOT,
                        "p2 is dead: after %,d decisions p0 has %.1f MB of heap%n",
                        decisions,
                        jvms.ask(0, 1)[1] / 1e6);
            }
        }
    }

    private static void idleGroups(long nanos) throws IOException, InterruptedException {
        try (Jvms jvms = new Jvms(Algorithm.LAST_VOTING, false, "groups = 10000")) {
            jvms.ask(10_000, 1024);
            TimeUnit.NANOSECONDS.sleep(nanos);
            long before = jvms.ask(0, 1)[0];
            TimeUnit.NANOSECONDS.sleep(3 * nanos);
            long[] after = jvms.ask(0, 1);
            System.out.printf(
                    Locale.ROOT,
                    "10,000 groups, idle after a decision each: p0 sends %.1f frames a second and has %.0f MB of heap%n",
                    (after[0] - before) * 1e9 / (3 * nanos),
                    after[1] / 1e6);
        }
    }

    private static <P extends RoundProcess<?, ?>> void recovery(Protocol<P> protocol) throws IOException {
        ProcessContext<P> context =
                ProcessContext.of(protocol, 3, Pid.of(1), RoundPolicy.timeout(Duration.ofSeconds(1)));
        Identity identity = Identity.of("recovery", 3, 1, protocol, Integer.class);
        JournalCodecs codecs = JournalCodecs.of(protocol, Integer.class);
        P process = protocol.make();
        for (int live : List.of(1_000, 10_000, 100_000, 1_000_000)) {
            Path folder = Files.createTempDirectory("earshot-recovery");
            try (FileDisk disk = new FileDisk(folder)) {
                JournalFile<P> file = new JournalFile<>(disk, identity, context, codecs, 1, JournalFile.FILE_BYTES);
                Journal<P> journal = file.of(0);
                IntStream.rangeClosed(1, live).forEach(instance -> journal.state(instance, 0, process));
                journal.keep();
            }
            long start = System.nanoTime();
            try (FileDisk disk = new FileDisk(folder)) {
                JournalFile<P> file = new JournalFile<>(disk, identity, context, codecs, 1, JournalFile.FILE_BYTES);
                file.keep();
                int found = file.recovered(0).live().size();
                System.out.printf(
                        Locale.ROOT,
                        "a journal of %,d KiB with %,d live instances is read and written anew in %.0f ms%n",
                        file.size() / 1024,
                        found,
                        (System.nanoTime() - start) / 1e6);
            }
            remove(folder);
        }
    }

    static void remove(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    private static final class Jvms implements AutoCloseable {
        final Path folder = Files.createTempDirectory("earshot-cluster");
        final List<Process> children = new ArrayList<>();

        Jvms(Algorithm algorithm, boolean raw, String more) throws IOException {
            Path file = Loopback.write(folder, 3, "policy.timeout = 1s\n" + more);
            GroupConfig group = GroupConfig.read(file);
            if (group.keys().isPresent()) {
                group.makeTestCertificates();
            }
            for (int p = 0; p < 3; p++) {
                List<String> command = new ArrayList<>(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString()));
                command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
                command.addAll(List.of(
                        "-cp",
                        System.getProperty("java.class.path"),
                        ClusterProcess.class.getName(),
                        file.toString(),
                        "" + p,
                        algorithm.name(),
                        "" + raw));
                children.add(new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start());
            }
            ask(0, 1);
        }

        /** What p0 prints. */
        long[] ask(long instances, int inFlight) throws IOException {
            for (Process child : children) {
                child.outputWriter().append(instances + " " + inFlight + "\n").flush();
            }
            List<String> lines = new ArrayList<>();
            for (Process child : children) {
                lines.add(Objects.requireNonNull(child.inputReader().readLine(), "a JVM has ended"));
            }
            return Stream.of(lines.get(0).split(" ")).mapToLong(Long::parseLong).toArray();
        }

        long run(int inFlight, long nanos) throws IOException {
            int stretch = Math.min(STRETCH, 64 * inFlight);
            long decisions = 0;
            for (long end = System.nanoTime() + nanos; System.nanoTime() < end; decisions += stretch) {
                ask(stretch, inFlight);
            }
            return decisions;
        }

        /**
         * Three optimising compilers share the cores. It runs until that of p0 is mostly idle, or ten times as long as
         * a row.
         */
        void warmUp(int inFlight, long nanos) throws IOException {
            long compiling = ask(1, 1)[2];
            for (int i = 0; i < 10; i++) {
                long before = compiling;
                run(inFlight, nanos);
                compiling = ask(1, 1)[2];
                if (TimeUnit.MILLISECONDS.toNanos(compiling - before) < nanos / 5) {
                    return;
                }
            }
        }

        long cpu() {
            return children.stream()
                    .mapToLong(child ->
                            child.info().totalCpuDuration().orElseThrow().toNanos())
                    .sum();
        }

        @Override
        public void close() throws IOException {
            children.forEach(child -> child.destroyForcibly().onExit().join());
            remove(folder);
        }
    }
}
