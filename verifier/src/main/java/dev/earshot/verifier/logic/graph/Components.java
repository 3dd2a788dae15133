package dev.earshot.verifier.logic.graph;

import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * The strongly connected components of a directed graph: R. Tarjan, "Depth-first search and linear graph algorithms",
 * SIAM Journal on Computing 1(2), 1972. It uses an explicit stack, so deep graphs cannot overflow the call stack.
 */
public final class Components {
    private final IntFunction<int[]> targets;
    private final int[] component;
    private final int[] index;
    private final int[] low;
    private final int[] next;
    private final int[] path;
    private final int[] stack;
    private int depth;
    private int height;
    private int visited;
    private int count;

    private Components(int nodes, IntFunction<int[]> targets) {
        this.targets = targets;
        this.component = new int[nodes];
        this.index = new int[nodes];
        this.low = new int[nodes];
        this.next = new int[nodes];
        this.path = new int[nodes];
        this.stack = new int[nodes];
    }

    /**
     * By node, the number of its component, counted from 0.
     *
     * @param nodes how many there are; they are numbered from 0
     * @param targets where the edges of a node lead
     */
    public static int[] of(int nodes, IntFunction<int[]> targets) {
        return new Components(nodes, targets).run();
    }

    private int[] run() {
        Arrays.fill(component, -1);
        for (int root = 0; root < component.length; root++) {
            if (index[root] == 0) {
                enter(root);
                while (depth > 0) {
                    advance(path[depth - 1]);
                }
            }
        }
        return component;
    }

    private void enter(int node) {
        index[node] = ++visited;
        low[node] = visited;
        path[depth++] = node;
        stack[height++] = node;
    }

    private void advance(int node) {
        int[] to = targets.apply(node);
        if (next[node] < to.length) {
            int target = to[next[node]++];
            if (index[target] == 0) {
                enter(target);
            } else if (component[target] < 0) {
                low[node] = Math.min(low[node], index[target]);
            }
            return;
        }
        depth--;
        if (depth > 0) {
            low[path[depth - 1]] = Math.min(low[path[depth - 1]], low[node]);
        }
        if (low[node] == index[node]) {
            int member;
            do {
                member = stack[--height];
                component[member] = count;
            } while (member != node);
            count++;
        }
    }
}
