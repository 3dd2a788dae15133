package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.options.Version;
import dev.earshot.cli.options.WorkersOption;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.shard.MergeCommand;
import dev.earshot.cli.shard.Shard;
import dev.earshot.cli.shard.ShardOption;
import dev.earshot.cli.shard.ShardProvenance;
import dev.earshot.cli.shard.ShardSet;
import dev.earshot.cli.shard.ShardWriter;
import dev.earshot.cli.shard.Shardable;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.LegacyDefaults;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.WarmUpRule;
import dev.earshot.experiments.report.ExperimentReport;
import dev.earshot.experiments.report.OutdatedPlots;
import dev.earshot.experiments.report.Summary;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.InstanceCsv;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Origin;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.worker.RemoteWorkers;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs an experiment. */
@picocli.CommandLine.Command(
        name = "experiment",
        subcommands = {CompareCommand.class, TuneCommand.class, MergeCommand.class},
        description = {
            "Run every combination of the settings in FILE, and report latencies and costs.",
            "With the same --out, only what is missing is run: after an interruption, or for further values or repetitions."
        })
public final class ExperimentCommand extends Question implements Shardable {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The experiment, in YAML; without one, --set says everything.")
    Path file;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUES",
            description = "Sets a key, as if it were in the file: --set n=3,5 or --set 'delay=uniform(1ms, 9ms)';"
                    + " may be given several times.")
    List<String> settings = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where results go (default: target/earshot/ and the name of the experiment).")
    Path folder;

    @Option(
            names = "--replace",
            description =
                    "Discard the results in the folder, and run the whole study anew, as after a change of its code.")
    boolean replaces;

    @Option(
            names = "--undecided",
            paramLabel = "PERCENT",
            defaultValue = "0%",
            converter = CompareCommand.Percent.class,
            description =
                    "How many of the instances of a setting may be undecided; if more are, or nothing is decided at"
                            + " all, the exit code is 2 (default: 0%).")
    double undecided;

    @Option(
            names = "--threads",
            paramLabel = "COUNT",
            converter = OptionValues.Positive.class,
            description =
                    "How many simulated runs at a time (default: one for each core). Results do not depend on it.")
    Integer threads;

    @Mixin
    WorkersOption workers;

    @Mixin
    ShardOption sharding;

    @Mixin
    ClassPathOption classPath;

    @Override
    public ShardOption sharding() {
        return sharding;
    }

    @Override
    protected Answer answer(Console console) throws Exception {
        Optional<Shard> shard = sharding.shard(spec);
        Optional<ShardSet> shards = sharding.merged();
        if (replaces && shard.isPresent()) {
            throw new InputException("--replace cannot be combined with --shard; give the shards another --out");
        }
        StudyText text = shards.map(ExperimentShards::text).orElseGet(() -> StudyText.read(console, file, settings));
        Path relative = folder != null
                ? folder
                : Path.of("target", "earshot", Experiment.nameIn(text.entries()).replaceAll("[^\\w-]+", "-"));
        Experiment experiment = shards.isPresent()
                ? ExperimentLoader.stored(console, classPath, text)
                : shard.isPresent() || replaces
                        ? ExperimentLoader.read(console, classPath, text)
                        : ExperimentLoader.continuing(console, classPath, text, relative);
        SettingOptions.noteFilesRead(console, experiment);

        if (shard.isPresent()) {
            // shards name these keys, since a merge takes their absence for the former defaults
            List<SettingLine> named = LegacyDefaults.under(
                    LegacyDefaults.ALL.stream()
                            .map(it -> Map.entry(it.getKey(), it.getKey().byDefault()))
                            .toList(),
                    WarmUpRule.BEFORE.under(text.entries()));
            return shard(
                    console,
                    ExperimentShards.making(experiment, shard.get().count()),
                    text.with(named),
                    shard.get(),
                    relative);
        } else if (shards.isPresent()) {
            return merged(console, experiment, text, shards.get(), relative);
        }
        RepeatFolder repeat = RepeatFolder.of(console, Optional.ofNullable(file), settings, text);
        return whole(console, experiment, completed(repeat, console, experiment, text), relative);
    }

    private RepeatFolder completed(RepeatFolder repeat, Console console, Experiment experiment, StudyText text) {
        return repeat.with(experiment, text, classPath.get(console))
                .with(
                        "--undecided",
                        undecided == 0
                                ? List.of()
                                : spec.findOption("--undecided").stringValues());
    }

    private Answer whole(Console console, Experiment experiment, RepeatFolder repeat, Path relative)
            throws InterruptedException {
        return reported(
                console, experiment, repeat, relative, environment(console, experiment, Origin.machine()), out -> {
                    if (replaces) {
                        discard(out);
                    }
                    return swept(console, out, progress -> sweep(console, experiment, out, progress));
                });
    }

    private static void discard(Path out) {
        try {
            if (Origin.hasStudy(out)) {
                OutdatedPlots.delete(out);
                Files.deleteIfExists(out.resolve("report.html"));
                Files.deleteIfExists(out.resolve("summary.json"));
                ExperimentRunner.discard(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the results in " + out + " cannot be discarded", e);
        }
    }

    /** Makes or finds runs. */
    @FunctionalInterface
    private interface Runs<T> {
        List<Run> with(T given) throws InterruptedException;
    }

    private Answer shard(Console console, ExperimentShards records, StudyText text, Shard shard, Path out)
            throws InterruptedException {
        try (ShardWriter attempt =
                new ShardWriter(console, records.study(spec, text, console.directory()), shard, out)) {
            List<Run> runs =
                    swept(console, console.resolve(out), progress -> records.run(attempt, localThreads(), progress));
            return attempt.answer(runs.size(), (int) runs.stream()
                    .filter(run -> run.measured().get(Metric.BROKEN) > 0)
                    .count());
        }
    }

    private Answer merged(Console console, Experiment experiment, StudyText text, ShardSet shards, Path relative)
            throws InterruptedException {
        ExperimentShards records = ExperimentShards.merging(experiment, shards);
        ShardProvenance provenance =
                shards.compare(console, records.study(spec, text, console.directory()), records::isCode);
        Map<String, String> environment = environment(console, experiment, records.machine());
        if (provenance != ShardProvenance.THIS_EARSHOT) {
            environment.put(
                    "merged by", environment.put("earshot", shards.study().earshot()));
            records.origins(shards).forEach((name, hash) -> environment.put(ExperimentAnswer.CONTENT_OF + name, hash));
        }
        RepeatFolder repeat = completed(RepeatFolder.of(console, text), console, experiment, text);
        return reported(console, experiment, repeat, relative, environment, out -> {
            try (ProgressBar bar = new ProgressBar(console, "runs", 1)) {
                return records.merge(
                        shards, provenance, out, localThreads(), (done, all, earlier) -> bar.at(done, all, "runs"));
            }
        });
    }

    /** @param inFolder puts all runs into the folder */
    private Answer reported(
            Console console,
            Experiment experiment,
            RepeatFolder repeat,
            Path relative,
            Map<String, String> environment,
            Runs<Path> inFolder)
            throws InterruptedException {
        console.folders().take(console, relative, "--out");
        Path out = console.resolve(relative);
        try {
            List<Run> runs = inFolder.with(out);
            repeat.write(out, environment.get("earshot"));
            noteDown(console, runs);
            Summary summary = Summary.of(experiment, runs);
            ExperimentReport.write(summary, out, environment);
            Answer answer = new ExperimentAnswer(summary, undecided, relative, environment)
                    .answer(kept(classPath, console, summary));
            ExperimentReport.replace(out.resolve("summary.json"), AnswerFormat.JSON.write("experiment", answer));
            // a file of an earlier attempt would number the settings wrongly once values are added
            if (experiment.instanceRows() || Files.exists(out.resolve(InstanceCsv.FILE))) {
                writeRows(console, experiment, runs, out);
            }
            return answer;
        } catch (UncheckedIOException e) {
            throw new InputException(
                    e.getMessage() + ": " + Recordings.why(e.getCause()) + "; name another folder with --out", e);
        }
    }

    private static void writeRows(Console console, Experiment experiment, List<Run> runs, Path out) {
        int missing;
        try (ProgressBar bar = new ProgressBar(console, "runs", 1)) {
            missing = InstanceCsv.write(
                    experiment, runs, out, (done, all, earlier) -> bar.at(done, all, "runs in " + InstanceCsv.FILE));
        }
        if (missing > 0) {
            console.err()
                    .println("note: " + InstanceCsv.FILE + " lacks " + Words.count(missing, "real-time run")
                            + " from before rows were asked for");
        }
    }

    /** Prints one note for each setting and process, however many runs it concerns. */
    private static void noteDown(Console console, List<Run> runs) {
        record Down(int setting, Pid process) {}
        Map<Down, Integer> counts = new LinkedHashMap<>();
        runs.forEach(run -> run.down().forEach(p -> counts.merge(new Down(run.setting(), p), 1, Integer::sum)));
        counts.forEach((down, count) -> console.err()
                .println("note: in " + Words.count(count, "run") + " of setting " + down.setting() + ", "
                        + down.process()
                        + " was killed and was not back when the run ended, so nobody waited for its results"));
    }

    private List<Run> swept(Console console, Path out, Runs<ExperimentRunner.Progress> sweep)
            throws InterruptedException {
        RemainingTime remaining = new RemainingTime(console.clock().getAsLong());
        AtomicBoolean cancelled = new AtomicBoolean();
        Runnable cancel = () -> {
            cancelled.set(true);
            console.err()
                    .println("interrupted; the runs that were done are kept in " + out
                            + ", and the same command" + (replaces ? " without --replace" : "") + " resumes the rest"
                            + (Files.exists(out.resolve("report.html"))
                                    ? "; the report there is of an earlier run"
                                    : ""));
        };
        try (ProgressBar progress = new ProgressBar(console, "runs", 1)) {
            return Interruption.possible(
                    cancel,
                    () -> sweep.with((done, all, earlier) -> {
                        if (cancelled.get()) {
                            throw new CancellationException();
                        }
                        OptionalLong left = remaining.seconds(console.clock().getAsLong(), done, all);
                        progress.at(
                                done, all, left.isPresent() ? "runs, about " + left.getAsLong() + " s left" : "runs");
                    }));
        } catch (RefusedException e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    private List<Run> sweep(Console console, Experiment experiment, Path out, ExperimentRunner.Progress progress)
            throws InterruptedException {
        if (!workers.isGiven()) {
            return ExperimentRunner.run(experiment, out, localThreads(), progress);
        }
        try (RemoteWorkers remote = workers.connect(console)) {
            return ExperimentRunner.run(
                    experiment, out, threads == null ? RemoteWorkers.AT_ONCE : threads, progress, remote);
        }
    }

    private int localThreads() {
        return threads == null ? Runtime.getRuntime().availableProcessors() : threads;
    }

    /** Keeps the first run in which a claim was false, if one was; the text that shows it. */
    static Optional<String> kept(ClassPathOption classPath, Console console, Summary summary) {
        return summary.broken().flatMap(run -> {
            Setting setting = summary.experiment().settings().get(run.setting());
            boolean real = setting.parameters().real();
            return ExperimentRunner.broken(setting, run)
                    .map(broken -> kept(classPath, console, setting.protocol(), broken.trace(), real));
        });
    }

    private static String kept(
            ClassPathOption classPath, Console console, Protocol<?> algorithm, Trace trace, boolean real) {
        Refutation<?> refutation = new Refutation<>(algorithm, trace, false);
        Path kept = Path.of("target", "earshot").resolve(refutation.fileName("experiment"));
        Recordings.write(console, kept, algorithm, trace);
        return refutation.text(console.tableWidth()) + (real ? refutation.late() : "") + "  replay:  "
                + classPath.replaying(kept) + "\n";
    }

    private static Map<String, String> environment(
            Console console, Experiment experiment, Map<String, String> machine) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("earshot", new Version().getVersion()[0].substring("earshot ".length()));
        environment.put("commit", Commit.of(console.directory()).orElse("unknown"));
        environment.putAll(machine);
        experiment.origins().forEach((name, hash) -> environment.put(ExperimentAnswer.CONTENT_OF + name, hash));
        for (Setting setting : experiment.settings()) {
            environment.put(
                    "origin of " + setting.protocol().type().getName(),
                    setting.protocol().origin());
        }
        experiment.settings().stream()
                .flatMap(setting -> setting.filesRead().stream())
                .distinct()
                .reduce((first, second) -> first + " | " + second)
                .ifPresent(lines -> environment.put("delays read", lines));
        return environment;
    }
}
