package dev.earshot.verifier.refute;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.sampling.GuidedRuns;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.sampling.Shrinker;
import dev.earshot.verifier.explore.question.UnreachabilitySpec;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Searches random runs that break claims, in larger groups and with more rounds than the explorer and the solver cover.
 * The result depends on the protocol, the claims, the stage and the aim alone.
 *
 * @param <P> the processes
 */
@NullMarked
public final class SampledRuns<P extends RoundProcess<?, ?>> {
    /** Every group up to this size is sampled. */
    private static final int LARGEST_USUAL = 13;
    /** Some groups up to this size are, and the smallest that the constraints allow. */
    private static final int LARGEST = 32;

    /** If they allow none of those, the smallest group up to this size is. */
    private static final int LARGEST_LEAST = 128;
    /** Groups up to this size have some long runs. */
    private static final int SMALL = 5;

    /** The weight of a suspect group; all others together have about as much. */
    private static final int SUSPECT = 100;

    private static final int LEAST_GROUPS = 3;
    /** The budget is spent in so many passes over the groups. */
    private static final int PASSES = 16;
    /** The passes that follow the last one in which a claim was broken; the report has its cause by then. */
    private static final int FURTHER_PASSES = 3;

    /** The usual bound on the phases of a run. */
    private static final int PHASES = 8;
    /** The rounds of the occasional long run. */
    private static final int LONGEST = 300;

    /** This group and the one before it are split into halves too. */
    private static final int FAR = 64;
    /** How often parameters are drawn for the halves of a usual group. */
    private static final int DRAWS = 6;

    /** The shares of the smallest groups of at least three in the effort for whole phases. */
    private static final List<Integer> PHASE_SHARES = List.of(5, 1, 2);
    /** The usual effort is doubled if its second half has multiplied the features of states by this. */
    private static final double GROWTH = 1.6;

    private static final int VALUES = 2;
    private static final long SHRINKING = 60_000;

    /** How hard to look. */
    public enum Stage {
        BRIEF(12_000_000, 500_000, 2_000_000, 2_000_000, 0),
        /** Another seed, and all groups of the thorough stage. */
        MODERATE(20_000_000, 4_000_000, 1_000_000, 1_000_000, 1),
        THOROUGH(100_000_000, 8_000_000, 4_000_000, 4_000_000, 1),
        /** For code that nothing else searches. */
        ONLY(12_000_000, 8_000_000, 8_000_000, 32_000_000, 0),
        /** In place of {@link #ONLY}, where the options allow few states. */
        GLANCE(1_000_000, 500_000, 500_000, 500_000, 0);

        private final long effort;
        /** The further effort for partitions. */
        private final long partitions;

        /** The usual further effort for whole phases. */
        private final long phases;

        /** It is doubled up to this. Where the code can be read, the solver finds long runs sooner. */
        private final long mostPhases;

        private final long seed;

        Stage(long effort, long partitions, long phases, long mostPhases, long seed) {
            this.phases = phases;
            this.mostPhases = mostPhases;
            this.effort = effort;
            this.partitions = partitions;
            this.seed = seed;
        }

        /** Its budget. */
        public long effort() {
            return effort;
        }

        /** The most thorough stage that the budget affords, and at least the brief one. */
        public static Stage within(long effort) {
            return Stream.of(THOROUGH, MODERATE)
                    .filter(stage -> effort >= stage.effort)
                    .findFirst()
                    .orElse(BRIEF);
        }
    }

    /**
     * What was found.
     *
     * @param runs by claim, a shrunk and executed run that breaks it, or that reaches it
     * @param searched a clause that says how far the search went for the other claims
     * @param errors by group size, from the smallest, the first error that ended a run
     */
    public record Result(Map<String, Trace> runs, String searched, Map<Integer, ProtocolException> errors) {}

    /**
     * Where to look.
     *
     * @param fewest processes
     * @param longest the most rounds
     * @param suspect the group that gets about half of the effort
     * @param minor the claims whose runs do not shorten the search
     */
    public record SamplingFocus(int fewest, int most, int longest, OptionalInt suspect, Set<String> minor) {
        private static final SamplingFocus ANYWHERE =
                new SamplingFocus(1, LARGEST_LEAST, Integer.MAX_VALUE, OptionalInt.empty(), Set.of());
    }

