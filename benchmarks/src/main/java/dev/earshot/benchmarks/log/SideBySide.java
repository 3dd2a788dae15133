package dev.earshot.benchmarks.log;

import dev.earshot.benchmarks.log.Options.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs a {@link Trial} for each setup and system, the systems of a setup one after the other. */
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

    /** Adds each row to the results, and writes the CSV file after each trial. */
    static void run(Options options, Results results) throws IOException {
        for (int run = 1; run <= options.number("runs"); run++) {
            for (Setup setup : setups(options)) {
                for (String system : options.words("system")) {
                    if (Library.of(system).supports(setup)) {
                        trial(options, Library.of(system), setup, run, results);
                        Files.writeString(Path.of(options.text("out"), "log.csv"), results.csv());
                    }
                }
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

    private static void trial(Options options, Library library, Setup setup, int run, Results results)
            throws IOException {
        List<String> arguments = options.with(
                "--system", library.word(),
                "--members", String.valueOf(setup.members()),
                "--transport", setup.transport(),
                "--store", setup.store());
        try (Scratch scratch = Scratch.in(options)) {
            arguments.add(scratch.path().toString());
            try (Jvm jvm = new Jvm(library.classPath(), Trial.class, arguments)) {
                for (Row row : library.rows(setup, options)) {
                    Results.Sample sample = new Results.Sample(library, row, run, figures(jvm.next()));
                    results.add(sample);
                    System.err.println(sample.csv());
                }
            }
        }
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
