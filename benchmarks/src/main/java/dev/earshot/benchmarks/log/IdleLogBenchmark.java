package dev.earshot.benchmarks.log;

import static java.util.concurrent.TimeUnit.MINUTES;

import dev.earshot.benchmarks.log.BenchmarkOptions.Option;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Measures what logs cost that have had one command each and then none: three members in a fresh JVM, over TCP and
 * synced.
 */
final class IdleLogBenchmark {
    static final List<Option> OPTIONS =
            List.of(Option.counts("logs", "1,10000"), Option.seconds("seconds", "5"), Option.out());

    private static final ClusterSetup SETUP = new ClusterSetup(3, true, true);

    private IdleLogBenchmark() {}

    static MarkdownTable run(BenchmarkOptions options) throws IOException {
        MarkdownTable table = new MarkdownTable(
                0,
                List.of(
                        "logs",
                        "time to open, s",
                        "live heap, MiB",
                        "bytes written per s",
                        "CPU, ms per s",
                        "threads"));
        for (int logs : options.counts("logs")) {
            try (ScratchDirectory scratch = ScratchDirectory.in(options);
                    ChildJvm jvm = new ChildJvm(
                            IdleLogBenchmark.class,
                            scratch.path().toString(),
                            String.valueOf(logs),
                            options.text("seconds"))) {
                table.add(List.of(MarkdownTable.count(logs), jvm.expect()));
            }
        }
        return table;
    }

    /** Takes the directory, the number of logs, and the seconds to watch them. */
    public static void main(String[] args) {
        ChildJvm.child(() -> {
            double opening = open(Path.of(args[0]), Integer.parseInt(args[1]));
            double heap = ResourceUsage.liveHeap();
            long millis = (long) (1000 * Double.parseDouble(args[2]));
            // the compiler finishes what the opening left it
            Thread.sleep(millis);
            long written = written();
            ResourceUsage start = ResourceUsage.now();
            Thread.sleep(millis);
            ResourceUsage used = ResourceUsage.since(start);
            ChildJvm.report(MarkdownTable.cells(
                            opening,
                            heap,
                            (double) (written() - written) / used.wall(),
                            1000 * used.cpu() / used.wall())
                    + " | " + ManagementFactory.getThreadMXBean().getThreadCount());
            return true;
        });
    }

    /** The seconds from the start of the hosts until every member has applied a command in every log. */
    private static double open(Path directory, int logs) throws Exception {
        ResourceUsage start = ResourceUsage.now();
        List<List<ChecksumStateMachine>> machines =
                new ArrayList<>(List.of(ChecksumStateMachine.forMembers(SETUP.members())));
        EarshotCluster cluster = new EarshotCluster(SETUP, machines.get(0), directory);
        List<CompletableFuture<?>> commands = new ArrayList<>(List.of(cluster.append(new byte[16])));
        for (int i = 1; i < logs; i++) {
            machines.add(ChecksumStateMachine.forMembers(SETUP.members()));
            commands.add(cluster.open("log" + i, machines.get(i)).get(0).append(new byte[16]));
        }
        for (int i = 0; i < logs; i++) {
            commands.get(i).get(5, MINUTES);
            ChecksumStateMachine.check(machines.get(i), 1, Await.PATIENCE);
        }
        return ResourceUsage.since(start).wall();
    }

    /** All that this process has written to sockets and files, as Linux counts it. */
    private static long written() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/io")).stream()
                .filter(line -> line.startsWith("wchar: "))
                .mapToLong(line -> Long.parseLong(line.substring("wchar: ".length())))
                .sum();
    }
}
