package dev.earshot.benchmarks.log;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.HdrHistogram.Histogram;

/** The JVM of one system in one setup. It warms up, then measures, checks and reports a slice of a row in each turn. */
final class TrialProcess {
    private static final double QUIET_JIT = 0.05;

    private final BenchmarkOptions options;
    private final ComparedSystem library;
    private final List<BenchmarkCase> rows;
    private final List<ChecksumStateMachine> machines;
    private final LoadDriver driver;

    private TrialProcess(Path directory, BenchmarkOptions options) throws ReflectiveOperationException {
        ClusterSetup setup = ClusterSetup.of(options.text("members"), options.text("transport"), options.text("store"));
        this.options = options;
        library = ComparedSystem.of(options.text("system"));
        rows = BenchmarkCase.of(setup, options).stream().filter(library::takes).toList();
        machines = ChecksumStateMachine.forMembers(setup.members());
        driver = new LoadDriver(library.start(setup, machines, directory));
    }

    /** Takes the options of {@link SystemComparison}, which name one system and setup, and then a directory. */
    public static void main(String[] args) {
        ChildJvm.child(() -> {
            BenchmarkOptions options =
                    new BenchmarkOptions(SystemComparison.OPTIONS, List.of(args).subList(0, args.length - 1));
            new TrialProcess(Path.of(args[args.length - 1]), options).run();
            return true;
        });
    }

    private void run() throws Exception {
        warmUp();
        ChildJvm.report("warm");
        for (BenchmarkCase row : rows) {
            ChildJvm.awaitTurn();
            long restores = restores();
            Map<BenchmarkMetric, Double> figures = options.text("jfr").equals("on") ? profile(row) : measure(row);
            figures.put(BenchmarkMetric.RESTORES, (double) (restores() - restores));
            ChildJvm.report(figures.entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")));
        }
    }

    /** Takes the closed loops in turn, so that the compiled code serves all of them. */
    private void warmUp() throws Exception {
        double least = options.number("warm-up");
        List<BenchmarkCase> closed = rows.stream().filter(row -> !row.isOpen()).toList();
        ResourceUsage start = ResourceUsage.now();
        boolean compiling;
        do {
            ResourceUsage before = ResourceUsage.now();
            for (BenchmarkCase row : closed) {
                driver.closedLoop(row.bytes(), row.inFlight(), Math.min(1, least) / closed.size());
            }
            ResourceUsage turn = ResourceUsage.since(before);
            compiling = turn.jit() > QUIET_JIT * turn.wall();
        } while (ResourceUsage.since(start).wall() < (compiling ? 2 * least : least));
        ChecksumStateMachine.check(machines, driver.sent(), Await.PATIENCE);
    }

    private Map<BenchmarkMetric, Double> measure(BenchmarkCase row) throws Exception {
        Map<BenchmarkMetric, Double> figures = new EnumMap<>(BenchmarkMetric.class);
        double seconds = options.number("seconds") / row.slices();
        ResourceUsage used = ResourceUsage.NONE;
        double commands = 0;
        for (int slice = 0; slice < row.slices(); slice++) {
            if (slice > 0) {
                ChildJvm.report("sliced");
                ChildJvm.awaitTurn();
            }
            load(row, seconds / 5);
            long before = driver.sent();
            ResourceUsage start = ResourceUsage.now();
            Optional<LoadDriver.CommandTimes> times = load(row, seconds);
            used = used.plus(ResourceUsage.since(start));
            commands += (double) (driver.sent() - before);
            times.ifPresent(it -> putLatency(it, figures));
            ChecksumStateMachine.check(machines, driver.sent(), Await.PATIENCE);
        }
        figures.put(BenchmarkMetric.PER_SECOND, commands / used.wall());
        figures.put(BenchmarkMetric.CPU_US, used.cpu() * 1e6 / commands);
        figures.put(BenchmarkMetric.ALLOCATED_BYTES, used.allocated() / commands);
        figures.put(BenchmarkMetric.JIT_PERCENT, 100 * used.jit() / used.wall());
        figures.put(BenchmarkMetric.GC_PERCENT, 100 * used.gc() / used.wall());
        return figures;
    }

    private Optional<LoadDriver.CommandTimes> load(BenchmarkCase row, double seconds) throws Exception {
        if (row.isOpen()) {
            return Optional.of(driver.openLoop(row.bytes(), options.number("rate"), seconds));
        }
        driver.closedLoop(row.bytes(), row.inFlight(), seconds);
        return Optional.empty();
    }

    private static void putLatency(LoadDriver.CommandTimes times, Map<BenchmarkMetric, Double> figures) {
        Histogram latency = times.latency();
        figures.put(BenchmarkMetric.P50_US, latency.getValueAtPercentile(50) / 1e3);
        figures.put(BenchmarkMetric.P99_US, latency.getValueAtPercentile(99) / 1e3);
        figures.put(BenchmarkMetric.P999_US, latency.getValueAtPercentile(99.9) / 1e3);
        figures.put(BenchmarkMetric.MAX_US, latency.getMaxValue() / 1e3);
        figures.put(BenchmarkMetric.LATE_US, times.lateness().getValueAtPercentile(50) / 1e3);
    }

    private Map<BenchmarkMetric, Double> profile(BenchmarkCase row) throws Exception {
        try (Recording recording = new Recording(Configuration.getConfiguration("profile"))) {
            recording.enable("jdk.ExecutionSample").withPeriod(Duration.ofMillis(2));
            recording.start();
            Map<BenchmarkMetric, Double> figures = measure(row);
            recording.stop();
            recording.dump(Path.of(options.text("out"), library.word() + "-" + String.join("-", row.words()) + ".jfr"));
            return figures;
        }
    }

    private long restores() {
        return machines.stream().mapToLong(ChecksumStateMachine::restores).sum();
    }
}
