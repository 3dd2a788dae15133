package dev.earshot.verifier.bytecode.flow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An acyclic flow graph with one entry; loops in it are single nodes. Nodes that cannot be reached are left out. */
public final class Region {
    public final FlowNode entry;
    /** The nodes, each after its predecessors. */
    public final List<FlowNode> order;
    /** Where a method returns, or where a loop starts its next iteration. Null if no path leads there. */
    public final FlowNode end;
    /** The exits of a loop, one for each target outside it. */
    public final List<FlowNode> exits;

    Region(FlowNode entry, FlowNode end, List<FlowNode> exits) {
        this.entry = entry;
        this.order = sorted(entry);
        this.end = end != null && order.contains(end) ? end : null;
        this.exits = exits.stream().filter(order::contains).toList();
        for (int i = 0; i < order.size(); i++) {
            order.get(i).rank = i;
        }
        for (FlowNode node : order) {
            for (FlowNode next : node.branches) {
                if (!next.predecessors.contains(node)) {
                    next.predecessors.add(node);
                }
            }
        }
        order.forEach(this::relate);
    }

    /** Depth first, without recursion: methods can have thousands of blocks in a row. */
    private static List<FlowNode> sorted(FlowNode entry) {
        Set<FlowNode> seen = new HashSet<>(Set.of(entry));
        Deque<FlowNode> order = new ArrayDeque<>();
        List<FlowNode> path = new ArrayList<>(List.of(entry));
        List<Integer> next = new ArrayList<>(List.of(0));
        while (!path.isEmpty()) {
            int top = path.size() - 1;
            FlowNode node = path.get(top);
            // later branches first, so that in the reversed order the text's order is kept
            int index = node.branches.size() - 1 - next.get(top);
            if (index < 0) {
                order.push(node);
                path.remove(top);
                next.remove(top);
                continue;
            }
            next.set(top, next.get(top) + 1);
            FlowNode branch = node.branches.get(index);
            if (seen.add(branch)) {
                path.add(branch);
                next.add(0);
            }
        }
        return List.copyOf(order);
    }

    /**
     * Dominators as of Cooper, Harvey, Kennedy, "A simple, fast dominance algorithm", 2001; one pass, as there is no
     * cycle.
     */
    private void relate(FlowNode node) {
        node.sources = new BitSet();
        node.sources.set(node.rank);
        for (FlowNode before : node.predecessors) {
            node.sources.or(before.sources);
            node.dominator = node.dominator == null ? before : meet(node.dominator, before);
        }
        if (node.predecessors.size() > 1) {
            node.dominator.meetings.add(node);
        }
    }

    private static FlowNode meet(FlowNode a, FlowNode b) {
        FlowNode left = a;
        FlowNode right = b;
        while (left != right) {
            if (left.rank > right.rank) {
                left = left.dominator;
            } else {
                right = right.dominator;
            }
        }
        return left;
    }
}
