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
import dev.earshot.cli.options.RunFiles;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.options.WorkersOption;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.StoredSummary;
import dev.earshot.cli.shard.MergeCommand;
import dev.earshot.cli.shard.Shard;
import dev.earshot.cli.shard.ShardOption;
import dev.earshot.cli.shard.ShardSet;
import dev.earshot.cli.shard.ShardWriter;
import dev.earshot.cli.shard.Shardable;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.LegacyDefaults;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.WarmUpRule;
import dev.earshot.experiments.report.OutdatedPlots;
import dev.earshot.experiments.report.Summary;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.InstanceCsv;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Origin;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.run.ShardedExperiment;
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
import java.util.function.Predicate;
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
            description = "The study, in YAML; without one, --set says everything.")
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
            description = "Where results go (default: target/earshot/ and the name of the study).")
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
        Path relative = folder != null ? folder : StudyFolderName.of(console, Experiment.nameIn(text.entries()));
        try {
            if (shard.isPresent()) {
                return shard(console, text, shard.get(), relative);
            }
            boolean namesRules = text.names(Key.RULES)
                    && shards.map(ExperimentShards::namesRules).orElse(true);
            Predicate<Key> names = key -> key == Key.RULES ? namesRules : text.names(key);
            StudyReport report =
                    new StudyReport(console, classPath, relative, undecided, names, new StudyFiles(console, relative));
            return shards.isPresent() ? merged(console, text, shards.get(), report) : whole(console, text, report);
        } catch (UncheckedIOException e) {
            throw new InputException(
                    e.getMessage() + ": " + Recordings.why(e.getCause()) + "; name another folder with --out", e);
        }
    }

    private RepeatFolder repeatFolder(Console console, StudyText text) {
        return RepeatFolder.of(console, Optional.ofNullable(file), settings, text);
    }

    private RepeatFolder withOptions(RepeatFolder repeat) {
        return repeat.with(
                "--undecided",
                undecided == 0 ? List.of() : spec.findOption("--undecided").stringValues());
    }

    /** Adds what the folder lacks. A complete study, and any that another Earshot began, is only reported. */
    private Answer whole(Console console, StudyText text, StudyReport report) throws InterruptedException {
        Path out = console.resolve(report.folder());
        boolean continues = !replaces && Origin.hasStudy(out);
        if (continues) {
            report.files().take();
            Optional<StoredFolder> stored = StoredFolder.read(console, classPath, text, out);
            if (!Origin.isOfThisEarshot(out)) {
                return stored.orElseThrow(() -> notContinued(report.folder())).reportOfOtherEarshot(console, report);
            } else if (stored.filter(StoredFolder::needsNoRun).isPresent()) {
                return stored.get()
                        .report(
                                console,
                                report,
                                (experiment, classes) ->
                                        withOptions(repeatFolder(console, text).with(experiment, text, classes)));
            }
        }
        Experiment experiment = ExperimentLoader.read(console, classPath, text);
        if (!continues) {
            if (file != null) {
                RepeatFolder.requireSameRules(console.resolve(file), experiment);
            }
            report.files().take();
        }
        return ran(console, experiment, text, report);
    }

    /** The folder of another Earshot has no run of this study. */
    private static InputException notContinued(Path named) {
        return new InputException(
                "another Earshot began the study in " + named
                        + ", so no run can be added to it, and its runs are not those of this study; give the name, seed and values of its experiment.txt, or name another --out, or use --replace");
    }

    private Answer ran(Console console, Experiment experiment, StudyText text, StudyReport report)
            throws InterruptedException {
        SettingOptions.noteFilesRead(console, experiment);
        RepeatFolder repeat = repeatFolder(console, text).with(experiment, text, classPath.get(console));
        Path out = console.resolve(report.folder());
        if (replaces) {
            discard(out, report.files());
        }
        List<Run> runs = swept(console, out, progress -> sweep(console, experiment, out, progress));
        withOptions(repeat).write(out, StudyReport.version());
        noteDown(console, runs);
        Answer answer = report.write(Summary.of(experiment, runs), environment(console, experiment, Origin.machine()));
        if (writeRows(console, experiment, runs, out)) {
            report.files().record();
        }
        return answer;
    }

    private static void discard(Path out, StudyFiles files) {
        try {
            if (Origin.hasStudy(out)) {
                OutdatedPlots.delete(out, files::claimPlot);
                Files.deleteIfExists(out.resolve("report.html"));
                Files.deleteIfExists(out.resolve(StoredSummary.FILE));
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

    private Answer shard(Console console, StudyText given, Shard shard, Path out) throws InterruptedException {
        Experiment experiment = ExperimentLoader.read(console, classPath, given);
        SettingOptions.noteFilesRead(console, experiment);
        ExperimentShards records = ExperimentShards.making(experiment, shard.count());
        if (records.isReal() && experiment.until().isPresent() && shard.count() > 1) {
            throw new InputException(
                    "until gives each setting to one shard, so in real time a slow machine would look like"
                            + " a slow setting; leave until out, or run the study without --shard");
        }
        // shards name these keys, since a merge takes their absence for the former defaults
        StudyText text = given.with(LegacyDefaults.under(
                LegacyDefaults.ALL.stream()
                        .map(it -> Map.entry(it.getKey(), it.getKey().byDefault()))
                        .toList(),
                WarmUpRule.BEFORE.under(given.entries())));
        try (ShardWriter attempt = new ShardWriter(
                console, records.study(spec, text, given.names(Key.RULES), console.directory()), shard, out)) {
            List<Run> runs =
                    swept(console, console.resolve(out), progress -> records.run(attempt, localThreads(), progress));
            return attempt.answer(runs.size(), (int) runs.stream()
                    .filter(run -> run.measured().get(Metric.BROKEN) > 0)
                    .count());
        }
    }

    /** The figures are those of the shards. Only the code that made them repeats the runs that the report shows. */
    private Answer merged(Console console, StudyText text, ShardSet shards, StudyReport report) {
        StudyText named = ExperimentLoader.withFormerDefaults(text);
        Map<String, String> hashes = shards.study().contents();
        boolean isUpgraded = !shards.areOf(ShardedExperiment.code());
        StoredExperiment stored = new StoredExperiment(console, classPath, named, hashes, isUpgraded);
        boolean repeats = !isUpgraded && stored.obstacle().isEmpty();
        Experiment experiment = repeats ? ExperimentLoader.read(console, classPath, named) : stored.experiment();
        ExperimentShards records = ExperimentShards.merging(experiment, shards);
        Map<String, String> environment = environment(console, experiment, records.machine());
        if (repeats) {
            SettingOptions.noteFilesRead(console, experiment);
        } else {
            shards.noteUnrepeated(console, isUpgraded ? stored.doubt() : stored.obstacle());
            environment.keySet().removeIf(name -> name.startsWith(ExperimentAnswer.CONTENT_OF));
            environment.put(
                    "merged by", environment.put("earshot", shards.study().earshot()));
            hashes.forEach((name, hash) -> environment.put(ExperimentAnswer.CONTENT_OF + name, hash));
        }
        RepeatFolder repeat = stored.obstacle().isEmpty()
                ? RepeatFolder.of(console, text).with(experiment, text, stored.classes())
                : RepeatFolder.of(console, text).withoutFiles(experiment, text);
        report.files().take();
        Path out = console.resolve(report.folder());
        List<Run> runs = records.merge(shards, out);
        // the copies of an earlier merge may be the last ones
        if (stored.obstacle().isEmpty() || !Files.exists(out.resolve(RepeatFolder.NAME))) {
            withOptions(repeat).write(out, environment.get("earshot"));
        }
        noteDown(console, runs);
        Summary summary = Summary.of(experiment, runs).lacking(stored.lacking());
        if (repeats || (records.isReal() && !InstanceCsv.covers(experiment, runs, out))) {
            writeRows(console, experiment, runs, out);
        }
        if (!repeats && experiment.instanceRows() && !InstanceCsv.covers(experiment, runs, out)) {
            summary = summary.lacking(List.of("shards keep no rows of simulated runs, so they are missing from "
                    + InstanceCsv.FILE + "; merge with the release, classes and files that made the shards"));
        }
        return report.write(summary, environment);
    }

    /** Returns whether the study has such a file. */
    private static boolean writeRows(Console console, Experiment experiment, List<Run> runs, Path out) {
        // a file of an earlier attempt would number the settings wrongly once values are added
        if (!experiment.instanceRows() && !Files.exists(out.resolve(InstanceCsv.FILE))) {
            return false;
        }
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
        return true;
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
            boolean real = setting.workload().real();
            return ExperimentRunner.broken(setting, run)
                    .map(broken -> kept(classPath, console, setting.algorithm().orElseThrow(), broken.trace(), real));
        });
    }

    private static String kept(
            ClassPathOption classPath, Console console, Protocol<?> algorithm, Trace trace, boolean real) {
        Refutation<?> refutation = new Refutation<>(algorithm, trace, false);
        Path kept = RunFiles.write(
                console, Path.of("target", "earshot").resolve(refutation.fileName("experiment")), algorithm, trace);
        return refutation.text(console.tableWidth()) + (real ? refutation.late() : "") + "  replay:  "
                + classPath.replaying(kept) + "\n";
    }

    private static Map<String, String> environment(
            Console console, Experiment experiment, Map<String, String> machine) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("earshot", StudyReport.version());
        environment.put("commit", Commit.of(console.directory()).orElse("unknown"));
        environment.putAll(machine);
        experiment.origins().forEach((name, hash) -> environment.put(ExperimentAnswer.CONTENT_OF + name, hash));
        for (Setting setting : experiment.settings()) {
            setting.algorithm()
                    .ifPresent(it -> environment.put("origin of " + it.type().getName(), it.origin()));
        }
        experiment.settings().stream()
                .filter(Setting::isRunnable)
                .flatMap(setting -> setting.filesRead().stream())
                .distinct()
                .reduce((first, second) -> first + " | " + second)
                .ifPresent(lines -> environment.put("delays read", lines));
        return environment;
    }
}
