package dev.earshot.cli.log.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.console.Screen;
import dev.earshot.cli.console.Table;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.log.admission.LogProtocolAdmission;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.verify.ProtocolAdmission.Use;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.SettingLine;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.slot.FastPaths;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures the log in virtual time, with its default protocol and with others. */
@picocli.CommandLine.Command(
        name = "experiment",
        description = {
            "Run the log in virtual time with each ALGORITHM, and compare it with the default, SlotPaxos.",
            "The same seed gives the same figures. docs/formats/experiment.md explains delays, losses and loads."
        })
public final class LogExperimentCommand implements Command {
    private static final int MOST_RUNS = 10_000;

    @Mixin
    Help help = new Help();

    @Parameters(paramLabel = "ALGORITHM", description = "A .java file, a class of yours, or a name from the catalogue.")
    List<String> names = new ArrayList<>();

    @Mixin
    ClassPathOption classPath = new ClassPathOption();

    @Mixin
    ParameterOption parameters = new ParameterOption();

    @Option(
            names = "--n",
            paramLabel = "N",
            converter = OptionValues.Positive.class,
            description = "The number of members (default: 3).")
    int n = 3;

    @Option(names = "--delay", paramLabel = "DELAY", description = "How long messages take (default: lan).")
    String delay = "lan";

    @Option(names = "--loss", paramLabel = "LOSS", description = "How often messages are lost (default: 0).")
    String loss = "0";

    @Option(
            names = "--sync",
            paramLabel = "DELAY",
            description = "How long a sync takes, or none for a log in memory (default: 1ms).")
    String sync = "1ms";

