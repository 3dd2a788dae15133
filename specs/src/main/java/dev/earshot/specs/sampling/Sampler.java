package dev.earshot.specs.sampling;

import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.UncheckedClaims;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Random lock-step runs of an algorithm under its assumptions, with every claim watched and every good phase exercised.
 * Every fourth run, from the second on, has a partition that lasts for many rounds, as far as the assumptions allow it.
 * Where results are told, the claims are also judged with some of the undecided processes told, others in each state.
 * The seed alone determines the runs. A sampler is immutable; its setters return a new one.
 *
 * <pre>{@code
 * Sample sample = Sampler.of(protocol, 4).runs(10_000).seed(7).sample();
 * }</pre>
 *
 * @param <P> the processes
 */
public final class Sampler<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final int n;
    private final int values;
    private final int rounds;
    private final int runs;
    private final long seed;
    private final Optional<RoundPredicate<P>> under;
    /** One of so many runs has a partition. */
    private final int every;

    private final boolean judgesTold;

    private Sampler(
            Protocol<P> protocol,
            int n,
            int values,
            int rounds,
            int runs,
            long seed,
            Optional<RoundPredicate<P>> under,
            int every,
            boolean judgesTold) {
        this.protocol = protocol;
        this.n = n;
        this.values = values;
        this.rounds = rounds;
        this.runs = runs;
        this.seed = seed;
        this.under = under;
        this.every = every;
        this.judgesTold = judgesTold;
    }

    /**
     * 1000 runs of n processes, of four phases and at least eight rounds each, with two input values and seed 0.
     *
     * @throws IllegalArgumentException if {@code n < 1}, or the algorithm's constraints exclude it
     */
    public static <P extends RoundProcess<?, ?>> Sampler<P> of(Protocol<P> protocol, int n) {
        atLeast(1, n, "processes");
        protocol.brokenConstraint(n).ifPresent(broken -> {
            throw new IllegalArgumentException(protocol.name() + " cannot run in this group: " + broken);
        });
        int rounds = Math.max(8, 4 * protocol.rounds().size());
        return new Sampler<>(protocol, n, 2, rounds, 1000, 0, Optional.empty(), 4, true);
    }

    private static int atLeast(int least, int count, String what) {
        if (count < least) {
            throw new IllegalArgumentException(count + " " + what + " asked for; at least " + least);
        }
        return count;
    }

    /** Draws inputs from this many values of the input type, starting with the first. */
    public Sampler<P> values(int count) {
        return new Sampler<>(protocol, n, atLeast(1, count, "values"), rounds, runs, seed, under, every, judgesTold);
    }

    /** With this many random rounds in each run, the rounds of good phases not counted. */
    public Sampler<P> rounds(int count) {
        return new Sampler<>(protocol, n, values, atLeast(0, count, "rounds"), runs, seed, under, every, judgesTold);
    }

    /** With at most this many runs. */
    public Sampler<P> runs(int count) {
        return new Sampler<>(protocol, n, values, rounds, atLeast(1, count, "runs"), seed, under, every, judgesTold);
    }

    /** With another seed. */
    public Sampler<P> seed(long newSeed) {
        return new Sampler<>(protocol, n, values, rounds, runs, newSeed, under, every, judgesTold);
    }

    /**
     * With the random rounds under this predicate instead of the assumptions of the specification. Claims can then be
     * false without a fault of the algorithm. Good phases satisfy the predicate, the assumptions and their own
     * conditions.
     */
    public Sampler<P> under(RoundPredicate<P> predicate) {
        return new Sampler<>(protocol, n, values, rounds, runs, seed, Optional.of(predicate), every, judgesTold);
    }

    /**
     * With a partition in one of so many runs, or in none for 0. The first partition is one of lasting halves.
     *
     * @hidden
     */
    @Internal
    public Sampler<P> partitionEvery(int count) {
        return new Sampler<>(protocol, n, values, rounds, runs, seed, under, count, judgesTold);
    }

    /**
     * With the claims judged only on the results that processes compute.
     *
     * @hidden
     */
    @Internal
    public Sampler<P> withoutTelling() {
        return new Sampler<>(protocol, n, values, rounds, runs, seed, under, every, false);
    }

    /**
     * Makes the runs, up to the first one in which a claim is false.
     *
     * @throws dev.earshot.specs.ProtocolException if no heard-of sets are found for a round, the code of a claim
     *     threw, or some claims of the algorithm would not be checked
     * @throws IllegalArgumentException if inputs of the algorithm's type cannot be generated
     */
    public Sample sample() {
        return sample(runs -> true);
    }

    /**
     * The same, with a callback that receives the number of finished runs after each run and says whether to continue.
     */
    public Sample sample(IntPredicate progress) {
        return sample(progress, run -> {});
    }

    /** The same; the observer sees each run at the start of each round, and must not change it. */
    public Sample sample(IntPredicate progress, Consumer<Lockstep<P>> observer) {
        UncheckedClaims.refuse(protocol);
        return sample(0, false, progress, observer, run -> {});
    }

    /**
     * The same; the receiver gets the schedule of each run.
     *
     * @hidden
     */
    @Internal
    public Sample sampleSchedules(IntPredicate progress, Consumer<Schedule> receiver) {
        return sample(0, false, progress, run -> {}, run -> receiver.accept(run.schedule()));
    }

    /** Skips this many runs of the same seed and executes the following ones; {@link Sample#then} joins such parts. */
    public Sample sampleFrom(int first) {
        return sampleFrom(first, done -> true);
    }

    /** The same, with the callback of {@link #sample(IntPredicate)}, which does not count the skipped runs. */
    public Sample sampleFrom(int first, IntPredicate progress) {
        return sample(first, false, progress, run -> {}, run -> {});
    }

    /**
     * Runs of whole phases, each of which goes on from a rare state of an earlier one. They depend on each other, so
     * they cannot be made in parts. Only safety claims are watched, and nothing is counted of them.
     *
     * @param budget about so many rounds are executed, and fewer if the assumptions make them costly
     * @param stopped asked after each run whether to stop
     * @hidden
     */
    @Internal
    public Sample samplePhases(long budget, BooleanSupplier stopped) {
        List<Assumption<P>> given =
                under.map(Sampler::assumed).orElse(protocol.spec().assumptions());
        return new SteeredSample<>(protocol, n, given, rounds).of(values, domain(), seed, budget, stopped);
    }

    /**
     * Runs in which the network keeps each partition for up to 64 rounds, as far as the assumptions allow it. A failure is
     * best shrunk {@link Shrinker#byStretches by stretches}.
     *
     * @param budget the runs together have at least so many random rounds, unless one fails
     * @param stopped asked after each run whether to stop
     * @hidden
     */
    @Internal
    public Sample sampleOutages(long budget, BooleanSupplier stopped) {
        int count = Math.toIntExact((budget - 1) / Math.max(1, rounds) + 1);
        return runs(count).sample(0, true, done -> !stopped.getAsBoolean(), run -> {}, run -> {});
    }

    /**
     * The usual length of a run with outages.
     *
     * @hidden
     */
    @Internal
    public static int roundsWithOutages() {
        return Outages.USUAL_RUN;
    }

    private List<Object> domain() {
        try {
            return protocol.inputs().domain(values, n);
        } catch (IllegalArgumentException e) {
            // with this number of values there are too many inputs, or none
            throw protocol.inputs().isKnown() ? CannotSample.since(e.getMessage()) : e;
        }
    }

    private Sample sample(
            int first,
            boolean hasOutages,
            IntPredicate progress,
            Consumer<Lockstep<P>> observer,
            Consumer<SampledRun<P>> ended) {
        List<Object> domain = domain();
        List<Assumption<P>> given =
                under.map(Sampler::assumed).orElse(protocol.spec().assumptions());
        ClaimWatch<P> claims = new ClaimWatch<>(protocol);
        List<Exercise<P>> exercises = new ArrayList<>();
        protocol.spec().terminations().forEach(phases -> exercises.add(new Exercise<>(protocol, phases, given)));
        RoundSource<P> source = new RoundSource<>(given);
        Optional<Alterations<P>> alterations =
                protocol.isAltered() ? Optional.of(new Alterations<>(protocol, n, domain)) : Optional.empty();
        SplittableRandom root = new SplittableRandom(seed);
        for (int skipped = 0; skipped < first; skipped++) {
            root.split();
        }
        boolean tells = judgesTold && protocol.telling().mightHappen();
        long done = 0;
        int run = 0;
        Optional<Trace> failure = Optional.empty();
        boolean more = true;
        while (run < runs && failure.isEmpty() && more) {
            SplittableRandom random = root.split();
            SampledRun<P> it = new SampledRun<>(
                    protocol,
                    n,
                    domain,
                    claims,
                    source,
                    alterations,
                    hasOutages ? Optional.empty() : partition(first + run, random),
                    hasOutages
                            ? Optional.of(
                                    new Outages<>(source, protocol.roundOrder().perPhase(), random))
                            : Optional.empty(),
                    random,
                    observer,
                    tells ? OptionalInt.of(first + run) : OptionalInt.empty());
            Optional<Exercise<P>> exercise = exercises.isEmpty()
                    ? Optional.empty()
                    : Optional.of(exercises.get((first + run) % exercises.size()));
            failure = it.run(rounds, exercise);
            ended.accept(it);
            done += it.rounds();
            run++;
            more = progress.test(run);
        }
        Set<String> reached = claims.reached();
        return new Sample(
                n,
                run,
                done,
                failure,
                claims.held(),
                reached,
                protocol.spec().claims().stream()
                        .filter(claim -> claim.kind() == Claim.Kind.REACHABLE)
                        .map(Claim::name)
                        .filter(name -> !reached.contains(name))
                        .toList(),
                exercises.stream().map(Exercise::result).toList());
    }

    private Optional<LastingPartition> partition(int run, SplittableRandom random) {
        if (every == 0 || run % every != 1 % every) {
            return Optional.empty();
        }
        return Optional.of(LastingPartition.numbered(run / every, n, protocol.roundOrder(), random));
    }

    /** A predicate that the user chose, as an assumption. */
    static <P extends RoundProcess<?, ?>> List<Assumption<P>> assumed(RoundPredicate<P> predicate) {
        StackTraceElement nowhere = new StackTraceElement(Sampler.class.getName(), "under", null, -1);
        return List.of(new Assumption<>(predicate.name(), predicate.claim(), Optional.of(predicate), nowhere));
    }
}
