package dev.earshot.cli.run;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Debugger;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.GroupOptions;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.ProtocolOptions;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.options.RunFiles;
import dev.earshot.cli.options.RunOptions;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.report.Answer;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.run.RealRun;
import dev.earshot.experiments.run.RunWatcher;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.output.ProtocolOutput;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs an algorithm on Akka. */
@picocli.CommandLine.Command(
        name = "run",
        description = {
            "Run ALGORITHM on Akka, in this JVM or in one for each process, and check its claims.",
            "Claims are checked on the states that all processes had at the start of each round."
        })
public final class RunCommand extends Question {
    /** What one instance takes at one process, with its record and its messages. */
    private static final int BYTES_IN_FLIGHT = 4_000;

    @Mixin
    ProtocolOptions protocol;

    @Mixin
    GroupOptions group;

    @Mixin
    RunOptions options;

    @Option(
            names = "--instances",
            paramLabel = "COUNT",
            defaultValue = "1",
            converter = OptionValues.Positive.class,
            description = "How many instances to run, with the same inputs (default: 1).")
    int instances;

    @Option(
            names = "--in-flight",
            paramLabel = "COUNT",
            defaultValue = "64",
            converter = OptionValues.InFlight.class,
            description = "How many instances to run at the same time at most (default: 64).")
    int inFlight;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            defaultValue = "0",
            converter = OptionValues.Seed.class,
            description = "The seed of coins, losses and delays; thread scheduling still varies" + " (default: 0).")
    long seed;

    @Option(
            names = "--processes",
            description =
                    "Start a JVM for each process, with TLS and a journal. A crash is kill -9 then, and a process that comes back has its state.")
    boolean processes;

    @Override
    protected boolean canBeCutShort() {
        return true;
    }

    @Override
    protected Answer answer(Console console) throws Exception {
        long room = Runtime.getRuntime().maxMemory() / ((long) BYTES_IN_FLIGHT * group.n);
        if (Math.min(instances, inFlight) > room) {
            throw new InputException(
                    "the heap has room for " + room + " instances of " + group.n
                            + " processes at a time; lower --in-flight, or give Java a larger heap with EARSHOT_JAVA_OPTS=-Xmx…");
        }
        if (processes && !spec.findOption("--suspect-after").stringValues().isEmpty()) {
            throw new InputException(
                    "--suspect-after cannot be used with --processes, where members detect failures by heartbeats");
        }
        Protocol<?> algorithm = protocol.load(console, group.n);
        Assumed.requireLiars(algorithm, List.of(spec.findOption("--adversary").<String>getValue()));
        Assumed.acknowledge(algorithm, options.synchronous);
        options.takePlaces(console);
        return run(console, algorithm, setting(console, algorithm));
    }

    /** The options are a study of one setting. */
    private Setting setting(Console console, Protocol<?> algorithm) {
        List<SettingLine> keys = new ArrayList<>(List.of(
                line("--processes", Key.ENGINE, processes ? "processes" : "akka"),
                line("--instances", Key.INSTANCES, String.valueOf(instances)),
                line("--in-flight", Key.LOAD, "window(" + inFlight + ")")));
        if (processes) {
            keys.add(line("--processes", Key.SUSPECT_AFTER, Key.SUSPECT_AFTER.byDefault()));
        }
        return SettingOptions.setting(spec, console, protocol, algorithm, group.n, options.synchronous, keys);
    }

    private static SettingLine line(String option, Key key, String value) {
        return SettingLine.of(option, key.word(), List.of(value));
    }

    private <P extends RoundProcess<?, ?>> Answer run(Console console, Protocol<P> algorithm, Setting setting)
            throws InterruptedException {
        List<Object> values = options.values(algorithm, group.n);
        long start = console.clock().getAsLong();
        if (options.synchronous && !processes) {
            rehearse(setting);
        }
        ProgressBar progress = new ProgressBar(console, "instances", instances);
        Watching tally = new Watching(values, progress);
        RealRun.Watched run;
        // what other JVMs print is shown from their records
        Runnable undo = processes ? () -> {} : ProtocolOutput.divertRuns(prints(console)::print);
        try (progress) {
            run = RealRun.watch(setting, seed, console.clock(), tally);
        } finally {
            undo.run();
        }
        long nanos = processes ? run.nanos() : console.clock().getAsLong() - start;
        tally.down(PidSet.of(run.down().toArray(Pid[]::new)));
        if (run.isStuck()) {
            tally.stuck();
        }
        if (processes) {
            run.down()
                    .forEach(
                            p -> console.err()
                                    .println(
                                            "note: " + p
                                                    + " was killed and was not back when the run ended, so nobody waited for its results"));
        }
        return answer(
                console,
                algorithm,
                new RunAnswer<>(
                        algorithm,
                        values,
                        instances,
                        tally,
                        nanos,
                        processes ? "on " + Words.count(group.n, "JVM") : "on Akka",
                        tally.whyUndecided(setting),
                        tally.decided() < instances ? Optional.empty() : UnmetEvent.line(setting, run)));
    }

    /** Class loading delays a JVM's first messages, and a synchronous algorithm mistakes that for crashes. */
    private void rehearse(Setting setting) throws InterruptedException {
        Runnable undo = ProtocolOutput.divertRuns(ProtocolOutput.NOWHERE);
        try {
            RealRun.rehearse(setting.parameters(), seed);
        } finally {
            undo.run();
        }
    }

    /** Sums the instances of the run, and ends it when one has failed. */
    private final class Watching extends InstanceCounts implements RunWatcher {
        private final List<Object> inputs;
        private final ProgressBar progress;

        Watching(List<Object> inputs, ProgressBar progress) {
            this.inputs = inputs;
            this.progress = progress;
        }

        @Override
        public List<Object> inputs() {
            return inputs;
        }

        @Override
        public Duration allowed(Duration limit) {
            return Debugger.lifted(limit);
        }

        @Override
        public boolean stopsAfter(int ended) {
            progress.done(ended);
            return isOver() || isInterrupted();
        }
    }

    /** Executes what was recorded once more, in lock-step: only what was executed there is shown. */
    private <P extends RoundProcess<?, ?>> Answer answer(Console console, Protocol<P> algorithm, RunAnswer<P> ran) {
        ToldResultsGap.note(console, algorithm);
        Optional<RunRecord> first = ran.tally().first().flatMap(Decisions::record);
        Optional<Trace> trace = ran.tally()
                .broken()
                .map(BrokenRun::trace)
                .or(() -> ran.tally()
                        .failing()
                        .or(() -> first)
                        .map(record -> Trace.execute(algorithm, record.toSchedule())));
        if (processes) {
            trace.ifPresent(it -> StepPrints.show(prints(console), algorithm, it.schedule()));
        }
        if (trace.flatMap(Trace::violation).isPresent()) {
            Refutation<P> refutation = new Refutation<>(algorithm, trace.get(), false);
            Path kept = RunFiles.write(console, options.kept("run", refutation), algorithm, trace.get());
            return ran.refuted(refutation, kept, protocol.classPath.replaying(kept), console.tableWidth());
        }
        if (ran.tally().failure().isPresent()) {
            return ran.undefined(ofAlgorithm(ran.tally().failure().get()), protocol.classPath::command);
        }
        if (options.file != null && trace.isPresent()) {
            Recordings.write(console, options.file, algorithm, trace.get());
        } else if (options.file != null) {
            console.err()
                    .print("nothing was written to '" + options.file
                            + "': the first instance did not finish, and only finished runs on Akka are recorded;"
                            + " use simulate --record for unfinished runs\n");
        }
        return ran.unrefuted(
                trace,
                Optional.ofNullable(options.file)
                        .filter(it -> trace.isPresent())
                        .map(protocol.classPath::replaying));
    }

    /**
     * The failure, which refutes something.
     *
     * @throws InputException if it is not one of the algorithm, but of what it was run with
     */
    static ProcessFailure ofAlgorithm(ProcessFailure failure) {
        failure.refusal().ifPresent(refusal -> {
            throw new InputException(refusal.getMessage(), refusal);
        });
        return failure;
    }
}