    private record Group(int n, Map<String, Integer> parameters) {}

    /** A way to make one run of a group. */
    private interface RunKind<P extends RoundProcess<?, ?>> {
        Optional<GuidedRuns.Hit> run(GuidedRuns<P> runs, Protocol<P> instance, int n);
    }

    private final Stage stage;
    private final SamplingFocus aim;
    private final BooleanSupplier cancelled;
    private final SplittableRandom random;
    private final BoundaryParameterSampler<P> parameters;
    private final Set<String> claims = new HashSet<>();
    private final Map<String, Trace> found = new LinkedHashMap<>();
    private final Map<Group, Optional<GuidedRuns<P>>> groups = new LinkedHashMap<>();
    /** By group size, the effort that it may still spend; a long run leaves a debt. */
    private final long[] credit = new long[LARGEST_LEAST + 1];

    private final IntSummaryStatistics sampled = new IntSummaryStatistics();
    private final BitSet groupsSplit = new BitSet();
    private int longest;

    private SampledRuns(
            Protocol<P> protocol, Set<String> claims, Stage stage, SamplingFocus aim, BooleanSupplier cancelled) {
        this.stage = stage;
        this.aim = aim;
        this.cancelled = cancelled;
        this.random = new SplittableRandom(stage.seed);
        this.parameters = new BoundaryParameterSampler<>(protocol, random);
        claims.forEach(claim -> this.claims.add(claim.equals(Obligations.DEFINEDNESS) ? Violation.DEFINEDNESS : claim));
    }

    /**
     * Searches with all values of the parameters that the constraints allow.
     *
     * @param claims the names of claims of any kind and of terminations, and perhaps {@link Obligations#DEFINEDNESS}
     */
    public static <P extends RoundProcess<?, ?>> Result search(
            Protocol<P> protocol, Set<String> claims, Stage stage, BooleanSupplier cancelled) {
        return search(protocol, claims, stage, SamplingFocus.ANYWHERE, cancelled);
    }

    /** As {@link #search(Protocol, Set, Stage, BooleanSupplier)}, within the groups and lengths that the aim gives. */
    public static <P extends RoundProcess<?, ?>> Result search(
            Protocol<P> protocol, Set<String> claims, Stage stage, SamplingFocus aim, BooleanSupplier cancelled) {
        return new SampledRuns<>(protocol, claims, stage, aim, cancelled).result(protocol);
    }

    private Result result(Protocol<P> protocol) {
        if (!claims.isEmpty() && protocol.inputs().isKnown()) {
            List<Integer> sizes = sizes(protocol.isAltered());
            passes(sizes);
            partitions(protocol, sizes);
            phases(sizes);
        }
        Map<String, Trace> runs = new LinkedHashMap<>();
        found.forEach((claim, trace) ->
                runs.put(claim.equals(Violation.DEFINEDNESS) ? Obligations.DEFINEDNESS : claim, trace));
        return new Result(Collections.unmodifiableMap(runs), searched() + error(), errors());
    }

    private String searched() {
        return sampled.getCount() == 0
                ? "no random run could be made"
                : String.format(
                        Locale.ROOT,
                        "no violation was found in %,d random runs with n=%s, of up to %d rounds",
                        sampled.getCount(),
                        sampledSizes(),
                        longest);
    }

    /** A claim that throws is neither true nor false, so the run is no result. The author still has to know of it. */
    private String error() {
        return errors().entrySet().stream()
                .map(error -> "; but a run with n=" + error.getKey() + " ended in an error: "
                        + error.getValue().getMessage())
                .findFirst()
                .orElse("");
    }

    private Map<Integer, ProtocolException> errors() {
        Map<Integer, ProtocolException> errors = new TreeMap<>();
        groups.forEach((group, runs) ->
                runs.flatMap(GuidedRuns::firstError).ifPresent(error -> errors.putIfAbsent(group.n(), error)));
        return errors;
    }

