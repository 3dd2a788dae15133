package dev.earshot.cli.run;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.options.GroupOptions;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.ProtocolOptions;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.options.RunFiles;
import dev.earshot.cli.options.RunOptions;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.options.WorkersOption;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.shard.Shard;
import dev.earshot.cli.shard.ShardOption;
import dev.earshot.cli.shard.ShardSet;
import dev.earshot.cli.shard.Shardable;
import dev.earshot.cli.shard.ShardedSeries;
import dev.earshot.cli.shard.StoredAlgorithm;
import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.RunQueue;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.experiments.stall.StallDiagnosis;
import dev.earshot.experiments.worker.RemoteWorkers;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs an algorithm in virtual time. */
@picocli.CommandLine.Command(
        name = "simulate",
        description = {
            "Run ALGORITHM in virtual time, and check its claims. The same seed gives the same run, on any machine.",
            "Faults and timeouts are written as in study files: see docs/formats/experiment.md."
        })
public final class SimulateCommand extends Question implements Shardable {
    private static final int MAX_RUNS = 1_000_000_000;
    private static final int MAX_THREADS = 4096;

    @Mixin
    ProtocolOptions protocol;

    @Mixin
    GroupOptions group;

    @Mixin
    RunOptions options;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            defaultValue = "0",
            converter = OptionValues.Seed.class,
            description = "The random seed (default: 0).")
    long seed;

    @Option(
            names = "--runs",
            paramLabel = "COUNT",
            defaultValue = "1",
            converter = OptionValues.Positive.class,
            description = "The number of runs, with consecutive seeds (default: 1).")
    int runs;

    @Option(
            names = "--threads",
            paramLabel = "COUNT",
            converter = OptionValues.Positive.class,
            description = "How many runs at a time (default: one for each core). Results do not depend on it.")
    Integer threads;

    @Option(
            names = "--worst",
            description = "Search --runs schedules (default: " + WorstSchedule.RUNS + ") for one that leaves a process"
                    + " undecided on a stable network, with delays up to --delay (default: " + WorstSchedule.BOUND
                    + "), and print the worst as a command.")
    boolean worst;

    @Option(
            names = "--vary",
            paramLabel = "WHAT",
            split = ",",
            converter = Variation.Converter.class,
            description =
                    "With --worst, also vary these: the clocks, the timeouts or the endless restarts of a minority,"
                            + " or load for many instances with processing costs.")
    List<Variation> varied = List.of();

    @Mixin
    WorkersOption workers;

    @Mixin
    ShardOption sharding;

    @Override
    public ShardOption sharding() {
        return sharding;
    }

    @Override
    protected boolean canBeCutShort() {
        return true;
    }

    @Override
    protected Answer answer(Console console) throws Exception {
        if (runs > MAX_RUNS) {
            throw new InputException("--runs " + runs + " is too many: the limit is " + MAX_RUNS);
        } else if (threads != null && threads > MAX_THREADS) {
            throw new InputException("--threads " + threads + " is too many: the limit is " + MAX_THREADS);
        } else if (seed > Long.MAX_VALUE - runs + 1) {
            throw new InputException("--seed " + seed + " is too large for " + runs
                    + " consecutive seeds; the largest seed is " + Long.MAX_VALUE);
        }
        if (!worst && !varied.isEmpty()) {
            throw new InputException("--vary widens the search of --worst; add --worst, or leave it out");
        }
        if (sharding.merged().isPresent()) {
            return merged(console, sharding.merged().get());
        }
        Protocol<?> algorithm = protocol.load(console, group.n);
        Assumed.requireLiars(algorithm, List.of(spec.findOption("--adversary").<String>getValue()));
        Assumed.acknowledge(algorithm, options.synchronous);
        if (sharding.shard(spec).isEmpty()) {
            options.takePlaces(console);
        }
        return answer(console, algorithm, setting(console, algorithm));
    }

    private Setting setting(Console console, Protocol<?> algorithm) {
        return SettingOptions.setting(spec, console, protocol, algorithm, group.n, options.synchronous, List.of());
    }

    /** The figures are those of the shards. Only the code that made them repeats the runs that the answer shows. */
    private Answer merged(Console console, ShardSet shards) throws InterruptedException {
        options.takePlaces(console);
        boolean isUpgraded = !shards.areOf(SimulatedRunSeries.CODE);
        StoredAlgorithm found = StoredAlgorithm.of(shards, isUpgraded, () -> protocol.make(console, group.n));
        if (isUpgraded || found.protocol().isEmpty()) {
            return stored(console, shards, found, Optional.of(found.obstacle()).filter(any -> !isUpgraded));
        }
        Protocol<?> algorithm = protocol.load(console, group.n);
        Setting setting;
        try {
            setting = setting(console, algorithm);
        } catch (BadExperimentException | InputException e) {
            return stored(console, shards, found, Optional.of(e.getMessage()));
        }
        Optional<String> changed = shards.otherContent(SimulatedRunSeries.study(spec, setting));
        return changed.isPresent() ? stored(console, shards, found, changed) : answer(console, algorithm, setting);
    }

    private Answer stored(Console console, ShardSet shards, StoredAlgorithm found, Optional<String> obstacle) {
        shards.noteUnrepeated(console, obstacle);
        SimulatedTotals all = new SimulatedTotals();
        Optional<ShardedSeries.Failure> failure = ShardedSeries.read(
                shards,
                OptionalInt.of(runs),
                (first, count, figures) ->
                        SimulatedRunSeries.stored(count, figures).forEach(all::add));
        return new StoredSeriesAnswer(spec, protocol, group.n, seed, shards, found).of(all, failure);
    }

    private <P extends RoundProcess<?, ?>> Answer answer(Console console, Protocol<P> algorithm, Setting setting)
            throws InterruptedException {
        List<Object> values = options.values(algorithm, group.n);
        Simulated<P> all = new Simulated<>(algorithm, values, seed);
        if (worst) {
            WorstSchedule found = WorstSchedule.search(console, spec, setting, all, runs, varied, this::isInterrupted);
            if (found.isLoaded()) {
                return found.alone(protocol);
            }
            Simulated<P> one = new Simulated<>(algorithm, found.found().worst().inputs(), seed);
            one.add(one.run(found.setting(), 0, () -> false));
            return found.around(answer(console, found.setting(), one), protocol);
        }
        Optional<Shard> shard = sharding.shard(spec);
        Optional<ShardSet> shards = sharding.merged();
        if (shard.isPresent() || shards.isPresent()) {
            try (SimulatedRunSeries<P> series =
                    new SimulatedRunSeries<>(setting, all, runs, threads(), this::isInterrupted)) {
                if (shard.isPresent()) {
                    return ShardedSeries.run(
                            console, SimulatedRunSeries.study(spec, setting), shard.get(), options.folder, series);
                }
                ShardedSeries.merge(shards.get(), series);
            }
        } else {
            simulate(console, setting, all);
        }
        return answer(console, setting, all);
    }

    /** Only the first run is kept, so a later one is made again. */
    private <P extends RoundProcess<?, ?>> List<String> whyUndecided(Setting setting, Simulated<P> all) {
        int number = all.firstUndecided();
        if (number < 0 || all.failing().isPresent() || isInterrupted()) {
            return List.of();
        }
        SingleInstance<P> run = number == 0 ? all.first() : all.run(setting, number, this::isInterrupted);
        RunRecord record = run.episode().record();
        return StallDiagnosis.of(all.protocol(), setting, record, StallDiagnosis.live(record));
    }

    private <P extends RoundProcess<?, ?>> void simulate(Console console, Setting setting, Simulated<P> all)
            throws InterruptedException {
        try (ProgressBar progress = new ProgressBar(console, "runs", runs)) {
            // the first run and a failing one are shown whole, so they are made here
            simulateHere(setting, all, 1, progress);
            if (workers.isGiven() && all.failing().isEmpty() && !isInterrupted()) {
                try (RemoteWorkers remote = workers.connect(console)) {
                    remote.simulate(setting, all.inputs(), seed + 1, runs - 1, run -> {
                        all.add(run);
                        progress.done(all.runs());
                        return !isInterrupted();
                    });
                }
            }
            simulateHere(setting, all, runs, progress);
        } catch (RefusedException e) {
            throw new InputException(e.getMessage(), e);
        }
        if (all.runs() == 0) {
            throw new CancellationException("no run had finished");
        }
    }

    /** Adds runs until there are this many, or one fails. */
    private <P extends RoundProcess<?, ?>> void simulateHere(
            Setting setting, Simulated<P> all, int end, ProgressBar progress) throws InterruptedException {
        try (RunQueue<Simulated.Made<P>> ahead = all.queue(setting, all.runs(), end, threads(), this::isInterrupted)) {
            while (all.runs() < end && all.failing().isEmpty() && !isInterrupted()) {
                Simulated.Made<P> run = ahead.next();
                if (!run.cutShort() || run.brief().decided().isPresent()) {
                    all.add(run);
                }
                progress.done(all.runs());
            }
        }
    }

    private int threads() {
        return threads == null ? Runtime.getRuntime().availableProcessors() : threads;
    }

    /** Executes what was recorded once more, in lock-step: only what was executed there is shown. */
    private <P extends RoundProcess<?, ?>> Answer answer(Console console, Setting setting, Simulated<P> all) {
        Protocol<P> algorithm = all.protocol();
        ToldResultsGap.note(console, algorithm);
        // a search has chosen the faults itself
        Optional<String> unreached = worst ? Optional.empty() : all.unreached(setting::value, setting.traces());
        SimulateAnswer<P> found = new SimulateAnswer<>(all, setting, whyUndecided(setting, all), unreached);
        RunRecord record = all.first().episode().record();
        Optional<SingleInstance<P>> failing = all.failing();
        Trace trace = failing.flatMap(instance -> instance.episode().broken())
                .map(BrokenRun::trace)
                .orElseGet(() -> Trace.execute(
                        algorithm,
                        failing.map(instance -> instance.episode().record())
                                .orElse(record)
                                .toSchedule()));
        if (runs == 1 && !worst) {
            StepPrints.show(prints(console), algorithm, trace.schedule());
        }
        if (trace.violation().isPresent()) {
            Refutation<P> refutation = new Refutation<>(algorithm, trace, false);
            Path kept = RunFiles.write(console, options.kept("simulate", refutation), algorithm, trace);
            return found.refuted(refutation, kept, protocol.classPath.replaying(kept), console.tableWidth());
        }
        if (failing.isPresent() && failing.get().episode().failure().isPresent()) {
            return found.undefined(
                    RunCommand.ofAlgorithm(failing.get().episode().failure().get()));
        }
        if (options.file != null) {
            Recordings.write(console, options.file, algorithm, trace);
        }
        return found.unrefuted(trace, Optional.ofNullable(options.file).map(protocol.classPath::replaying));
    }
}