    @Option(
            names = "--load",
            paramLabel = "LOAD",
            description = "sequential, window(20) for commands in flight, or rate(100/s) (default: rate(200/s)).")
    String load = "rate(200/s)";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = OptionValues.Span.class,
            description = "The silence after which a member is suspected (default: 1s).")
    Duration timeout = Duration.ofSeconds(1);

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = OptionValues.Span.class,
            description = "How long commands arrive in a run (default: 5s).")
    Duration duration = Duration.ofSeconds(5);

    @Option(
            names = "--crash-leader",
            paramLabel = "TIME",
            converter = OptionValues.Span.class,
            description = "The leader crashes at this time of each run, and stays down.")
    @Nullable
    Duration crash;

    @Option(
            names = "--runs",
            paramLabel = "COUNT",
            converter = OptionValues.Positive.class,
            description = "How many runs of each algorithm; intervals need 6 (default: 10).")
    int runs = 10;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            converter = OptionValues.Seed.class,
            description = "The seed of the first run; the others take the next ones (default: 0).")
    long seed;

    @Option(names = "--csv", paramLabel = "FILE", description = "Write a line for each run to this file.")
    @Nullable
    Path csv;

    @Mixin
    LogProtocolAdmission admission = new LogProtocolAdmission();

    @Override
    public Exit run(Console console) throws InterruptedException {
        checkOptions(console);
        Optional.ofNullable(csv).ifPresent(file -> OutputKind.LOG_RUNS.claim(console, file));
        ClassPath classes = classPath.including(console, names).get(console);
        Map<String, SlotProtocol> protocols = protocols(classes);
        LogExperimentSettings conditions = conditions(console, classes);
        Map<String, String> likes = new LinkedHashMap<>();
        for (String name : protocols.keySet().stream().skip(1).toList()) {
            Optional<SlotProtocol> admitted = admission.admit(
                    console, Objects.requireNonNull(protocols.get(name)).protocol(), Use.EXPERIMENT);
            if (admitted.isEmpty()) {
                return Exit.REFUTED;
            }
            protocols.put(name, admitted.get());
            likes.put(name, like(name, admitted.get().paths(), protocols));
        }
        LogExperimentResults results = new LogExperimentResults(likes);
        Optional<String> refuted = measure(console, conditions, protocols, results);
        if (refuted.isPresent()) {
            console.out().println("REFUTED: " + refuted.get() + "; verify the algorithm to see why");
            return Exit.REFUTED;
        }
        console.out()
                .println(Words.count(n, "member") + ", delay " + delay + ", loss " + loss + ", sync " + sync + ", load "
                        + load + "; " + Words.count(runs, "run") + " from seed " + seed + "\n");
        Screen.print(console, results.table());
        List<List<String>> paths = new ArrayList<>(List.of(List.of("algorithm", "fast paths")));
        protocols.forEach(
                (name, protocol) -> paths.add(List.of(name, protocol.paths().toString())));
        Screen.print(console, "\n" + Table.of(paths));
        if (csv != null) {
            try {
                Files.writeString(OutputKind.LOG_RUNS.claim(console, csv), results.csv());
            } catch (IOException e) {
                throw new InputException("cannot write --csv " + csv + ": " + e.getMessage(), e);
            }
        }
        return Exit.HOLDS;
    }

    /** The name of the row of the default protocol with just these fast paths, which is added if it is missing. */
    private static String like(String name, FastPaths paths, Map<String, SlotProtocol> protocols) {
        SlotProtocol like = SlotProtocol.standard().within(paths);
        String row = protocols.entrySet().stream()
                .filter(it ->
                        it.getValue().protocol().type().equals(like.protocol().type())
                                && it.getValue().paths().equals(paths))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(like.protocol().name() + " as " + name);
        protocols.putIfAbsent(row, like);
        return row;
    }

    /** Adds all runs to the results, or tells of the first in which members disagree. */
    private Optional<String> measure(
            Console console,
            LogExperimentSettings conditions,
            Map<String, SlotProtocol> protocols,
            LogExperimentResults results) {
        try (ProgressBar progress = new ProgressBar(console, "runs", (long) runs * protocols.size())) {
            long done = 0;
            for (Map.Entry<String, SlotProtocol> each : protocols.entrySet()) {
                for (int i = 0; i < runs; i++) {
                    LogExperimentRun run = new LogExperimentRun(conditions, each.getValue(), seed + i);
                    results.add(each.getKey(), seed + i, run.measure(), run.histogram.latencies());
                    if (run.agreement.brokenIn.isPresent()) {
                        return Optional.of("with " + each.getKey() + " and seed " + (seed + i)
                                + ", members apply different batches in slot " + run.agreement.brokenIn.getAsLong());
                    }
                    progress.done(++done);
                }
            }
        }
        return Optional.empty();
    }

    private void checkOptions(Console console) {
        require(n <= LogLimits.MEMBERS, "--n " + n + " is too many: the limit is " + LogLimits.MEMBERS);
        require(runs <= MOST_RUNS, "--runs " + runs + " is too many: the limit is " + MOST_RUNS);
        require(
                seed <= Long.MAX_VALUE - runs + 1,
                "--seed " + seed + " is too large for " + runs + " consecutive seeds; give a smaller one");
        require(isWithin(timeout, Duration.ofMillis(10), Duration.ofHours(1)), "--timeout must be from 10ms to 60m");
        require(isWithin(duration, Duration.ofMillis(1), Duration.ofDays(1)), "--duration must be from 1ms to 1440m");
        require(
                crash == null || crash.compareTo(duration) < 0,
                "--crash-leader is not before the end of a run; give an earlier time, or a longer --duration");
        if (csv != null) {
            Path file = console.resolve(csv).toAbsolutePath();
            require(
                    !Files.isDirectory(file) && Files.isDirectory(file.resolveSibling(".")),
                    "--csv " + csv + " cannot be written; name a file in a folder that exists");
        }
    }

    private static boolean isWithin(Duration span, Duration least, Duration most) {
        return span.compareTo(least) >= 0 && span.compareTo(most) <= 0;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new InputException(otherwise);
        }
    }

    /** By their simple names, or by their full ones where those are taken. The default is the first. */
    private Map<String, SlotProtocol> protocols(ClassPath classes) {
        SlotProtocol standard = SlotProtocol.standard();
        String baseline = standard.protocol().name();
        Map<String, SlotProtocol> protocols = new LinkedHashMap<>(Map.of(baseline, standard));
        for (String name : names) {
            if (name.equals(baseline)
                    && classPath.given().isEmpty()
                    && classes.named(name).isEmpty()) {
                continue;
            }
            Class<?> type = Protocols.find(name, classes);
            if (protocols.values().stream().noneMatch(it -> it.protocol().type().equals(type))) {
                Protocol<?> protocol = Protocols.make(type, parameters.values(type, n), n);
                boolean isTaken = protocols.containsKey(protocol.name());
                protocols.put(isTaken ? "class " + type.getName() : protocol.name(), SlotProtocol.of(protocol));
            }
        }
        return protocols;
    }

    /** Has the options parsed as the keys of an experiment. Links keep the order, as TCP does. */
    private LogExperimentSettings conditions(Console console, ClassPath classes) {
        Protocol<?> any = Protocols.make(Protocols.find("LastVoting", ClassPath.empty()), Map.of());
        Experiment experiment = Experiment.of(
                List.of(
                        line("ALGORITHM", Key.PROTOCOL, any.name()),
                        line("--n", Key.N, Integer.toString(n)),
                        line("--delay", Key.DELAY, delay),
                        line("--loss", Key.LOSS, loss),
                        line("--sync", Key.JOURNAL, sync),
                        line("--load", Key.LOAD, load)),
                (name, size) -> any,
                new Models(classes.loader(), console.directory()));
        SettingOptions.noteFilesRead(console, experiment);
        var parsed = experiment.onlySetting().parameters();
        if (!parsed.load().steps().isEmpty()) {
            throw new InputException("--load has steps, which only earshot experiment takes; give one load");
        }
        return new LogExperimentSettings(
                n,
                parsed.network().withFifo(true),
                parsed.sync(),
                parsed.load(),
                timeout.toNanos(),
                duration.toNanos(),
                crash == null ? OptionalLong.empty() : OptionalLong.of(crash.toNanos()));
    }

    private static SettingLine line(String option, Key key, String text) {
        return new SettingLine(option, key.word(), List.of(new SettingLine.Value(option, text)));
    }
}
