package dev.earshot.cli.run;

import dev.earshot.cli.shard.RunSeries;
import dev.earshot.cli.shard.ShardRecord;
import dev.earshot.cli.shard.StudyIdentity;
import dev.earshot.experiments.worker.SamplerText;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The runs of a sampler, for shards. */
@NullMarked
final class SampledRunSeries implements RunSeries {
    static final String CODE = CodeIdentity.ofEarshot(SamplerText.class);
    private static final int LEAST_STRETCH = 256;

    /** The sampler skips all earlier runs for each stretch; it is to skip at most this many for one that it makes. */
    private static final int SKIPS_PER_RUN = 1_000;

    private final Sampler<?> sampler;
    private final int size;
    private final BooleanSupplier interrupted;
    private @Nullable Sample sum;

    SampledRunSeries(Sampler<?> sampler, int size, BooleanSupplier interrupted) {
        this.sampler = sampler;
        this.size = size;
        this.interrupted = interrupted;
    }

    /** The study that the command asks for. */
    static StudyIdentity study(CommandSpec command, Protocol<?> algorithm) {
        return StudyIdentity.of(command, CODE).withContent(algorithm.type().getName(), algorithm.identity());
    }

    /** What has been added, which is one run at least. */
    Sample sum() {
        return Objects.requireNonNull(sum);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Stretch make(int first, int end) {
        int runs = Math.min(end - first, Math.max(LEAST_STRETCH, first / SKIPS_PER_RUN));
        AtomicInteger done = new AtomicInteger();
        try {
            Sample sample = sample(first, runs, done);
            return sample.failure().isEmpty()
                    ? new Stretch(runs, figures(sample), false)
                    : beforeFailure(first, sample.runs() - 1);
        } catch (CancellationException e) {
            throw e;
        } catch (RuntimeException e) {
            // it is reported when that run is repeated
            return beforeFailure(first, done.get());
        }
    }

    private Stretch beforeFailure(int first, int runs) {
        return new Stretch(runs, runs == 0 ? List.of() : figures(sample(first, runs, new AtomicInteger())), true);
    }

    private Sample sample(int first, int runs, AtomicInteger done) {
        return sampler.runs(runs).sampleFrom(first, count -> {
            if (interrupted.getAsBoolean()) {
                throw new CancellationException();
            }
            done.set(count);
            return true;
        });
    }

    private static List<String> figures(Sample sample) {
        ShardRecord.Builder figures = new ShardRecord.Builder()
                .number(sample.n())
                .number(sample.rounds())
                .counts(sample.held())
                .texts(sample.reached().stream().sorted().toList())
                .texts(sample.unreached())
                .number(sample.terminations().size());
        sample.terminations()
                .forEach(each -> figures.text(each.name())
                        .number(each.times())
                        .number(each.notStarted())
                        .number(each.notFound())
                        .optional(each.obstacle()));
        return figures.build();
    }

    /** The runs of a record. */
    static Sample stored(int runs, ShardRecord figures) {
        int n = figures.count();
        long rounds = figures.number();
        Map<String, Long> held = figures.counts();
        Set<String> reached = Set.copyOf(figures.texts());
        List<String> unreached = figures.texts();
        List<Sample.Exercised> terminations = new ArrayList<>();
        for (int left = figures.count(); left > 0; left--) {
            terminations.add(new Sample.Exercised(
                    figures.text(), figures.count(), figures.count(), figures.count(), figures.optional()));
        }
        return new Sample(n, runs, rounds, Optional.empty(), held, reached, unreached, terminations);
    }

    @Override
    public boolean add(int first, int runs, ShardRecord figures) {
        add(stored(runs, figures));
        return true;
    }

    private void add(Sample later) {
        sum = sum == null ? later : sum.then(later);
    }

    @Override
    public boolean repeat(int run) {
        Sample one = sampler.runs(1).sampleFrom(run);
        add(one);
        return one.failure().isPresent();
    }
}