    /** The far groups are named apart, since those before them were left out. */
    private String sampledSizes() {
        int near = groupsSplit.previousSetBit(FAR - 2);
        int far = groupsSplit.nextSetBit(FAR - 1);
        return near > 0 && near <= LARGEST && far > 0
                ? sampled.getMin() + ".." + near + " and " + (far < sampled.getMax() ? far + ".." : "")
                        + sampled.getMax()
                : sampled.getMin() + ".." + sampled.getMax();
    }

    /** Lies are listed for each group, which takes long in large ones. */
    private List<Integer> sizes(boolean altered) {
        List<Integer> sizes = new ArrayList<>();
        for (int n = aim.fewest();
                n <= Math.min(aim.most(), sizes.isEmpty() && !altered ? LARGEST_LEAST : LARGEST);
                n++) {
            boolean further = (stage == Stage.THOROUGH || stage == Stage.MODERATE) && !altered;
            if ((n <= LARGEST_USUAL || sizes.size() < LEAST_GROUPS || further) && parameters.allows(n)) {
                sizes.add(n);
            }
        }
        return sizes;
    }

    /** A round costs more in a larger group; three processes suffice for most faults that take many phases. */
    private int weight(int n) {
        // two processes have few runs, which the explorer covers
        if (aim.suspect().isPresent() && n == Math.max(3, aim.suspect().getAsInt())) {
            return SUSPECT;
        }
        return n == 1 || n > LARGEST_USUAL ? 1 : n == 3 ? 16 : n == 2 ? 3 : 3 + n / 2;
    }

    /** The large groups come last: their runs are hard to read, and slow to shrink. */
    private void passes(List<Integer> sizes) {
        int end = PASSES;
        for (int pass = 0; pass < end; pass++) {
            boolean late = 2 * pass >= PASSES;
            List<Integer> some = sizes.stream()
                    .filter(n -> n <= LARGEST_USUAL || late || sizes.indexOf(n) < LEAST_GROUPS)
                    .toList();
            int weights = some.stream().mapToInt(this::weight).sum();
            long broken = broken();
            for (int n : some) {
                credit[n] += stage.effort / PASSES * weight(n) / weights;
                while (credit[n] > 0 && !open(n).isEmpty() && !cancelled.getAsBoolean()) {
                    credit[n] -= run(n, this::byRounds);
                }
            }
            end = broken() > broken ? pass + 1 + FURTHER_PASSES : end;
        }
    }

    /**
     * Splits each group into halves, the smallest first, and spends what is left on other partitions. Every size up to
     * {@link #LARGEST} is tried, so a threshold in that range is met from both sides, whatever code computes it. A
     * quorum that stops growing shows in all larger groups, of which an odd and an even one are tried.
     */
    private void partitions(Protocol<P> protocol, List<Integer> usual) {
        Set<String> safety = new HashSet<>(Set.of(Violation.DEFINEDNESS));
        protocol.spec().claims().stream()
                .filter(claim -> claim.kind() != Claim.Kind.REACHABLE)
                .forEach(claim -> safety.add(claim.name()));
        long left = stage.partitions;
        for (int n = Math.max(2, aim.fewest()); n <= Math.min(aim.most(), LARGEST_LEAST) && left > 0; n++) {
            boolean isFurther = !protocol.isAltered() && (n <= LARGEST || n == FAR - 1 || n == FAR);
            left -= usual.contains(n) || isFurther ? halved(n, safety) : 0;
        }
        // a run is easier to read in the smallest group that has one
        boolean isFar = found.values().stream().anyMatch(run -> run.schedule().n() >= FAR - 1);
        for (int n = Math.max(LARGEST + 1, aim.fewest()); isFar && n < FAR - 1; n++) {
            halved(n, safety);
        }
        List<Integer> small =
                usual.stream().filter(n -> n > 1).limit(LARGEST_USUAL - 1).toList();
        long[] spent = new long[LARGEST_LEAST + 1];
        while (left > 0 && !small.isEmpty()) {
            int n = Collections.min(small, Comparator.comparingLong(size -> spent[size]));
            long effort = partitioned(parameters.corner(n), n, safety, 1, 2 * (Math.min(n, LARGEST_USUAL) - 1));
            spent[n] += effort;
            left -= effort;
        }
    }

