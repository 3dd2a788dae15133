package dev.earshot.benchmarks.log;

import dev.earshot.benchmarks.log.Options.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs a {@link Trial} for each setup and system. The systems of a setup take turns, so that they share the noise. */
final class SideBySide {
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

    private SideBySide() {}

    /** Adds each row to the results, and writes the CSV file after each setup. */
    static void run(Options options, Results results) throws IOException {
        for (int run = 1; run <= options.number("runs"); run++) {
            for (Setup setup : setups(options)) {
                compare(options, setup, run, results);
                Files.writeString(Path.of(options.text("out"), "log.csv"), results.csv());
            }
        }
        if (results.isEmpty()) {
            throw new Options.Refused("SOFAJRaft has no local transport; give --transport tcp");
        }
    }

    private static List<Setup> setups(Options options) {
        List<Setup> setups = new ArrayList<>();
        for (String transport : options.words("transport")) {
            for (String store : options.words("store")) {
                options.words("members").forEach(members -> setups.add(Setup.of(members, transport, store)));
            }
        }
        return setups;
    }

    private static void compare(Options options, Setup setup, int run, Results results) throws IOException {
        Map<Library, Jvm> trials = new EnumMap<>(Library.class);
        try (Scratch scratch = Scratch.in(options)) {
            try {
                for (Library library : Library.values()) {
                    if (options.words("system").contains(library.word()) && library.supports(setup)) {
                        Jvm trial = start(options, library, setup, scratch.path());
                        trials.put(library, trial);
                        // its warm-up ends before the next begins
                        trial.next();
                    }
                }
                for (Row row : Row.of(setup, options)) {
                    measure(trials, row).forEach((library, report) -> {
                        Results.Sample sample = new Results.Sample(library, row, run, figures(report));
                        results.add(sample);
                        System.err.println(sample.csv());
                    });
                }
            } finally {
                trials.values().forEach(Jvm::close);
            }
        }
    }

    private static Jvm start(Options options, Library library, Setup setup, Path scratch) throws IOException {
        List<String> arguments = options.with(
                "--system", library.word(),
                "--members", String.valueOf(setup.members()),
                "--transport", setup.transport(),
                "--store", setup.store());
        arguments.add(Files.createDirectory(scratch.resolve(library.word())).toString());
        return new Jvm(library.classPath(), Trial.class, arguments);
    }

    /** The report of each system's last slice. */
    private static Map<Library, String> measure(Map<Library, Jvm> trials, Row row) throws IOException {
        Map<Library, String> reports = new EnumMap<>(Library.class);
        for (int slice = 0; slice < row.slices(); slice++) {
            for (Map.Entry<Library, Jvm> trial : trials.entrySet()) {
                if (trial.getKey().takes(row)) {
                    reports.put(trial.getKey(), trial.getValue().turn());
                }
            }
        }
        return reports;
    }

    private static Map<Metric, Double> figures(String report) {
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        for (String figure : report.isEmpty() ? new String[0] : report.split(" ")) {
            String[] parts = figure.split("=");
            figures.put(Metric.valueOf(parts[0]), Double.valueOf(parts[1]));
        }
        return figures;
    }
}
