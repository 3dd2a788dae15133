package dev.earshot.benchmarks.log;

import dev.earshot.benchmarks.log.BenchmarkOptions.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs a {@link TrialProcess} for each setup and system. The systems of a setup take turns, so that they share the noise. */
final class SystemComparison {
    static final List<Option> OPTIONS = List.of(
            Option.among("system", "earshot,microraft,jgroups,jraft,floor"),
            Option.among("transport", "local,tcp"),
            Option.among("store", "memory,synced"),
            new Option("members", "3", Option.listOf("[2-9]"), "integers from 2 to 9, with commas"),
            new Option(
                    "bytes", "16,1024", Option.listOf("[89]|[1-9]\\d{1,4}"), "integers from 8 to 99999, with commas"),
            new Option(
                    "in-flight", "1,64,1024", Option.listOf("[1-9]\\d{0,3}"), "integers from 1 to 9999, with commas"),
            new Option("rate", "5000", "\\d{1,6}", "commands per second below a million, or 0 for no open loop"),
            Option.seconds("warm-up", "9"),
            Option.seconds("seconds", "1.5"),
            Option.count("runs", "1"),
            new Option("jfr", "off", "on|off", "on or off"),
            Option.out());

    private SystemComparison() {}

    /** Adds each row to the results, and writes the CSV file after each setup. */
    static void run(BenchmarkOptions options, BenchmarkResults results) throws IOException {
        for (int run = 1; run <= options.number("runs"); run++) {
            for (ClusterSetup setup : setups(options)) {
                compare(options, setup, run, results);
                Files.writeString(Path.of(options.text("out"), "log.csv"), results.csv());
            }
        }
        if (results.isEmpty()) {
            throw new BenchmarkOptions.Refused("SOFAJRaft has no local transport; give --transport tcp");
        }
    }

    private static List<ClusterSetup> setups(BenchmarkOptions options) {
        List<ClusterSetup> setups = new ArrayList<>();
        for (String transport : options.words("transport")) {
            for (String store : options.words("store")) {
                options.words("members").forEach(members -> setups.add(ClusterSetup.of(members, transport, store)));
            }
        }
        return setups;
    }

    private static void compare(BenchmarkOptions options, ClusterSetup setup, int run, BenchmarkResults results)
            throws IOException {
        Map<ComparedSystem, ChildJvm> trials = new EnumMap<>(ComparedSystem.class);
        try (ScratchDirectory scratch = ScratchDirectory.in(options)) {
            try {
                for (ComparedSystem library : ComparedSystem.values()) {
                    if (options.words("system").contains(library.word()) && library.supports(setup)) {
                        ChildJvm trial = start(options, library, setup, scratch.path());
                        trials.put(library, trial);
                        // its warm-up ends before the next begins
                        trial.next();
                    }
                }
                for (BenchmarkCase row : BenchmarkCase.of(setup, options)) {
                    measure(trials, row).forEach((library, report) -> {
                        BenchmarkResults.Sample sample =
                                new BenchmarkResults.Sample(library, row, run, figures(report));
                        results.add(sample);
                        System.err.println(sample.csv());
                    });
                }
            } finally {
                trials.values().forEach(ChildJvm::close);
            }
        }
    }

    private static ChildJvm start(BenchmarkOptions options, ComparedSystem library, ClusterSetup setup, Path scratch)
            throws IOException {
        List<String> arguments = options.with(
                "--system", library.word(),
                "--members", String.valueOf(setup.members()),
                "--transport", setup.transport(),
                "--store", setup.store());
        arguments.add(Files.createDirectory(scratch.resolve(library.word())).toString());
        return new ChildJvm(library.classPath(), TrialProcess.class, arguments);
    }

    /** The report of each system's last slice. */
    private static Map<ComparedSystem, String> measure(Map<ComparedSystem, ChildJvm> trials, BenchmarkCase row)
            throws IOException {
        Map<ComparedSystem, String> reports = new EnumMap<>(ComparedSystem.class);
        for (int slice = 0; slice < row.slices(); slice++) {
            for (Map.Entry<ComparedSystem, ChildJvm> trial : trials.entrySet()) {
                if (trial.getKey().takes(row)) {
                    reports.put(trial.getKey(), trial.getValue().turn());
                }
            }
        }
        return reports;
    }

    private static Map<BenchmarkMetric, Double> figures(String report) {
        Map<BenchmarkMetric, Double> figures = new EnumMap<>(BenchmarkMetric.class);
        for (String figure : report.isEmpty() ? new String[0] : report.split(" ")) {
            String[] parts = figure.split("=");
            figures.put(BenchmarkMetric.valueOf(parts[0]), Double.valueOf(parts[1]));
        }
        return figures;
    }
}
