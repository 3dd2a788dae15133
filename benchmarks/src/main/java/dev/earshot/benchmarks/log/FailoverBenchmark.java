package dev.earshot.benchmarks.log;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.earshot.benchmarks.log.BenchmarkOptions.Option;
import dev.earshot.log.LogClient;
import dev.earshot.log.LogHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/** Three JVMs with synced stores, whose leader is killed while a client in a fourth sends in open loop. */
final class FailoverBenchmark implements AutoCloseable {
    static final List<Option> OPTIONS = List.of(
            Option.count("kills", "3"),
            Option.count("rate", "2000"),
            new Option("timeout", "1000", "[1-9]\\d{2,3}", "milliseconds, from 100 to 9999"),
            Option.seconds("warm-up", "5"),
            Option.seconds("seconds", "2"),
            Option.out());

    private static final int BYTES = 16;

    private final BenchmarkOptions options;
    private final Path directory;
    private final List<Integer> ports;
    private final Map<String, ChildJvm> members = new TreeMap<>();

    private FailoverBenchmark(BenchmarkOptions options, Path directory) throws IOException {
        this.options = options;
        this.directory = directory;
        ports = new ClusterSetup(3, true, true).freePorts();
    }

    static MarkdownTable run(BenchmarkOptions options) throws Exception {
        try (ScratchDirectory scratch = ScratchDirectory.in(options);
                FailoverBenchmark failover = new FailoverBenchmark(options, scratch.path())) {
            return failover.measure();
        }
    }

    private MarkdownTable measure() throws Exception {
        MarkdownTable table = new MarkdownTable(
                0,
                List.of(
                        "kill",
                        "outage, timeouts",
                        "before: median, µs",
                        "99th percentile",
                        "after: median, µs",
                        "99th percentile"));
        Map<String, String> addresses = EarshotCluster.addresses(ports);
        for (String name : addresses.keySet()) {
            start(name);
        }
        try (LogClient client = LogClient.connect(List.copyOf(addresses.values()), EarshotCluster.LOG)) {
            LoadDriver driver = new LoadDriver(client::append);
            for (int kill = 1; kill <= options.number("kills"); kill++) {
                driver.closedLoop(BYTES, 4, options.number("warm-up"));
                String leader = client.status().get(60, SECONDS).leader().orElseThrow();
                table.add(List.of(String.valueOf(kill), killUnderLoad(leader, driver)));
                start(leader);
                check(driver.sent());
            }
        }
        return table;
    }

    /** The latency afterwards is of the commands that are due from one timeout after the outage, for as long as before. */
    private String killUnderLoad(String leader, LoadDriver driver) throws Exception {
        double seconds = options.number("seconds");
        long window = (long) (seconds * 1e9);
        long timeout = (long) (options.number("timeout") * 1e6);
        FutureTask<LoadDriver.CommandTimes> load = new FutureTask<>(
                () -> driver.openLoop(BYTES, options.number("rate"), 2.25 * seconds + 3 * timeout / 1e9));
        new Thread(load, "driver").start();
        Thread.sleep((long) (1250 * seconds));
        long killed = System.nanoTime();
        Objects.requireNonNull(members.get(leader)).kill();
        long dead = System.nanoTime();
        LoadDriver.CommandTimes times = load.get();
        long resumed = times.firstCompletionSentAfter(dead);
        // commands of the last moment before the kill are caught in it
        Histogram before = times.latency(killed - window - window / 10, killed - window / 10);
        Histogram after = times.latency(resumed + timeout, resumed + timeout + window);
        if (after.getTotalCount() == 0) {
            throw new IllegalStateException(
                    "the outage lasted " + (resumed - killed) / 1_000_000 + " ms, beyond the load");
        }
        return MarkdownTable.cells(
                (double) (resumed - killed) / timeout,
                before.getValueAtPercentile(50) / 1e3,
                before.getValueAtPercentile(99) / 1e3,
                after.getValueAtPercentile(50) / 1e3,
                after.getValueAtPercentile(99) / 1e3);
    }

    /** All three, with the one that has returned, have applied each command once. */
    private void check(long acknowledged) throws Exception {
        List<ChecksumStateMachine> copies = ChecksumStateMachine.forMembers(members.size());
        long end = System.nanoTime() + Await.PATIENCE.toNanos();
        do {
            Thread.sleep(50);
            int i = 0;
            for (ChildJvm member : members.values()) {
                copies.get(i++).restore(HexFormat.of().parseHex(member.ask()));
            }
        } while (copies.stream().anyMatch(copy -> copy.count() < acknowledged) && System.nanoTime() - end < 0);
        ChecksumStateMachine.check(copies, acknowledged, Duration.ZERO);
    }

    private void start(String name) throws IOException {
        ChildJvm member = new ChildJvm(
                FailoverBenchmark.class,
                name,
                ports.stream().map(String::valueOf).collect(Collectors.joining(",")),
                directory.resolve(name).toString(),
                options.text("timeout"));
        members.put(name, member);
        member.ask();
    }

    @Override
    public void close() {
        members.values().forEach(ChildJvm::kill);
    }

    /** A member. Takes its name, the ports of all, its directory, and the timeout in milliseconds. */
    public static void main(String[] args) {
        ChecksumStateMachine state = new ChecksumStateMachine();
        List<Integer> ports =
                Arrays.stream(args[1].split(",")).map(Integer::valueOf).toList();
        try (LogHost host = LogHost.builder()
                .directory(Path.of(args[2]))
                .firstStart(Files.notExists(Path.of(args[2], "meta")))
                .timeout(Duration.ofMillis(Long.parseLong(args[3])))
                .join(EarshotCluster.addresses(ports), args[0])) {
            host.open(EarshotCluster.LOG, new EarshotCluster.Machine(state));
            ChildJvm.serve(() -> HexFormat.of().formatHex(state.snapshot()));
        }
    }
}
