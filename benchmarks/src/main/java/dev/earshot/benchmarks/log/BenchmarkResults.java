package dev.earshot.benchmarks.log;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The samples of a comparison, as CSV and as tables of their medians. */
final class BenchmarkResults {
    /** A sample without figures has failed. */
    record Sample(ComparedSystem library, BenchmarkCase row, int run, Map<BenchmarkMetric, Double> figures) {
        String csv() {
            return String.join(",", library.word(), String.join(",", row.words()), String.valueOf(run))
                    + (figures.isEmpty() ? ",failed," : ",ok,")
                    + Arrays.stream(BenchmarkMetric.values())
                            .map(metric -> figures.containsKey(metric)
                                    ? String.format(Locale.ROOT, "%.3f", figures.get(metric))
                                    : "")
                            .collect(joining(","));
        }
    }

    private final List<Sample> samples = new ArrayList<>();

    void add(Sample sample) {
        samples.add(sample);
    }

    boolean isEmpty() {
        return samples.isEmpty();
    }

    boolean anyFailed() {
        return samples.stream().anyMatch(sample -> sample.figures.isEmpty());
    }

    String csv() {
        return "system,members,transport,store,bytes,in_flight,run,check,"
                + Arrays.stream(BenchmarkMetric.values())
                        .map(metric -> metric.name().toLowerCase(Locale.ROOT))
                        .collect(joining(",", "", "\n"))
                + samples.stream().map(sample -> sample.csv() + "\n").collect(joining());
    }

    String markdown() {
        String text = "Commands per second:\n\n" + closedLoop(BenchmarkMetric.PER_SECOND)
                + "\nCPU per command, in µs:\n\n" + closedLoop(BenchmarkMetric.CPU_US);
        return rows(true).isEmpty()
                ? text
                : text + "\nLatency in open loop, in µs, as median / 99th / 99.9th percentile:\n\n" + openLoop();
    }

    private MarkdownTable closedLoop(BenchmarkMetric metric) {
        List<ComparedSystem> libraries = libraries(metric == BenchmarkMetric.CPU_US);
        boolean compares =
                libraries.contains(ComparedSystem.EARSHOT) && libraries.stream().anyMatch(ComparedSystem::isPeer);
        List<String> heads = labels("members", "transport", "store", "bytes");
        heads.add("in flight");
        libraries.forEach(library -> heads.add(library.title));
        if (compares) {
            heads.add(metric == BenchmarkMetric.PER_SECOND ? "Earshot ÷ best peer" : "best peer ÷ Earshot");
        }
        MarkdownTable table = new MarkdownTable(heads.indexOf("bytes"), heads);
        for (BenchmarkCase row : rows(false)) {
            List<String> cells = labels(row);
            cells.add(MarkdownTable.count(row.inFlight()));
            cells.addAll(cells(libraries, row, library -> MarkdownTable.number(median(library, row, metric))));
            if (compares) {
                cells.add(advantage(row, metric));
            }
            table.add(cells);
        }
        return table;
    }

    private MarkdownTable openLoop() {
        List<String> heads = labels("members", "transport", "store", "bytes");
        libraries(false).forEach(library -> heads.add(library.title));
        MarkdownTable table = new MarkdownTable(heads.indexOf("bytes"), heads);
        for (BenchmarkCase row : rows(true)) {
            List<String> cells = labels(row);
            cells.addAll(cells(
                    libraries(false),
                    row,
                    library -> Stream.of(BenchmarkMetric.P50_US, BenchmarkMetric.P99_US, BenchmarkMetric.P999_US)
                            .map(metric -> MarkdownTable.count(Math.round(median(library, row, metric))))
                            .collect(joining(" / "))));
            table.add(cells);
        }
        return table;
    }

    /** Above 1 where Earshot is ahead. Empty if a system failed, since that one might have been the best. */
    private String advantage(BenchmarkCase row, BenchmarkMetric metric) {
        double[] peers = libraries(false).stream()
                .filter(library -> library.isPeer() && library.supports(row.setup()))
                .mapToDouble(library -> median(library, row, metric))
                .toArray();
        double own = median(ComparedSystem.EARSHOT, row, metric);
        double ratio = metric == BenchmarkMetric.PER_SECOND
                ? own / DoubleStream.of(peers).max().orElse(Double.NaN)
                : DoubleStream.of(peers).min().orElse(Double.NaN) / own;
        return Double.isNaN(ratio) ? "" : String.format(Locale.ROOT, "%.2f", ratio);
    }

    private List<String> cells(
            List<ComparedSystem> libraries, BenchmarkCase row, Function<ComparedSystem, String> figures) {
        return libraries.stream()
                .map(library -> !library.supports(row.setup())
                        ? ""
                        : Double.isNaN(median(library, row, BenchmarkMetric.PER_SECOND))
                                ? "failed"
                                : figures.apply(library))
                .toList();
    }

    /** NaN if any run failed. */
    private double median(ComparedSystem library, BenchmarkCase row, BenchmarkMetric metric) {
        double[] sorted = samples.stream()
                .filter(sample -> sample.library == library && sample.row.equals(row))
                .mapToDouble(sample -> sample.figures.getOrDefault(metric, Double.NaN))
                .sorted()
                .toArray();
        int n = sorted.length;
        return n == 0 || Double.isNaN(sorted[n - 1]) ? Double.NaN : (sorted[(n - 1) / 2] + sorted[n / 2]) / 2;
    }

    private List<String> labels(BenchmarkCase row) {
        ClusterSetup setup = row.setup();
        return labels(
                String.valueOf(setup.members()),
                setup.tcp() ? "TCP" : "local",
                setup.store(),
                MarkdownTable.count(row.bytes()));
    }

    /** The number of members has a column only if it varies. */
    private List<String> labels(String members, String transport, String store, String bytes) {
        List<String> labels = new ArrayList<>(List.of(transport, store, bytes));
        if (samples.stream()
                        .map(sample -> sample.row.setup().members())
                        .distinct()
                        .count()
                > 1) {
            labels.add(0, members);
        }
        return labels;
    }

    /** The floor has one thread, so it bounds only the CPU. */
    private List<ComparedSystem> libraries(boolean withFloor) {
        return samples.stream()
                .map(Sample::library)
                .filter(library -> withFloor || library != ComparedSystem.FLOOR)
                .distinct()
                .sorted()
                .toList();
    }

    private List<BenchmarkCase> rows(boolean open) {
        return samples.stream()
                .map(Sample::row)
                .filter(row -> row.isOpen() == open)
                .distinct()
                .toList();
    }
}
