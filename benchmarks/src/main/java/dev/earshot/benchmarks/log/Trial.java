package dev.earshot.benchmarks.log;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.HdrHistogram.Histogram;

/** The JVM of one system in one setup. It warms up, then measures, checks and reports each row. */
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
        rows = library.rows(setup, options);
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
        double seconds = options.number("seconds");
        for (Row row : rows) {
            measure(row, seconds / 5);
            long restores = restores();
            Map<Metric, Double> figures =
                    options.text("jfr").equals("on") ? profile(row, seconds) : measure(row, seconds);
            Checksum.check(machines, driver.sent(), Await.PATIENCE);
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

    private Map<Metric, Double> measure(Row row, double seconds) throws Exception {
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        long before = driver.sent();
        Usage start = Usage.now();
        Usage used;
        if (row.isOpen()) {
            Driver.Timeline times = driver.openLoop(row.bytes(), options.number("rate"), seconds);
            used = Usage.since(start);
            Histogram latency = times.latency();
            figures.put(Metric.P50_US, latency.getValueAtPercentile(50) / 1e3);
            figures.put(Metric.P99_US, latency.getValueAtPercentile(99) / 1e3);
            figures.put(Metric.P999_US, latency.getValueAtPercentile(99.9) / 1e3);
            figures.put(Metric.MAX_US, latency.getMaxValue() / 1e3);
            figures.put(Metric.LATE_US, times.lateness().getValueAtPercentile(50) / 1e3);
        } else {
            driver.closedLoop(row.bytes(), row.inFlight(), seconds);
            used = Usage.since(start);
        }
        double commands = (double) (driver.sent() - before);
        figures.put(Metric.PER_SECOND, commands / used.wall());
        figures.put(Metric.CPU_US, used.cpu() * 1e6 / commands);
        figures.put(Metric.ALLOCATED_BYTES, used.allocated() / commands);
        figures.put(Metric.JIT_PERCENT, 100 * used.jit() / used.wall());
        figures.put(Metric.GC_PERCENT, 100 * used.gc() / used.wall());
        return figures;
    }

    private Map<Metric, Double> profile(Row row, double seconds) throws Exception {
        try (Recording recording = new Recording(Configuration.getConfiguration("profile"))) {
            recording.enable("jdk.ExecutionSample").withPeriod(Duration.ofMillis(2));
            recording.start();
            Map<Metric, Double> figures = measure(row, seconds);
            recording.stop();
            recording.dump(Path.of(options.text("out"), library.word() + "-" + String.join("-", row.words()) + ".jfr"));
            return figures;
        }
    }

    private long restores() {
        return machines.stream().mapToLong(Checksum::restores).sum();
    }
}
