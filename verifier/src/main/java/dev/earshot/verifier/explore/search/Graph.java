package dev.earshot.verifier.explore.search;

import dev.earshot.verifier.logic.graph.Components;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A directed graph whose edges carry sets of labels; nodes are numbered in the order in which their edges were added.
 */
public final class Graph {
    private final List<int[]> targets = new ArrayList<>();
    private final List<int[]> labels = new ArrayList<>();
    private long edges;

    /** An edge and the label for which it was taken, or -1. */
    record Edge(int from, int to, int label) {}

    /**
     * Adds the edges of the next node.
     *
     * @param to the nodes they lead to, each once
     * @param of by the same index, their labels as bits
     */
    void add(int[] to, int[] of) {
        targets.add(to);
        labels.add(of);
        edges += to.length;
    }

    /** A copy with so many nodes; the new ones have no edges. */
    Graph padded(int nodes) {
        Graph padded = new Graph();
        int[] none = {};
        for (int i = 0; i < nodes; i++) {
            padded.add(i < size() ? targets.get(i) : none, i < size() ? labels.get(i) : none);
        }
        return padded;
    }

    int size() {
        return targets.size();
    }

    /** The nodes that the edges of this one lead to. */
    int[] targets(int node) {
        return targets.get(node);
    }

    /** The components that some edge leaves. */
    BitSet left(int[] component) {
        BitSet left = new BitSet();
        for (int from = 0; from < size(); from++) {
            for (int to : targets.get(from)) {
                if (component[to] != component[from]) {
                    left.set(component[from]);
                }
            }
        }
        return left;
    }

    long edges() {
        return edges;
    }

    /** By node, the number of its strongly connected component. */
    int[] components() {
        return Components.of(size(), targets::get);
    }

    /** By component, the labels of the edges inside; -1 where there is no edge inside. */
    int[] labelsInside(int[] component) {
        int[] inside = new int[Arrays.stream(component).max().orElse(-1) + 1];
        Arrays.fill(inside, -1);
        for (int from = 0; from < size(); from++) {
            for (int i = 0; i < targets.get(from).length; i++) {
                if (component[targets.get(from)[i]] == component[from]) {
                    inside[component[from]] = Math.max(0, inside[component[from]]) | labels.get(from)[i];
                }
            }
        }
        return inside;
    }

    /**
     * A shortest path of at least one edge, through nodes that are allowed.
     *
     * @param label what the last edge is to carry, or -1 for anything
     * @param end which node it is to lead to
     */
    List<Edge> path(int from, int label, IntPredicate allowed, IntPredicate end) {
        int[] parent = new int[size()];
        Arrays.fill(parent, -1);
        int[] queue = new int[size()];
        int last = 0;
        queue[last++] = from;
        parent[from] = from;
        for (int head = 0; head < last; head++) {
            int node = queue[head];
            for (int i = 0; i < targets.get(node).length; i++) {
                int target = targets.get(node)[i];
                if (!allowed.test(target)) {
                    continue;
                }
                if (end.test(target) && (label < 0 || (labels.get(node)[i] >>> label & 1) != 0)) {
                    return edges(parent, from, new Edge(node, target, label));
                }
                if (parent[target] < 0) {
                    parent[target] = node;
                    queue[last++] = target;
                }
            }
        }
        throw new AssertionError("no path from " + from + " with label " + label);
    }

    private static List<Edge> edges(int[] parent, int from, Edge last) {
        List<Edge> edges = new ArrayList<>();
        edges.add(last);
        for (int node = last.from(); node != from; node = parent[node]) {
            edges.add(0, new Edge(parent[node], node, -1));
        }
        return edges;
    }
}
