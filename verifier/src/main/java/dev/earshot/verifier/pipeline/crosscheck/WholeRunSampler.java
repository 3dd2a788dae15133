package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.CannotSample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.validation.Validator;
import dev.earshot.verifier.validation.WholeRunValidation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Tries proved claims on whole runs of the real code in one size of group, and compares each step with the relation.
 * The runs are random ones under the assumptions, and some that heed nothing, with the values that the code mentions.
 *
 * @param <P> the processes
 */
@NullMarked
final class WholeRunSampler<P extends RoundProcess<?, ?>> {
    /** Groups of about these sizes are tried, besides the two smallest. The first also has a long run. */
    private static final List<Integer> SIZES = List.of(4, 7, 13);

    /** How much larger a group may be, if the constraints exclude that size. */
    private static final int ABOUT = 6;

    private static final int LONG_RUN = 150;
    private static final int PHASES = 3;

    /** A size has runs with about so many processes together, but at least one with each choice of parameters. */
    private static final int PROCESSES = 42;

    private static final int MOST_RUNS = 6;
    private static final int VARIED = 3;

    /** The effort for comparing one run with the relation, in the units of a meter. */
    private static final long EFFORT = 1_000_000;

    private final ProvedClaims proved;
    private final RoundSystem read;
    private final Collection<?> constants;
    private final long seed;
    private final int cases;
    private final BooleanSupplier cancelled;
    private final List<String> gaps = new ArrayList<>();
    private int sampled;
    private int rounds;
    private int cutShort;

    /**
     * What was run in one size of group.
     *
     * @param groups as in {@code n=4 f=1}
     * @param sampled on how many runs the claims were tried
     * @param rounds how many rounds were compared with the relation
     * @param cutShort how many runs cost too much to be compared to their end
     * @param gaps why the claims were not tried in some of the groups
     */
    record Tried(List<String> groups, int sampled, int rounds, int cutShort, List<String> gaps) {}

    /**
     * @param constants what the class files mention
     * @param options their cases of validation scale the number and length of the runs
     */
    WholeRunSampler(
            ProvedClaims proved,
            RoundSystem read,
            Collection<?> constants,
            Options options,
            BooleanSupplier cancelled) {
        this.proved = proved;
        this.read = read;
        this.constants = constants;
        this.seed = options.validationSeed();
        this.cases = options.validationCases();
        this.cancelled = cancelled;
    }

    /** The sizes to start from. A size is left out if there are fewer cases of validation than it has links. */
    static List<Integer> sizes(AllowedGroups<?> groups, int cases) {
        List<Integer> smallest = groups.smallest().stream().limit(2).toList();
        int largest = smallest.isEmpty() ? 0 : smallest.get(smallest.size() - 1);
        return Stream.concat(smallest.stream(), SIZES.stream().filter(n -> n > largest && n * n <= cases))
                .toList();
    }

    /**
     * Makes the runs in the smallest allowed group of at least this size.
     *
     * @param isLong whether one run is long
     * @throws AssertionError if a run breaks a claim, or differs from the relation
     * @throws ProtocolException if an engine refuses a run
     */
    Tried of(AllowedGroups<P> groups, int size, boolean isLong) {
        for (int n = size; n <= size + ABOUT; n++) {
            List<Protocol<P>> instances =
                    groups.varied(n).stream().limit(scaled(VARIED)).toList();
            if (!instances.isEmpty()) {
                return of(instances, n, isLong);
            }
        }
        return new Tried(List.of(), 0, 0, 0, List.of());
    }

    /** The size that has the long run: the first of the usual ones, or the smallest if that is larger. */
    static int ofLongRun(List<Integer> sizes) {
        return sizes.stream().filter(n -> n >= SIZES.get(0)).findFirst().orElse(0);
    }

    private Tried of(List<Protocol<P>> instances, int n, boolean isLong) {
        int runs = Math.max(1, scaled(Math.min(MOST_RUNS, PROCESSES / n)) / instances.size());
        for (int i = 0; i < instances.size(); i++) {
            Protocol<P> instance = instances.get(i);
            boolean isFirst = i == 0;
            ProvedClaims.running(instance, n, () -> DeepStack.call(() -> run(instance, n, runs, isFirst, isLong)));
        }
        return new Tried(
                instances.stream().map(it -> AllowedGroups.name(n, it)).toList(),
                sampled,
                rounds,
                cutShort,
                List.copyOf(gaps));
    }

    private boolean run(Protocol<P> instance, int n, int runs, boolean isFirst, boolean isLong) {
        RoundOrder order = instance.roundOrder();
        int length = order.opening() + Math.max(8, PHASES * order.perPhase());
        WholeRunValidation<P> steps = new WholeRunValidation<>(instance, read, constants);
        boolean isSampled = sample(instance, n, runs, length, steps);
        int longest = length + scaled(LONG_RUN);
        if (isFirst && isLong && !(isSampled && sample(instance, n, 1, longest, steps))) {
            count(steps.drawn(n, longest, seed, EFFORT));
        }
        int drawn = isSampled ? (isFirst ? 1 : 0) : runs;
        for (int i = 0; i < drawn && !cancelled.getAsBoolean(); i++) {
            count(steps.drawn(n, length, seed + n + i, EFFORT));
        }
        return isSampled;
    }

    /** Tells whether runs could be made up. More input values may satisfy a {@code given} that few do not. */
    private boolean sample(Protocol<P> instance, int n, int runs, int length, WholeRunValidation<P> steps) {
        String why = "no input values are known";
        for (int values : instance.inputs().isKnown() ? List.of(2 + n % 2, 2 * n + 2, 1) : List.<Integer>of()) {
            List<Schedule> schedules = new ArrayList<>();
            Protocol<P> watched = proved.alone(instance);
            Optional<Trace> failure;
            try {
                failure = Sampler.of(watched, n)
                        .withoutTelling()
                        .values(values)
                        .runs(runs)
                        .rounds(length)
                        .seed(seed + n)
                        .sampleSchedules(done -> !cancelled.getAsBoolean(), schedules::add)
                        .failure();
            } catch (ProtocolException e) {
                if (!(e.getCause() instanceof CannotSample)) {
                    throw e;
                }
                why = values == 1 ? why : String.valueOf(e.getMessage());
                continue;
            }
            failure.ifPresent(run -> proved.contradict(instance, run));
            schedules.forEach(schedule -> count(steps.along(schedule, EFFORT)));
            sampled += schedules.size();
            return true;
        }
        gaps.add(AllowedGroups.name(n, instance) + ": " + why);
        return false;
    }

    private int scaled(int usual) {
        return (int) Math.max(1, (long) usual * cases / Validator.CASES);
    }

    private void count(WholeRunValidation.Progress progress) {
        rounds += progress.rounds();
        cutShort += progress.isCutShort() ? 1 : 0;
    }
}
