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
final class Trial {
    private static final double QUIET_JIT = 0.05;

    private final Options options;
    private final Library library;
    private final List<Row> rows;
    private final List<Checksum> machines;
    private final Driver driver;

    private Trial(Path directory, Options options) throws ReflectiveOperationException {
        Setup setup = Setup.of(options.text("members"), options.text("transport"), options.text("store"));
        this.options = options;
        library = Library.of(options.text("system"));
        rows = Row.of(setup, options).stream().filter(library::takes).toList();
        machines = Checksum.forMembers(setup.members());
        driver = new Driver(library.start(setup, machines, directory));
    }

    /** Takes the options of {@link SideBySide}, which name one system and setup, and then a directory. */
    public static void main(String[] args) {
        Jvm.child(() -> {
            Options options = new Options(SideBySide.OPTIONS, List.of(args).subList(0, args.length - 1));
            new Trial(Path.of(args[args.length - 1]), options).run();
            return true;
        });
    }

    private void run() throws Exception {
        warmUp();
        Jvm.report("warm");
        for (Row row : rows) {
            Jvm.awaitTurn();
            long restores = restores();
            Map<Metric, Double> figures = options.text("jfr").equals("on") ? profile(row) : measure(row);
            figures.put(Metric.RESTORES, (double) (restores() - restores));
            Jvm.report(figures.entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")));
        }
    }

    /** Takes the closed loops in turn, so that the compiled code serves all of them. */
    private void warmUp() throws Exception {
        double least = options.number("warm-up");
        List<Row> closed = rows.stream().filter(row -> !row.isOpen()).toList();
        Usage start = Usage.now();
        boolean compiling;
        do {
            Usage before = Usage.now();
            for (Row row : closed) {
                driver.closedLoop(row.bytes(), row.inFlight(), Math.min(1, least) / closed.size());
            }
            Usage turn = Usage.since(before);
            compiling = turn.jit() > QUIET_JIT * turn.wall();
        } while (Usage.since(start).wall() < (compiling ? 2 * least : least));
        Checksum.check(machines, driver.sent(), Await.PATIENCE);
    }

    private Map<Metric, Double> measure(Row row) throws Exception {
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        double seconds = options.number("seconds") / row.slices();
        Usage used = Usage.NONE;
        double commands = 0;
        for (int slice = 0; slice < row.slices(); slice++) {
            if (slice > 0) {
                Jvm.report("sliced");
                Jvm.awaitTurn();
            }
            load(row, seconds / 5);
            long before = driver.sent();
            Usage start = Usage.now();
            Optional<Driver.Timeline> times = load(row, seconds);
            used = used.plus(Usage.since(start));
            commands += (double) (driver.sent() - before);
            times.ifPresent(it -> putLatency(it, figures));
            Checksum.check(machines, driver.sent(), Await.PATIENCE);
        }
        figures.put(Metric.PER_SECOND, commands / used.wall());
        figures.put(Metric.CPU_US, used.cpu() * 1e6 / commands);
        figures.put(Metric.ALLOCATED_BYTES, used.allocated() / commands);
        figures.put(Metric.JIT_PERCENT, 100 * used.jit() / used.wall());
        figures.put(Metric.GC_PERCENT, 100 * used.gc() / used.wall());
        return figures;
    }

    private Optional<Driver.Timeline> load(Row row, double seconds) throws Exception {
        if (row.isOpen()) {
            return Optional.of(driver.openLoop(row.bytes(), options.number("rate"), seconds));
        }
        driver.closedLoop(row.bytes(), row.inFlight(), seconds);
        return Optional.empty();
    }

    private static void putLatency(Driver.Timeline times, Map<Metric, Double> figures) {
        Histogram latency = times.latency();
        figures.put(Metric.P50_US, latency.getValueAtPercentile(50) / 1e3);
        figures.put(Metric.P99_US, latency.getValueAtPercentile(99) / 1e3);
        figures.put(Metric.P999_US, latency.getValueAtPercentile(99.9) / 1e3);
        figures.put(Metric.MAX_US, latency.getMaxValue() / 1e3);
        figures.put(Metric.LATE_US, times.lateness().getValueAtPercentile(50) / 1e3);
    }

    private Map<Metric, Double> profile(Row row) throws Exception {
        try (Recording recording = new Recording(Configuration.getConfiguration("profile"))) {
            recording.enable("jdk.ExecutionSample").withPeriod(Duration.ofMillis(2));
            recording.start();
            Map<Metric, Double> figures = measure(row);
            recording.stop();
            recording.dump(Path.of(options.text("out"), library.word() + "-" + String.join("-", row.words()) + ".jfr"));
            return figures;
        }
    }

    private long restores() {
        return machines.stream().mapToLong(Checksum::restores).sum();
    }
}
