package dev.earshot.cli.run;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.options.GroupOptions;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.ProtocolOptions;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.options.RunFiles;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.options.WorkersOption;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.ImpliedIrrevocability;
import dev.earshot.cli.shard.Shard;
import dev.earshot.cli.shard.ShardOption;
import dev.earshot.cli.shard.ShardSet;
import dev.earshot.cli.shard.Shardable;
import dev.earshot.cli.shard.ShardedSeries;
import dev.earshot.cli.shard.StoredAlgorithm;
import dev.earshot.experiments.worker.RemoteWorkers;
import dev.earshot.experiments.worker.SamplerText;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PredicateNames;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.sampling.Shrinker;
import dev.earshot.verifier.explore.ValuesNeeded;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs an algorithm in lock-step on random heard-of sets and watches its claims. */
@picocli.CommandLine.Command(
        name = "sample",
        description = {
            "Run ALGORITHM in lock-step rounds on random heard-of sets and check its claims.",
            "A counterexample is shrunk, and saved for replay."
        })
public final class SampleCommand extends Question implements Shardable {
    private static final int STEERED_PHASES = 8;
    private static final int MOST_FURTHER_ROUNDS = 1_000_000;

    /**
     * For each of the {@code --rounds}, the runs with outages get about so many steps of a process, and at least a round.
     * They are long, so they are few, and in a small group their rounds are cheap.
     */
    private static final int OUTAGE_STEPS = 16;

    @Mixin
    ProtocolOptions protocol;

    @Mixin
    GroupOptions group;

    @Option(
            names = "--rounds",
            paramLabel = "COUNT",
            defaultValue = "10000",
            converter = OptionValues.Positive.class,
            description = "How many rounds to execute at least, in all runs together (default: 10000).")
    int rounds;

