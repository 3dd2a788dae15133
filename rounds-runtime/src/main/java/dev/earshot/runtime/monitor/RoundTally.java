package dev.earshot.runtime.monitor;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a study counts of the rounds of one monitored instance.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class RoundTally {
    private static final List<String> PREDICATES =
            Stream.of(GeneralPredicate.values()).map(it -> it.word).toList();

    private final int[] held = new int[PREDICATES.size()];
    private final int rounds;
    private long kernels;
    private final boolean keptAssumptions;
    private final double untilGood;

    /** Of an instance with these facts. */
    public RoundTally(RunFacts facts) {
        rounds = facts.rounds().size();
        kernels = facts.rounds().stream().mapToLong(it -> it.kernel().size()).sum();
        Arrays.setAll(
                held,
                i -> facts.predicates()
                        .getOrDefault(PREDICATES.get(i), new RunFacts.Held(0, 0))
                        .rounds());
        keptAssumptions = facts.broken().isEmpty();
        untilGood = facts.goodPhases().isEmpty()
                ? Double.NaN
                : beginning(facts.goodPhases().get(0).good());
    }

    RoundTally(Protocol<?> protocol, CutWalker.Path path) {
        rounds = path.steps().size();
        for (CutGraph.Step step : path.steps()) {
            kernels += step.kernel;
            for (int i = 0; i < held.length; i++) {
                held[i] += (step.predicates >> i) & 1;
            }
        }
        keptAssumptions = path.last().breach().isEmpty();
        var terminations = protocol.spec().terminations();
        untilGood = terminations.isEmpty()
                ? Double.NaN
                : beginning(path.last().firstGoodPhases(terminations.get(0).name()));
    }

    private static double beginning(Optional<GoodPhaseWatch.Span> goodPhases) {
        return goodPhases.isPresent() ? goodPhases.get().began() : Double.POSITIVE_INFINITY;
    }

    /** The number by which {@link #held} knows the general predicate of this name. */
    public static int predicate(String name) {
        return PREDICATES.indexOf(name);
    }

    /** How many rounds were checked. */
    public int rounds() {
        return rounds;
    }

    /** In how many of them the {@link #predicate} held. */
    public int held(int predicate) {
        return held[predicate];
    }

    /** The sum of the sizes of their kernels. */
    public long kernels() {
        return kernels;
    }

    /** Whether none of them broke an assumption. */
    public boolean keptAssumptions() {
        return keptAssumptions;
    }

    /** The rounds before the first good phases of the first termination; infinite without those, and NaN without a termination. */
    public double untilGood() {
        return untilGood;
    }

    @Override
    public String toString() {
        return rounds + " rounds, kernels " + kernels + ", predicates " + Arrays.toString(held) + ", kept "
                + keptAssumptions + ", good after " + untilGood;
    }
}