    /** Splits a group into halves, a usual one with several values of the parameters, and gives the effort. */
    private long halved(int n, Set<String> safety) {
        if (open(n).stream().noneMatch(safety::contains) || cancelled.getAsBoolean() || !parameters.allows(n)) {
            return 0;
        }
        long effort = 0;
        Set<Map<String, Integer>> tried = new HashSet<>();
        for (int draw = 0; draw < (n <= LARGEST_USUAL ? DRAWS : 1); draw++) {
            Protocol<P> instance = parameters.corner(n);
            // a run ends at its first false claim, and may break others later
            for (boolean again = tried.add(instance.parameters()); again; ) {
                int open = open(n).size();
                effort += partitioned(instance, n, safety, 0, 1);
                again = open(n).size() < open;
            }
        }
        return effort;
    }

    /** Makes these runs of a sample of partitions, and gives their effort. */
    private long partitioned(Protocol<P> instance, int n, Set<String> safety, int first, int count) {
        Set<String> wanted = open(n);
        wanted.retainAll(safety);
        long perRound = n * (n + 8L) * (4 + wanted.size());
        if (wanted.isEmpty() || cancelled.getAsBoolean()) {
            return stage.partitions;
        }
        Set<String> others = new HashSet<>();
        instance.spec().claims().forEach(claim -> others.add(claim.name()));
        instance.spec().terminations().forEach(phases -> others.add(phases.name()));
        others.removeAll(wanted);
        int rounds = Math.min(
                aim.longest(),
                Math.max(PHASES, (first == 0 ? 4 : 2) * instance.rounds().size()));
        try {
            Protocol<P> watched =
                    instance.withClaims(spec -> spec.include(instance.spec(), name -> !others.contains(name)));
            Sample sample = Sampler.of(watched, n)
                    .withoutTelling()
                    .partitionEvery(1)
                    .rounds(rounds)
                    .runs(count)
                    .seed(random.nextLong())
                    .sampleFrom(first);
            IntStream.range(0, sample.runs()).forEach(run -> sampled.accept(n));
            groupsSplit.set(n);
            longest = Math.max(longest, rounds);
            sample.failure().ifPresent(trace -> {
                String claim = trace.violation().orElseThrow().claim();
                if (wanted.contains(claim)) {
                    executed(instance, new GuidedRuns.Hit(claim, claim, trace.schedule()))
                            .ifPresent(run -> found.put(claim, run));
                }
            });
        } catch (ProtocolException | IllegalArgumentException e) {
            // as in a guided run: code that throws has an obligation of its own, and some groups have no inputs
        }
        return perRound * Math.max(1, rounds) * count;
    }

    /**
     * Runs of whole phases in small groups, until a claim is broken. The effort is doubled while new features of states
     * come: up to the stage's effort for any, and beyond it for many, as in an algorithm with a log.
     */
    private void phases(List<Integer> sizes) {
        List<Integer> small = sizes.stream()
                .filter(n -> n >= 3 && n <= LARGEST_USUAL)
                .limit(PHASE_SHARES.size())
                .toList();
        int shares = PHASE_SHARES.stream()
                .limit(small.size())
                .mapToInt(share -> share)
                .sum();
        long spent = 0;
        long known = 0;
        for (long total = stage.phases / 8; total <= stage.mostPhases && !small.isEmpty(); total *= 2) {
            for (int n : small) {
                long left = (total - spent) * PHASE_SHARES.get(small.indexOf(n)) / shares;
                while (left > 0 && broken() == 0 && !open(n).isEmpty() && !cancelled.getAsBoolean()) {
                    left -= run(n, this::byPhases);
                }
            }
            long seen = featuresSeen(small.get(0));
            if (seen <= (total < stage.phases ? known : GROWTH * known)) {
                return;
            }
            known = seen;
            spent = total;
        }
    }

    private long featuresSeen(int n) {
        return groups.entrySet().stream()
                .filter(group -> group.getKey().n() == n)
                .mapToLong(
                        group -> group.getValue().map(GuidedRuns::featuresSeen).orElse(0))
                .sum();
    }

