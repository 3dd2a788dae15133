package dev.earshot.verifier.explore.search;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.explore.state.MaskSet;
import dev.earshot.verifier.explore.state.Product;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Chooses the starts from which a filter tries many candidates: some after short prefixes, and some after long ones. */
@NullMarked
final class SampledStarts {
    /** The random runs, and their length in phases. They reach what the breadth-first search has no budget for. */
    private static final int WALKS = 40;

    private static final int PHASES_OF_WALK = 6;

    /** How often a random round is drawn again, each time with less loss, if the assumptions forbid it. */
    private static final int DRAWS = 12;

    /** The most initial states, and the most states of random runs. */
    private static final int FEW = 100;

    /** The most states of the breadth-first search, and of one round of a given run. */
    private static final int MANY = 1000;

    private final Prefixes<?> prefixes;
    private final int n;
    private final int[] initial;
    private final Random random = new Random(1);

    SampledStarts(Prefixes<?> prefixes) {
        this.prefixes = prefixes;
        this.n = prefixes.plan.setup().n();
        this.initial = IntStream.range(0, prefixes.size())
                .takeWhile(state -> prefixes.depth(state) == 0)
                .toArray();
    }

    /** The sample, without the states that are settled. */
    int[] chosen(IntPredicate isSettled) {
        IntStream searched = IntStream.of(prefixes.starts()).filter(state -> prefixes.depth(state) > 0);
        return Stream.of(
                        some(IntStream.of(initial), isSettled, FEW),
                        some(walked(isSettled), isSettled, FEW),
                        some(searched, isSettled, MANY))
                .flatMapToInt(starts -> starts)
                .distinct()
                .toArray();
    }

    /** The starts that the heard-of sets and coordinators of a run lead to. It may have inputs that the search lacks. */
    int[] along(Schedule run, IntPredicate isSettled) {
        IntStream.Builder starts = IntStream.builder();
        int[] level = initial;
        for (int round = 0; round < run.rounds().size(); round++) {
            HeardOfSets heard = run.rounds().get(round);
            int coordinator =
                    run.coordination().of(prefixes.plan.rounds().phase(round)).index();
            int[] led = IntStream.of(level)
                    .filter(state -> prefixes.plan.layout().coordinatorOf(prefixes.state(state)) == coordinator)
                    .toArray();
            int[] from = thinned(led.length == 0 ? level : led, 2 * MANY).toArray();
            some(IntStream.of(from), isSettled, MANY).forEach(starts);
            level = IntStream.of(from)
                    .flatMap(state ->
                            IntStream.of(successors(state, (p, q) -> heard.of(p).contains(q))))
                    .distinct()
                    .toArray();
        }
        return starts.build().toArray();
    }

    private IntStream walked(IntPredicate isSettled) {
        IntStream.Builder met = IntStream.builder();
        int rounds = prefixes.plan.rounds().order().opening()
                + PHASES_OF_WALK * prefixes.plan.rounds().perPhase();
        for (int walk = 0; walk < WALKS && initial.length > 0 && !prefixes.areAll(); walk++) {
            int state = initial[random.nextInt(initial.length)];
            for (int round = 0; round < rounds && !isSettled.test(state); round++) {
                state = afterRandomRound(state);
                met.add(state);
            }
        }
        return met.build();
    }

    /** The state itself if no round was drawn that the assumptions allow. */
    private int afterRandomRound(int state) {
        double arrives = 0.4 + 0.6 * random.nextDouble();
        for (int draw = 0; draw < DRAWS; draw++) {
            double share = arrives + (1 - arrives) * draw / (DRAWS - 1);
            int[] next = successors(state, (p, q) -> random.nextDouble() < share);
            if (next.length > 0) {
                return next[random.nextInt(next.length)];
            }
        }
        return state;
    }

    private int[] successors(int state, BiPredicate<Pid, Pid> hears) {
        MaskSet[] sets = new MaskSet[n];
        for (int p = 0; p < n; p++) {
            int heard = 0;
            for (int q = 0; q < n; q++) {
                heard |= hears.test(Pid.of(p), Pid.of(q)) ? 1 << q : 0;
            }
            sets[p] = MaskSet.only(n, heard);
        }
        return prefixes.successors(state, prefixes.assumedAmong(state, List.of(new Product(sets, false))));
    }

    private IntStream some(IntStream states, IntPredicate isSettled, int most) {
        return thinned(
                states.distinct()
                        .filter(prefixes::isStart)
                        .filter(isSettled.negate())
                        .toArray(),
                most);
    }

    /** About so many of the states at most, in their order. */
    private IntStream thinned(int[] states, int most) {
        return IntStream.of(states).filter(any -> random.nextInt(states.length) < most);
    }
}
