package dev.earshot.verifier.explore.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * All that a network leads to from some starts before the goal holds. Starts are taken one at a time, so what the budget
 * allows is complete for the shortest prefixes.
 *
 * @param <P> the process
 */
@NullMarked
final class Closure<P extends RoundProcess<?, ?>> {
    /** A run that neither reaches the goal nor repeats a state in so many phases is taken to have a growing field. */
    static final int MOST_PHASES = 200;

    final RoundGraph<P> graph;

    /** A node that is at the goal has no edges here. Nor has one of the {@link #deadEnds}. */
    final Graph edges = new Graph();

    private final Prefixes<P> prefixes;
    private final Predicate<int[]> isGoal;
    private final BitSet roots = new BitSet();
    private final BitSet deadEnds = new BitSet();
    private int taken;
    private boolean isCut;
    private boolean isEndless;

    Closure(Prefixes<P> prefixes, RoundGraph.Network network, Predicate<int[]> isGoal) {
        this.prefixes = prefixes;
        this.graph = prefixes.graph(network);
        this.isGoal = isGoal;
    }

    /** Takes further starts until the graph has doubled; false if there are none, or the budget is spent. */
    boolean grow() {
        int[] starts = prefixes.starts();
        if (taken == starts.length || isCut) {
            return false;
        }
        for (int enough = 2 * graph.size(); taken < starts.length && graph.size() <= enough; taken++) {
            int root = graph.root(prefixes.state(starts[taken]), starts[taken]);
            if (!close()) {
                break;
            }
            roots.set(root);
        }
        return true;
    }

    private boolean close() {
        while (edges.size() < graph.size()) {
            int node = edges.size();
            isEndless = graph.depth(node) > MOST_PHASES * prefixes.plan.rounds().perPhase();
            if (isEndless || prefixes.isSpent(graph)) {
                isCut = true;
                return false;
            }
            boolean isAtGoal = isGoal.test(graph.state(node));
            int[] successors = isAtGoal ? new int[0] : graph.expand(node);
            deadEnds.set(node, !isAtGoal && successors.length == 0);
            edges.add(successors, new int[successors.length]);
        }
        return true;
    }

    /** The node in which a run without an end has stopped the search, if one has. */
    Optional<Integer> endlessNode() {
        return isEndless ? Optional.of(edges.size()) : Optional.empty();
    }

    /** What is known of a run without an end, if one has stopped the search. */
    Optional<String> endless() {
        if (!isEndless) {
            return Optional.empty();
        }
        SearchSpace<P> plan = prefixes.plan;
        String cause = plan.rounds().bound() >= 0
                ? "the code depends on the number of the phase"
                : "a field grows: "
                        + plan.locals().widestField(plan.setup().protocol().fields());
        return Optional.of(
                "a run misses the goal for " + MOST_PHASES + " phases, but no state comes back, since " + cause);
    }

    /** The nodes of the starts that are closed. */
    BitSet roots() {
        return roots;
    }

    /** The nodes that are not at the goal, and that no round of the network leaves. */
    IntStream deadEnds() {
        return deadEnds.stream();
    }

    /** Whether there is such a start that is not at the goal already. */
    boolean hasClosedAny() {
        return roots.stream().anyMatch(root -> edges.targets(root).length > 0);
    }

    /** Whether all starts are closed. */
    boolean isComplete() {
        return !isCut;
    }

    /** The edges, where a node that was not expanded has none. */
    Graph whole() {
        return edges.padded(graph.size());
    }

    /** A shortest cycle through the first wanted node that lies on one, at the start of a phase and at position 0. */
    Optional<List<Graph.Edge>> cycle(Graph whole, int[] component, IntPredicate isWanted) {
        int[] inside = whole.labelsInside(component);
        for (int node = 0; node < whole.size(); node++) {
            int entry = node;
            if (inside[component[entry]] >= 0
                    && graph.position(entry) == 0
                    && prefixes.startsPhase(graph.state(entry))
                    && isWanted.test(entry)) {
                return Optional.of(whole.path(entry, -1, to -> component[to] == component[entry], to -> to == entry));
            }
        }
        return Optional.empty();
    }
}