    private long broken() {
        return found.entrySet().stream()
                .filter(it -> !aim.minor().contains(it.getKey())
                        && it.getValue().violation().isPresent())
                .count();
    }

    /** The claims without a run, and those whose run is of a larger group. */
    private Set<String> open(int n) {
        Set<String> open = new HashSet<>(claims);
        found.forEach((claim, trace) -> {
            if (trace.schedule().n() <= n) {
                open.remove(claim);
            }
        });
        return open;
    }

    /** Makes one run, and gives its effort. */
    private long run(int n, RunKind<P> kind) {
        Protocol<P> instance = parameters.next(n);
        Group group = new Group(n, instance.parameters());
        long before = groups.getOrDefault(group, Optional.empty())
                .map(GuidedRuns::effort)
                .orElse(0L);
        Optional<GuidedRuns<P>> runs = groups.computeIfAbsent(group, any -> guided(instance, n));
        if (runs.isEmpty()) {
            return stage.effort;
        }
        Optional<GuidedRuns.Hit> hit = kind.run(runs.get(), instance, n);
        sampled.accept(n);
        longest = Math.max(longest, runs.get().longest());
        hit.ifPresent(it -> executed(instance, it).ifPresent(trace -> found.put(it.claim(), trace)));
        // a run that was found is executed again, also if it then shows nothing
        return (runs.get().effort() - before) * (hit.isPresent() ? 4 : 1);
    }

    private Optional<GuidedRuns.Hit> byRounds(GuidedRuns<P> runs, Protocol<P> instance, int n) {
        int phases = Math.max(PHASES, instance.roundOrder().phase(n + 2) + 1);
        boolean isLong = n <= SMALL && random.nextInt(n == 1 ? 16 : 256) == 0;
        int rounds = isLong ? LONGEST : phases * instance.rounds().size();
        return runs.run(open(n), Math.min(aim.longest(), rounds), isLong || random.nextInt(16) == 0);
    }

    private Optional<GuidedRuns.Hit> byPhases(GuidedRuns<P> runs, Protocol<P> instance, int n) {
        return runs.runPhases(
                open(n), Math.min(aim.longest(), PHASES * instance.rounds().size()));
    }

    private Optional<GuidedRuns<P>> guided(Protocol<P> instance, int n) {
        if (n > GuidedRuns.LARGEST_N) {
            // such a group has partitions only
            return Optional.empty();
        }
        try {
            return Optional.of(new GuidedRuns<>(instance, n, instance.spec().assumptions(), VALUES, random.nextLong()));
        } catch (ProtocolException e) {
            return Optional.empty();
        }
    }

    /** Empty unless the run is allowed, and shows the same when it is executed from its start. */
    private Optional<Trace> executed(Protocol<P> instance, GuidedRuns.Hit hit) {
        try {
            Trace trace = Trace.execute(instance, hit.schedule(), hit.violated());
            if (trace.schedule()
                    .brokenAssumption(instance, instance.spec().assumptions())
                    .isPresent()) {
                return Optional.empty();
            }
            if (hit.violated().isEmpty()) {
                return reached(instance, hit);
            }
            return trace.violation()
                    .filter(violation -> violation.claim().equals(hit.violated()))
                    .map(any -> shrunk(instance, trace));
        } catch (ProtocolException | StepException e) {
            return Optional.empty();
        }
    }

    private Optional<Trace> reached(Protocol<P> instance, GuidedRuns.Hit hit) {
        Protocol<P> never = instance.withClaims(UnreachabilitySpec.of(instance.spec(), hit.claim()));
        return Trace.execute(never, hit.schedule(), hit.claim())
                .violation()
                .filter(violation -> violation.claim().equals(hit.claim()))
                .map(any -> Shrinker.of(never).within(SHRINKING).shrink(hit.schedule(), hit.claim()))
                .map(trace -> Trace.execute(instance, trace.schedule(), ""));
    }

    /** If the code does not repeat the run, the result says so. */
    private Trace shrunk(Protocol<P> instance, Trace run) {
        return Shrinker.of(instance).within(SHRINKING).shrink(run);
    }
}
