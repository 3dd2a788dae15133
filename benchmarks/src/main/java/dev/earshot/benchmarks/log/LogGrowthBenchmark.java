package dev.earshot.benchmarks.log;

import dev.earshot.benchmarks.log.BenchmarkOptions.Option;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures what a log costs after many commands. One JVM writes them and is killed, and a fresh one restarts from its
 * files.
 */
final class LogGrowthBenchmark {
    static final List<Option> OPTIONS = List.of(
            Option.counts("commands", "1000000,10000000"),
            new Option("bytes", "16", "[89]|[1-9]\\d{1,4}", "an integer from 8 to 99999"),
            Option.out());

    private static final ClusterSetup SETUP = new ClusterSetup(3, false, true);

    private LogGrowthBenchmark() {}

    static MarkdownTable run(BenchmarkOptions options) throws IOException {
        MarkdownTable table = new MarkdownTable(
                0, List.of("commands", "live heap, MiB", "files, MiB", "restart, s", "restart, CPU s"));
        for (int commands : options.counts("commands")) {
            try (ScratchDirectory scratch = ScratchDirectory.in(options)) {
                String heap = inFreshJvm("write", scratch, commands, options);
                String files = MarkdownTable.number(scratch.mebibytes());
                table.add(List.of(
                        MarkdownTable.count(commands), heap, files, inFreshJvm("restart", scratch, commands, options)));
            }
        }
        return table;
    }

    private static String inFreshJvm(String task, ScratchDirectory scratch, int commands, BenchmarkOptions options)
            throws IOException {
        try (ChildJvm jvm = new ChildJvm(
                LogGrowthBenchmark.class,
                task,
                scratch.path().toString(),
                String.valueOf(commands),
                options.text("bytes"))) {
            return jvm.expect();
        }
    }

    /** Takes {@code write} or {@code restart}, the directory, the number of commands and their size. */
    public static void main(String[] args) {
        ChildJvm.child(() -> {
            long commands = Long.parseLong(args[2]);
            int bytes = Integer.parseInt(args[3]);
            List<ChecksumStateMachine> machines = ChecksumStateMachine.forMembers(SETUP.members());
            ResourceUsage start = ResourceUsage.now();
            LoadDriver driver = new LoadDriver(new EarshotCluster(SETUP, machines, Path.of(args[1])));
            if (args[0].equals("write")) {
                driver.closedLoop(bytes, 1024, Integer.MAX_VALUE, commands);
                ChecksumStateMachine.check(machines, commands, Await.PATIENCE);
                ChildJvm.report(MarkdownTable.cells(ResourceUsage.liveHeap()));
            } else {
                driver.closedLoop(bytes, 1, Integer.MAX_VALUE, 1);
                ChecksumStateMachine.check(machines, commands + 1, Await.PATIENCE);
                ResourceUsage used = ResourceUsage.since(start);
                ChildJvm.report(MarkdownTable.cells(used.wall(), used.cpu()));
            }
            return driver;
        });
    }
}
