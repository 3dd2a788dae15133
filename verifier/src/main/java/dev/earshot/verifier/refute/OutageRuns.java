package dev.earshot.verifier.refute;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.sampling.Shrinker;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Searches long random runs of small groups, in which the network keeps each partition for many rounds. They break
 * algorithms that give something up after a while, such as a vote that expires. The result depends on the protocol and
 * the claims alone.
 *
 * @param <P> the processes
 */
@NullMarked
public final class OutageRuns<P extends RoundProcess<?, ?>> {
    /** How much is searched. */
    public enum Extent {
        /** For every algorithm whose invariants must be inferred. */
        BRIEF(3, 2_000_000),
        /** For claims that resist inference, and for code that cannot be read. */
        THOROUGH(4, 20_000_000);

        /** So many groups are searched, the smallest that the constraints allow. */
        private final int groups;

        /** The effort for each group, in the units of {@link SampledRuns.Stage#effort}. */
        private final long effort;

        Extent(int groups, long effort) {
            this.groups = groups;
            this.effort = effort;
        }
    }

    /** The smallest group that can be split. */
    private static final int FEWEST = 2;

    private static final int LARGEST = 32;

    /** Parameters are drawn anew after so many runs. */
    private static final int RUNS_PER_DRAW = 8;

    private static final long SHRINKING = 300_000;

    private final SplittableRandom random = new SplittableRandom(0);
    private final BoundaryParameterSampler<P> parameters;
    private final Set<String> open = new HashSet<>();
    private final BooleanSupplier cancelled;
    private final BiConsumer<String, Trace> found;

    private OutageRuns(
            Protocol<P> protocol, Set<String> claims, BooleanSupplier cancelled, BiConsumer<String, Trace> found) {
        this.parameters = new BoundaryParameterSampler<>(protocol, random);
        this.cancelled = cancelled;
        this.found = found;
        claims.forEach(claim -> open.add(claim.equals(Obligations.DEFINEDNESS) ? Violation.DEFINEDNESS : claim));
    }

    /**
     * Searches with all values of the parameters that the constraints allow.
     *
     * @param claims the names of safety claims and of terminations, and perhaps {@link Obligations#DEFINEDNESS}
     * @param found is given each claim that is broken, with a shrunk and executed run
     */
    public static <P extends RoundProcess<?, ?>> void search(
            Protocol<P> protocol,
            Set<String> claims,
            Extent extent,
            BooleanSupplier cancelled,
            BiConsumer<String, Trace> found) {
        if (protocol.inputs().isKnown()) {
            new OutageRuns<>(protocol, claims, cancelled, found).search(extent);
        }
    }

    private void search(Extent extent) {
        List<Integer> sizes = IntStream.rangeClosed(FEWEST, LARGEST)
                .filter(parameters::allows)
                .limit(extent.groups)
                .boxed()
                .toList();
        for (int n : sizes) {
            long rounds = extent.effort / (n * (n + 8L) * (4 + open.size()));
            while (rounds > 0 && !open.isEmpty() && !cancelled.getAsBoolean()) {
                rounds -= sample(parameters.corner(n), n, rounds);
            }
        }
    }

    /** Makes a few runs, and gives the number of rounds that they count as. */
    private long sample(Protocol<P> instance, int n, long roundsLeft) {
        long rounds = Math.min(roundsLeft, (long) RUNS_PER_DRAW * Sampler.roundsWithOutages());
        Set<String> others = new HashSet<>();
        instance.spec().claims().forEach(claim -> others.add(claim.name()));
        instance.spec().terminations().forEach(phases -> others.add(phases.name()));
        others.removeAll(open);
        try {
            Protocol<P> narrowed =
                    instance.withClaims(spec -> spec.include(instance.spec(), name -> !others.contains(name)));
            Sample sample = Sampler.of(narrowed, n)
                    .withoutTelling()
                    .rounds(Sampler.roundsWithOutages())
                    .seed(random.nextLong())
                    .sampleOutages(rounds, cancelled);
            sample.failure().ifPresent(run -> report(instance, run));
            return Math.max(sample.rounds(), Sampler.roundsWithOutages());
        } catch (ProtocolException | StepException | IllegalArgumentException e) {
            // as among other random runs: a claim that throws is neither true nor false, and some groups have no inputs
            return rounds;
        }
    }

    private void report(Protocol<P> instance, Trace run) {
        Optional<String> broken = run.violation().map(Violation::claim).filter(open::contains);
        broken.ifPresent(claim -> {
            Trace shrunk = Shrinker.of(instance).byStretches().within(SHRINKING).shrink(run.schedule(), claim);
            open.remove(claim);
            found.accept(claim.equals(Violation.DEFINEDNESS) ? Obligations.DEFINEDNESS : claim, shrunk);
        });
    }
}