    @Option(
            names = "--length",
            paramLabel = "COUNT",
            converter = OptionValues.Length.class,
            description =
                    "How many random rounds one run has (default: four phases, at least eight rounds; 128 in the runs with long outages).")
    Integer length;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            defaultValue = "0",
            converter = OptionValues.Seed.class,
            description = "The random seed (default: 0).")
    long seed;

    @Option(
            names = "--values",
            paramLabel = "COUNT",
            converter = OptionValues.Values.class,
            description =
                    "How many different inputs there are (default: 2, or k + 1 where a claim compares a number of distinct values with k).")
    Integer values;

    @Option(
            names = "--under",
            paramLabel = "PREDICATE",
            description = "What the heard-of sets of a round satisfy, instead of what the algorithm assumes.")
    String under;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "target/earshot",
            description = "Where to keep a failing run (default: target/earshot).")
    Path folder;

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
    protected Answer answer(Console console) throws InterruptedException {
        if (sharding.shard(spec).isEmpty()) {
            RunFiles.takeIfNamed(console, folder);
        }
        Optional<ShardSet> shards = sharding.merged();
        return shards.isPresent() ? merged(console, shards.get()) : sampled(console, protocol.load(console, group.n));
    }

    /** The figures are those of the shards. Only the code that made them repeats the run that failed. */
    private Answer merged(Console console, ShardSet shards) throws InterruptedException {
        boolean isUpgraded = !shards.areOf(SampledRunSeries.CODE);
        StoredAlgorithm found = StoredAlgorithm.of(shards, isUpgraded, () -> protocol.make(console, group.n));
        if (!isUpgraded
                && found.protocol()
                        .filter(it -> shards.otherContent(SampledRunSeries.study(spec, it))
                                .isEmpty())
                        .isPresent()) {
            return sampled(console, protocol.load(console, group.n));
        }
        shards.noteUnrepeated(console, Optional.of(found.obstacle()).filter(any -> !isUpgraded));
        List<Sample> stretches = new ArrayList<>();
        Optional<ShardedSeries.Failure> failure = ShardedSeries.read(
                shards,
                OptionalInt.empty(),
                (first, runs, figures) -> stretches.add(SampledRunSeries.stored(runs, figures)));
        Sample sample = stretches.stream()
                .reduce(Sample::then)
                .orElse(new Sample(group.n, 0, 0, Optional.empty(), Map.of(), Set.of(), List.of(), List.of()));
        // no shard has the steered runs and those with outages, so they are new runs here too
        return found.protocol()
                .filter(any -> failure.isEmpty())
                .map(algorithm -> completed(console, algorithm, sampler(console, algorithm), sample))
                .filter(answer -> answer.exit() == Exit.REFUTED)
                .orElseGet(
                        () -> new StoredSeriesAnswer(spec, protocol, group.n, seed, shards, found).of(sample, failure));
    }

    private <P extends RoundProcess<?, ?>> Answer sampled(Console console, Protocol<P> algorithm)
            throws InterruptedException {
        if (!algorithm.inputs().isKnown()) {
            throw new InputException("inputs of " + algorithm.name() + " are of "
                    + algorithm.inputs().type()
                    + ", which cannot be generated; sample supports integers, booleans, strings, enums, a type"
                    + " parameter, and records and options of these");
        }
        // a wrong predicate is refused before any run
        Optional.ofNullable(under).ifPresent(SampleCommand::predicate);
        int runs = (rounds - 1) / perRun(algorithm) + 1;
        SamplerText sampler = sampler(console, algorithm);
        Optional<Shard> shard = sharding.shard(spec);
        if (shard.isPresent()) {
            SampledRunSeries series = new SampledRunSeries(sampler.read(algorithm, group.n), runs, this::isInterrupted);
            return ShardedSeries.run(console, SampledRunSeries.study(spec, algorithm), shard.get(), folder, series);
        }
        Sample sample = sharding.merged().isPresent()
                ? summed(sharding.merged().get(), algorithm, sampler, runs)
                : sample(console, algorithm, sampler, runs);
        return completed(console, algorithm, sampler, sample);
    }

    private int perRun(Protocol<?> algorithm) {
        return length == null ? usualLength(algorithm) : length;
    }

    private SamplerText sampler(Console console, Protocol<?> algorithm) {
        ValuesNeeded needed = ValuesNeeded.of(algorithm, group.n, Set.of());
        int drawn = values == null ? needed.usual() : values;
        needed.note(drawn).ifPresent(note -> console.err().println("note: " + note));
        return new SamplerText(drawn, perRun(algorithm), seed, Optional.ofNullable(under));
    }

    /** Adds the runs that follow the independent ones. */
    private <P extends RoundProcess<?, ?>> Answer completed(
            Console console, Protocol<P> algorithm, SamplerText sampler, Sample sample) {
        Optional<RoundPredicate<P>> predicate = Optional.ofNullable(under).map(SampleCommand::<P>predicate);
        Optional<Sample> steered =
                sample.failure().isPresent() ? Optional.empty() : Optional.of(steered(algorithm, sampler));
        Optional<Sample> outages = steered.filter(it -> it.failure().isEmpty() && hasOutages(algorithm))
                .map(any -> outages(algorithm, sampler));
        ToldResultsGap.note(console, algorithm);
        Answer answer = answer(console, algorithm, predicate, sample, steered, outages);
        if (answer.exit() == Exit.HOLDS) {
            ImpliedIrrevocability.require(
                    algorithm,
                    Set.of(),
                    implied -> sampler.read(implied, group.n)
                            .runs(sample.runs())
                            .sample(done -> !isInterrupted())
                            .failure()
                            .isPresent());
        }
        return answer;
    }

    /** These runs depend on each other, so they are made here, also where workers or shards made the others. */
    private Sample steered(Protocol<?> algorithm, SamplerText sampler) {
        return sampler.read(algorithm, group.n)
                .rounds(length == null ? STEERED_PHASES * algorithm.rounds().size() : length)
                .samplePhases(Math.min(rounds, MOST_FURTHER_ROUNDS), this::isInterrupted);
    }

    private static int usualLength(Protocol<?> algorithm) {
        return Math.max(8, 4 * algorithm.rounds().size());
    }

    /**
     * Up to the usual length, the partitions of the other runs last as long as an outage could. A merge gives what the
     * release of its shards gave, and those before 0.9 had no such runs.
     */
    private boolean hasOutages(Protocol<?> algorithm) {
        boolean isOfEarlierRelease = sharding.merged().stream()
                .anyMatch(shards -> shards.study().earshot().matches("0\\.[0-8]\\..*"));
        return !isOfEarlierRelease && (length == null || length > usualLength(algorithm));
    }

    /** Like the steered runs, these are made here, so that shards and workers make the same runs in every release. */
    private Sample outages(Protocol<?> algorithm, SamplerText sampler) {
        long budget = (long) rounds * Math.max(1, OUTAGE_STEPS / group.n);
        return sampler.read(algorithm, group.n)
                .rounds(length == null ? Math.min(rounds, Sampler.roundsWithOutages()) : length)
                .sampleOutages(Math.min(budget, MOST_FURTHER_ROUNDS), this::isInterrupted);
    }

    private Sample summed(ShardSet shards, Protocol<?> algorithm, SamplerText sampler, int runs) {
        SampledRunSeries series = new SampledRunSeries(sampler.read(algorithm, group.n), runs, this::isInterrupted);
        ShardedSeries.merge(shards, series);
        return series.sum();
    }

    private Sample sample(Console console, Protocol<?> algorithm, SamplerText sampler, int runs)
            throws InterruptedException {
        try (ProgressBar progress = new ProgressBar(console, "runs", runs)) {
            IntPredicate goOn = done -> {
                progress.done(done);
                return !isInterrupted();
            };
            if (workers.isGiven()) {
                try (RemoteWorkers remote = workers.connect(console)) {
                    return remote.sample(
                            SettingOptions.setting(spec, console, protocol, algorithm, group.n, true, List.of()),
                            sampler,
                            runs,
                            goOn);
                }
            }
            return sampler.read(algorithm, group.n).runs(runs).sample(goOn);
        }
    }

    private <P extends RoundProcess<?, ?>> Answer answer(
            Console console,
            Protocol<P> algorithm,
            Optional<RoundPredicate<P>> predicate,
            Sample sample,
            Optional<Sample> steered,
            Optional<Sample> outages) {
        SampleAnswer answer = new SampleAnswer(algorithm, sample, steered, outages, seed, assumed(algorithm));
        Optional<Trace> failure = outages.or(() -> steered).orElse(sample).failure();
        if (failure.isEmpty()) {
            return answer.unrefuted();
        }
        Shrinker<P> shrinker = outages.isPresent() ? Shrinker.of(algorithm).byStretches() : Shrinker.of(algorithm);
        Trace smallest = predicate.map(shrinker::under).orElse(shrinker).shrink(failure.get());
        Refutation<P> refutation = new Refutation<>(
                algorithm, smallest, !smallest.violation().orElseThrow().isIndeterminate());
        Path file = RunFiles.write(console, folder.resolve(refutation.fileName("sample")), algorithm, smallest);
        return answer.refuted(refutation, file, protocol.classPath.replaying(file), console.tableWidth());
    }

    private String assumed(Protocol<?> algorithm) {
        List<String> names = under == null ? Assumed.names(algorithm) : List.of(under);
        String given = algorithm.spec().given().stream()
                .map(each -> ", given that " + each.name())
                .collect(Collectors.joining());
        return (names.isEmpty() ? "any heard-of sets" : "under " + String.join(" and ", names)) + given;
    }

    private static <P extends RoundProcess<?, ?>> RoundPredicate<P> predicate(String text) {
        try {
            return PredicateNames.predicate(text);
        } catch (IllegalArgumentException e) {
            throw new InputException("--under: " + e.getMessage() + Nearest.question(text, PredicateNames.names()), e);
        }
    }
}
