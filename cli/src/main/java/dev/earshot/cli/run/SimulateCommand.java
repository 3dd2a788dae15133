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
import dev.earshot.cli.shard.Shardable;
import dev.earshot.cli.shard.ShardedSeries;
import dev.earshot.cli.shard.Shards;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.experiment.Setting;
import dev.earshot.runtime.experiment.run.SingleInstance;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.worker.RemoteWorkers;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs an algorithm in virtual time. */
@picocli.CommandLine.Command(
        name = "simulate",
        description = {
            "Run PROTOCOL in virtual time, and watch its claims. The same seed gives the same run, on any machine.",
            "What goes wrong is said in the words of experiments; docs/formats/experiment.md explains them."
        })
public final class SimulateCommand extends Question implements Shardable {
    private static final int MAX_RUNS = 1_000_000_000;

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
            description = "The seed of all that is drawn at random (default: 0).")
    long seed;

    @Option(
            names = "--runs",
            paramLabel = "COUNT",
            defaultValue = "1",
            converter = OptionValues.Positive.class,
            description = "How many runs, with as many seeds from --seed on (default: 1).")
    int runs;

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
        } else if (seed > Long.MAX_VALUE - runs + 1) {
            throw new InputException("--seed " + seed + " leaves no seeds for " + runs + " --runs: the last one is "
                    + Long.MAX_VALUE + "; begin with a smaller one");
        }
        Protocol<?> algorithm = protocol.load(console, group.n);
        Assumed.requireLiars(algorithm, List.of(spec.findOption("--adversary").<String>getValue()));
        Assumed.acknowledge(algorithm, options.synchronous);
        if (sharding.shard(spec).isEmpty()) {
            RunFiles.takeIfNamed(console, options.folder);
        }
        return answer(
                console,
                algorithm,
                SettingOptions.setting(spec, console, protocol, algorithm, group.n, options.synchronous));
    }

    private <P extends RoundProcess<?, ?>> Answer answer(Console console, Protocol<P> algorithm, Setting setting)
            throws InterruptedException {
        List<Object> values = options.values(algorithm, group.n);
        Simulated<P> all = new Simulated<>(algorithm, values, seed);
        Optional<Shard> shard = sharding.shard(spec);
        Optional<Shards> shards = sharding.merged();
        if (shard.isPresent() || shards.isPresent()) {
            SimulateSeries<P> series = new SimulateSeries<>(setting, all, runs, this::isInterrupted);
            if (shard.isPresent()) {
                return ShardedSeries.run(console, series.study(spec), shard.get(), options.folder, series);
            }
            shards.get().require(series.study(spec));
            ShardedSeries.merge(shards.get(), series);
        } else {
            simulate(console, setting, all);
        }
        return answer(console, algorithm, new SimulateAnswer<>(all, setting));
    }

    private <P extends RoundProcess<?, ?>> void simulate(Console console, Setting setting, Simulated<P> all)
            throws InterruptedException {
        Protocol<P> algorithm = all.protocol();
        List<Object> values = all.inputs();
        try (ProgressBar progress = new ProgressBar(console, "runs", runs)) {
            for (int i = 0; i < runs && all.failing().isEmpty() && !isInterrupted(); i = all.runs()) {
                SingleInstance<P> instance =
                        SingleInstance.run(setting, algorithm, seed + i, values, this::isInterrupted);
                if (!isInterrupted() || instance.isDecided()) {
                    all.add(instance);
                }
                progress.done(i + 1);
                // the first run and a failing one are shown whole, so they are made here
                if (i == 0 && workers.isGiven() && !instance.isFailing() && !isInterrupted()) {
                    try (RemoteWorkers remote = workers.connect(console)) {
                        remote.simulate(setting, values, seed + 1, runs - 1, run -> {
                            all.add(run);
                            progress.done(all.runs());
                            return !isInterrupted();
                        });
                    }
                }
            }
        } catch (RefusedException e) {
            throw new InputException(e.getMessage(), e);
        }
        if (all.runs() == 0) {
            throw new CancellationException("no run had come to its end");
        }
    }

    /** Executes what was recorded once more, in lock-step: only what was executed there is shown. */
    private <P extends RoundProcess<?, ?>> Answer answer(
            Console console, Protocol<P> algorithm, SimulateAnswer<P> found) {
        Simulated<P> all = found.all();
        RunRecord record = all.first().episode().record();
        Optional<SingleInstance<P>> failing = all.failing();
        Trace trace = failing.flatMap(instance -> instance.episode().broken())
                .map(BrokenRun::trace)
                .orElseGet(() -> Trace.execute(
                        algorithm,
                        failing.map(instance -> instance.episode().record())
                                .orElse(record)
                                .toSchedule()));
        if (trace.violation().isPresent()) {
            Refutation<P> refutation = new Refutation<>(algorithm, trace, false);
            Path kept = RunFiles.write(console, options.kept("simulate", refutation), algorithm, trace);
            return found.refuted(refutation, kept, protocol.classPath.replaying(kept));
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
