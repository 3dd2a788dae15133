package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.state.Product;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out how often the good rounds of a termination must come in a row, after any prefix.
 *
 * <p>If they can go round a cycle without the goal, no number suffices. Otherwise they are followed from all starts at
 * once, until the goal holds wherever they end. Continuing one counterexample would give too small a number, since a longer
 * prefix may leave more to repair.
 *
 * <p>Another group may need a larger number, and a goal or an earlier claim can be lost again. So the good rounds are then
 * followed further, until they begin in the same states as at an earlier time. From there on, everything repeats.
 *
 * @param <P> the process
 */
@NullMarked
final class RepetitionSearch<P extends RoundProcess<?, ?>> implements RoundGraph.Network {
    private static final Repetitions GOAL_IS_LOST =
            new Repetitions.Unknown("the goal can hold, and be false again after further good rounds");
    private static final Repetitions TOO_MANY =
            new Repetitions.Unknown("good rounds come at most " + GoodPhases.mostTimes() + " times");

    private final Prefixes<P> prefixes;
    private final int stated;
    private final List<GoodPhases.Link<P>> links;

    /** By position. The good rounds begin with a phase each time, so the rest of their last phase is arbitrary. */
    private final List<HeardOfAssignments<P>> hearings;

    private final Closure<P> closure;
    private final Map<Integer, int[]> beyondGoal = new HashMap<>();

    /** The nodes in which the runs from all starts are after the same rounds. A step that fails returns the reason. */
    private final class Level {
        private final int statesAtFirst = closure.graph.size();
        private final long stepsAtFirst = closure.graph.steps();

        /** Each round replaces the set, and leaves the old one as it is. */
        BitSet nodes = closure.roots();

        /** Whether the goal held in all nodes when the good rounds last ended. */
        boolean isAtGoal;

        /** The claims that could be false the last time. */
        final List<String> broken = new ArrayList<>();

        /** Lets the good rounds come, which makes so many times. */
        Optional<Repetitions> goodRounds(int times) {
            broken.clear();
            for (int link = 0; link < links.size(); link++) {
                Optional<Repetitions> failure = round(times);
                if (failure.isPresent()) {
                    return failure;
                }
                isAtGoal = holdsOfAll(link, nodes);
                if (!isAtGoal) {
                    broken.add(links.get(link).reached());
                }
            }
            return Optional.empty();
        }

        /** Lets the rest of their last phase pass. */
        Optional<Repetitions> finishPhase(int times) {
            Optional<Repetitions> failure = Optional.empty();
            for (int position = links.size(); position < period() && failure.isEmpty(); position++) {
                failure = round(times);
            }
            return failure;
        }

        private Optional<Repetitions> round(int times) {
            BitSet next = new BitSet();
            for (int node = nodes.nextSetBit(0); node >= 0; node = nodes.nextSetBit(node + 1)) {
                if (prefixes.isSpent(closure.graph.size() - statesAtFirst, closure.graph.steps() - stepsAtFirst)) {
                    return Optional.of(new Repetitions.OutOfBudget());
                }
                IntStream.of(successors(node)).forEach(next::set);
            }
            nodes = next;
            if (closure.graph.hasThrown()) {
                return Optional.of(new Repetitions.Unknown("the code throws in a good round"));
            }
            return nodes.isEmpty()
                    ? Optional.of(new Repetitions.Unknown(
                            "no heard-of sets satisfy the conditions " + times + " times in a row"))
                    : Optional.empty();
        }
    }

    /** @param stated how often the claim lets them come */
    RepetitionSearch(Prefixes<P> prefixes, int stated) {
        this.prefixes = prefixes;
        this.stated = stated;
        this.links = prefixes.phases.links();
        int perPhase = prefixes.plan.rounds().perPhase();
        this.hearings = IntStream.range(0, (links.size() + perPhase - 1) / perPhase * perPhase)
                .mapToObj(link -> new HeardOfAssignments<>(prefixes.plan, prefixes.conditions(link)))
                .toList();
        this.closure = new Closure<>(prefixes, this, prefixes::isGoal);
    }

    @Override
    public List<Product> hearing(int[] state, int position) {
        return hearings.get(position).of(state);
    }

    @Override
    public int period() {
        return hearings.size();
    }

    Repetitions run() {
        if (prefixes.starts().length == 0 && prefixes.areAll()) {
            return new Repetitions.Unknown("no run reaches a state in which the good rounds may begin");
        }
        while (closure.grow()) {
            Graph whole = closure.whole();
            Optional<List<Graph.Edge>> cycle = closure.cycle(whole, whole.components(), any -> true);
            if (cycle.isPresent()) {
                return new Repetitions.Never(prefixes.lasso(closure.graph, cycle.get())
                        .checked(round -> prefixes.conditions(round % period())));
            }
        }
        if (closure.endless().isPresent()) {
            return new Repetitions.Unknown(closure.endless().get());
        }
        return closure.roots().isEmpty() ? new Repetitions.OutOfBudget() : least();
    }

    private Repetitions least() {
        Level level = new Level();
        int least = 0;
        for (int times = 1; times <= GoodPhases.mostTimes(); times++) {
            BitSet before = level.nodes;
            Optional<Repetitions> failure = level.goodRounds(times);
            if (failure.isPresent()) {
                return failure.get();
            }
            if (level.isAtGoal) {
                least = least == 0 ? times : least;
                if (times >= stated) {
                    return enough(least, times, before, level);
                }
            } else if (least > 0) {
                return GOAL_IS_LOST;
            }
            failure = level.finishPhase(times);
            if (failure.isPresent()) {
                return failure.get();
            }
        }
        return new Repetitions.Unknown("the goal can be false after each of " + GoodPhases.mostTimes() + " times");
    }

    /**
     * Finds out up to which number the goal goes on holding.
     *
     * @param done how often the good rounds have come
     * @param before where they began the last time
     */
    private Repetitions enough(int least, int done, BitSet before, Level level) {
        Map<Integer, List<String>> falseClaims = new HashMap<>(Map.of(done, List.copyOf(level.broken)));
        Map<BitSet, Integer> began = new HashMap<>(Map.of(before, done));
        for (int times = done + 1; times <= GoodPhases.mostTimes(); times++) {
            Optional<Repetitions> failure = level.finishPhase(times - 1);
            if (failure.isEmpty()) {
                Integer earlier = began.putIfAbsent(level.nodes, times);
                if (earlier != null) {
                    for (int later = times; later <= GoodPhases.mostTimes(); later++) {
                        falseClaims.put(later, falseClaims.get(later - (times - earlier)));
                    }
                    break;
                }
                failure = level.goodRounds(times);
            }
            if (failure.isPresent() || !level.isAtGoal) {
                return new Repetitions.Enough(
                        least, times - 1, failure.orElse(GOAL_IS_LOST), falseClaims, closure.isComplete());
            }
            falseClaims.put(times, List.copyOf(level.broken));
        }
        return new Repetitions.Enough(least, GoodPhases.mostTimes(), TOO_MANY, falseClaims, closure.isComplete());
    }

    /** The goal must hold when the good rounds end, so they go on where it holds earlier. */
    private int[] successors(int node) {
        int[] known = node < closure.edges.size() ? closure.edges.targets(node) : new int[0];
        return known.length > 0 ? known : beyondGoal.computeIfAbsent(node, closure.graph::expand);
    }

    private boolean holdsOfAll(int link, BitSet nodes) {
        return nodes.stream().allMatch(node -> prefixes.holds(link, closure.graph.state(node)));
    }
}
