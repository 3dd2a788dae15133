package dev.earshot.verifier.explore.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.VectorTable;
import dev.earshot.verifier.explore.symmetry.Canonical;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The states that one kind of network leads to, found on demand. A node is a state and a position in the network's
 * pattern, such as the number of the next good round. Processes are told apart, so a path is a run. For one thread.
 *
 * @param <P> the process
 */
@NullMarked
final class RoundGraph<P extends RoundProcess<?, ?>> {
    /** Which rounds can follow a state. */
    interface Network {
        /** The heard-of assignments of the round at this position. */
        List<Product> hearing(int[] state, int position);

        /** After so many rounds the position is 0 again. */
        default int period() {
            return 1;
        }

        /** Whether the network makes this choice of the next coordinator. */
        default boolean chooses(int[] from, int[] to) {
            return true;
        }
    }

    /** One round of a path: the state before it, what it may hear, and the state that stands for the one after it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Step(int[] from, List<Product> hearing, int[] to) {}

    private final Expander<P> expander;
    private final Canonical<P> representative;
    private final Network network;
    private final int width;
    private final VectorTable nodes;
    private final int[] names;

    /** By node, the one from which it was found first; for a root, the complement of its origin. */
    private int[] parents = new int[64];

    /** By node, the number of rounds from its root. */
    private int[] depths = new int[64];

    /** By node, the number of the last expansion that has led to it. */
    private int[] lastSeen = new int[64];

    /** The heard-of assignments of the rounds that have led to a node first, where those are not the network's. */
    private final Map<Integer, List<Product>> foundUnder = new HashMap<>();

    private int expansions;
    private long steps;
    private boolean hasThrown;

    RoundGraph(SearchSpace<P> plan, Expander<P> expander, Canonical<P> representative, Network network) {
        this.expander = expander;
        this.representative = representative;
        this.network = network;
        this.width = plan.layout().width();
        this.nodes = new VectorTable(width + 1);
        this.names = new int[plan.setup().n()];
    }

    /**
     * The node of a state at position 0.
     *
     * @param origin any number that is not negative, which {@link #origin} gives back if the node is new
     */
    int root(int[] state, int origin) {
        return node(state, 0, ~origin, 0);
    }

    private int node(int[] state, int position, int parent, int depth) {
        int[] canonical = state.clone();
        representative.make(canonical, names);
        int[] key = Arrays.copyOf(canonical, width + 1);
        key[width] = position;
        int added = nodes.add(key);
        if (added < 0) {
            return ~added;
        }
        if (added == parents.length) {
            parents = Arrays.copyOf(parents, 2 * added);
            depths = Arrays.copyOf(depths, 2 * added);
            lastSeen = Arrays.copyOf(lastSeen, 2 * added);
        }
        parents[added] = parent;
        depths[added] = depth;
        return added;
    }

    /** The nodes that one round leads to, each once. New ones are added. */
    int[] expand(int node) {
        return expand(node, network.hearing(state(node), position(node)), Long.MAX_VALUE);
    }

    /** The same for some of the network's rounds. Of more than {@link FullestRound#SUCCESSORS}, it gives the first ones. */
    int[] expand(int node, List<Product> hearing) {
        int known = size();
        int[] found = expand(node, hearing, steps + FullestRound.SUCCESSORS);
        for (int added = known; added < size(); added++) {
            foundUnder.put(added, hearing);
        }
        return found;
    }

    private int[] expand(int node, List<Product> hearing, long lastStep) {
        int[] from = state(node);
        int next = (position(node) + 1) % network.period();
        int expansion = ++expansions;
        List<Integer> found = new ArrayList<>();
        StoppingSink.expand(expander, from, hearing, new StoppingSink() {
            @Override
            public void next(int[] successor, int changed) {
                steps++;
                if (network.chooses(from, successor)) {
                    int to = node(successor, next, node, depths[node] + 1);
                    if (lastSeen[to] != expansion) {
                        lastSeen[to] = expansion;
                        found.add(to);
                    }
                }
            }

            @Override
            public void undefined() {
                hasThrown = true;
            }

            @Override
            public boolean isFull() {
                return steps >= lastStep;
            }
        });
        return found.stream().mapToInt(Integer::intValue).toArray();
    }

    int size() {
        return nodes.size();
    }

    /** The number of successors that were listed so far. */
    long steps() {
        return steps;
    }

    /** Whether the code has thrown in one of the rounds so far. */
    boolean hasThrown() {
        return hasThrown;
    }

    int[] state(int node) {
        return Arrays.copyOf(key(node), width);
    }

    int position(int node) {
        return key(node)[width];
    }

    private int[] key(int node) {
        int[] key = new int[width + 1];
        nodes.get(node, key);
        return key;
    }

    int depth(int node) {
        return depths[node];
    }

    /** What was given with the root from which the node was found first. */
    int origin(int node) {
        int at = node;
        while (parents[at] >= 0) {
            at = parents[at];
        }
        return ~parents[at];
    }

    /** The rounds from that root to the node. */
    List<Step> pathTo(int node) {
        List<Step> path = new ArrayList<>();
        for (int at = node; parents[at] >= 0; at = parents[at]) {
            List<Product> hearing = foundUnder.get(at);
            path.add(hearing == null ? step(parents[at], at) : new Step(state(parents[at]), hearing, state(at)));
        }
        Collections.reverse(path);
        return path;
    }

    /** The round along an edge. */
    Step step(int from, int to) {
        int[] state = state(from);
        return new Step(state, network.hearing(state, position(from)), state(to));
    }
}
