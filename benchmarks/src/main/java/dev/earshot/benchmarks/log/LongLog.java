package dev.earshot.benchmarks.log;

import dev.earshot.benchmarks.log.Options.Option;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures what a log costs after many commands. One JVM writes them and is killed, and a fresh one restarts from its
 * files.
 */
final class LongLog {
    static final List<Option> OPTIONS = List.of(
            Option.counts("commands", "1000000,10000000"),
            new Option("bytes", "16", "[89]|[1-9]\\d{1,4}", "an integer from 8 to 99999"),
            Option.out());

    private static final Setup SETUP = new Setup(3, false, true);

    private LongLog() {}

    static Table run(Options options) throws IOException {
        Table table = new Table(0, List.of("commands", "live heap, MiB", "files, MiB", "restart, s", "restart, CPU s"));
        for (int commands : options.counts("commands")) {
            try (Scratch scratch = Scratch.in(options)) {
                String heap = inFreshJvm("write", scratch, commands, options);
                String files = Table.number(scratch.mebibytes());
                table.add(
                        List.of(Table.count(commands), heap, files, inFreshJvm("restart", scratch, commands, options)));
            }
        }
        return table;
    }

    private static String inFreshJvm(String task, Scratch scratch, int commands, Options options) throws IOException {
        try (Jvm jvm = new Jvm(
                LongLog.class, task, scratch.path().toString(), String.valueOf(commands), options.text("bytes"))) {
            return jvm.expect();
        }
    }

    /** Takes {@code write} or {@code restart}, the directory, the number of commands and their size. */
    public static void main(String[] args) {
        Jvm.child(() -> {
            long commands = Long.parseLong(args[2]);
            int bytes = Integer.parseInt(args[3]);
            List<Checksum> machines = Checksum.forMembers(SETUP.members());
            Usage start = Usage.now();
            Driver driver = new Driver(new EarshotCluster(SETUP, machines, Path.of(args[1])));
            if (args[0].equals("write")) {
                driver.closedLoop(bytes, 1024, Integer.MAX_VALUE, commands);
                Checksum.check(machines, commands, Await.PATIENCE);
                Jvm.report(Table.cells(Usage.liveHeap()));
            } else {
                driver.closedLoop(bytes, 1, Integer.MAX_VALUE, 1);
                Checksum.check(machines, commands + 1, Await.PATIENCE);
                Usage used = Usage.since(start);
                Jvm.report(Table.cells(used.wall(), used.cpu()));
            }
            return driver;
        });
    }
}
