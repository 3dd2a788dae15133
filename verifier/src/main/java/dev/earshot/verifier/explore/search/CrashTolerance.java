package dev.earshot.verifier.explore.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.StateLayout;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which crashes the good rounds of a termination tolerate.
 *
 * <p>They tolerate a crash if they can all be met in a row, from the start of a phase, although no other process hears the
 * crashed ones. It is not enough that each can be met in some state: a crashed coordinator may hear a majority, and a live
 * one be heard by all, but a phase has only one coordinator. As in the claim, any process may coordinate the next phase.
 *
 * @param <P> the process
 */
@NullMarked
final class CrashTolerance<P extends RoundProcess<?, ?>> {
    /** Whether the good rounds can be met in a row. */
    enum Tolerated {
        YES,
        NO,

        /** The budget has run out or the code has thrown, and no way to meet them was found. */
        UNKNOWN
    }

    /** What the assumptions allow in a state, and what a good round does. */
    private record Allowed(List<Product> assumed, List<Product> good) {}

    /** The rounds of a stable network that are good. The position is the number of good rounds that are over. */
    private final class InARow implements RoundGraph.Network {
        private final StableHearing hearing;

        InARow(int live) {
            this.hearing = new StableHearing(n, live);
        }

        @Override
        public List<Product> hearing(int[] state, int position) {
            Allowed allowed = allowed(position, state);
            return hearing.meets(allowed.assumed(), allowed.good()) ? hearing.within(allowed.assumed()) : List.of();
        }

        @Override
        public int period() {
            return goodRounds.size() + 1;
        }
    }

    private final Prefixes<P> prefixes;
    private final int n;
    private final HeardOfAssignments<P> assumed;
    private final List<HeardOfAssignments<P>> goodRounds;

    CrashTolerance(Prefixes<P> prefixes, HeardOfAssignments<P> assumed) {
        this.prefixes = prefixes;
        this.n = prefixes.plan.setup().n();
        this.assumed = assumed;
        this.goodRounds = IntStream.range(0, prefixes.phases.links().size())
                .mapToObj(link -> new HeardOfAssignments<>(prefixes.plan, prefixes.conditions(link)))
                .toList();
    }

    /**
     * The proper subsets of the group of at least this size, as bits and in ascending order, with which each good round is possible in some
     * reachable state. No other set of live processes is tolerated.
     */
    List<Integer> candidates(int leastSize) {
        List<Integer> sets = IntStream.range(1, (1 << n) - 1)
                .filter(set -> Integer.bitCount(set) >= leastSize)
                .boxed()
                .toList();
        for (int link = 0; link < goodRounds.size() && !sets.isEmpty(); link++) {
            Set<Allowed> possible = new HashSet<>();
            for (int number = 0; number < prefixes.size(); number++) {
                int[] state = prefixes.state(number);
                if (isPlaceOf(link, state)) {
                    possible.add(allowed(link, state));
                }
            }
            sets = sets.stream()
                    .filter(live ->
                            possible.stream().anyMatch(it -> new StableHearing(n, live).meets(it.assumed(), it.good())))
                    .toList();
        }
        return sets;
    }

    /**
     * Whether the good rounds can be met from one of these states that starts a phase.
     *
     * @param live as bits
     */
    Tolerated from(List<int[]> states, int live) {
        RoundGraph<P> graph = prefixes.graph(new InARow(live));
        int node = 0;
        for (int[] start : states.stream().filter(prefixes::startsPhase).toList()) {
            graph.root(start, 0);
            for (; node < graph.size(); node++) {
                if (graph.position(node) == goodRounds.size()) {
                    return Tolerated.YES;
                }
                if (prefixes.isSpent(graph)) {
                    return Tolerated.UNKNOWN;
                }
                graph.expand(node);
            }
        }
        return graph.hasThrown() ? Tolerated.UNKNOWN : Tolerated.NO;
    }

    private boolean isPlaceOf(int link, int[] state) {
        return prefixes.plan.rounds().order().place(state[StateLayout.ROUND])
                == prefixes.plan.rounds().order().inPhases(link);
    }

    private Allowed allowed(int link, int[] state) {
        return new Allowed(assumed.of(state), goodRounds.get(link).of(state));
    }
}
