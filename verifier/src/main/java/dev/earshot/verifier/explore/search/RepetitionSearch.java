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
 * @param <P> the process
 */
@NullMarked
final class RepetitionSearch<P extends RoundProcess<?, ?>> implements RoundGraph.Network {
    private final Prefixes<P> prefixes;
    private final int stated;
    private final List<GoodPhases.Link<P>> links;

    /** By position. The good rounds begin with a phase each time, so the rest of their last phase is arbitrary. */
    private final List<HeardOfAssignments<P>> hearings;

    private final Closure<P> closure;
    private final Map<Integer, int[]> beyondGoal = new HashMap<>();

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
        int states = closure.graph.size();
        long steps = closure.graph.steps();
        BitSet level = closure.roots();
        int least = 0;
        for (int times = 1; times <= GoodPhases.mostTimes(); times++) {
            List<String> broken = new ArrayList<>();
            for (int position = 0; position < period(); position++) {
                BitSet next = new BitSet();
                for (int node = level.nextSetBit(0); node >= 0; node = level.nextSetBit(node + 1)) {
                    if (prefixes.isSpent(closure.graph.size() - states, closure.graph.steps() - steps)) {
                        return new Repetitions.OutOfBudget();
                    }
                    IntStream.of(successors(node)).forEach(next::set);
                }
                level = next;
                if (closure.graph.hasThrown() || level.isEmpty()) {
                    return new Repetitions.Unknown(
                            closure.graph.hasThrown()
                                    ? "the code throws in a good round"
                                    : "no heard-of sets satisfy the conditions " + times + " times in a row");
                }
                if (position < links.size() && !holdsOfAll(position, level)) {
                    broken.add(links.get(position).reached());
                    if (position == links.size() - 1 && least > 0) {
                        return new Repetitions.Unknown(
                                "the goal can hold, and be false again after further good rounds");
                    }
                } else if (position == links.size() - 1) {
                    least = least == 0 ? times : least;
                    if (times >= stated) {
                        return new Repetitions.Enough(least, broken, closure.isComplete());
                    }
                }
            }
        }
        return new Repetitions.Unknown("the goal can be false after each of " + GoodPhases.mostTimes() + " times");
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
