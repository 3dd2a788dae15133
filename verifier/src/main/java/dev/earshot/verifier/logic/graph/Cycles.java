package dev.earshot.verifier.logic.graph;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The sets of nodes of a graph that reach each other. */
public final class Cycles {
    private Cycles() {}

    /**
     * The strongly connected components that have an edge inside, each in the order of the map.
     *
     * @param next by node, where its edges lead; every node is a key
     */
    public static List<Set<Integer>> of(Map<Integer, Set<Integer>> next) {
        List<Integer> nodes = List.copyOf(next.keySet());
        Map<Integer, Integer> numbers = new HashMap<>();
        nodes.forEach(node -> numbers.put(node, numbers.size()));
        int[][] targets = nodes.stream()
                .map(node -> next.get(node).stream().mapToInt(numbers::get).toArray())
                .toArray(int[][]::new);
        int[] components = Components.of(targets.length, node -> targets[node]);
        Map<Integer, Set<Integer>> cycles = new LinkedHashMap<>();
        for (int i = 0; i < components.length; i++) {
            cycles.computeIfAbsent(components[i], component -> new LinkedHashSet<>())
                    .add(nodes.get(i));
        }
        return cycles.values().stream()
                .filter(cycle ->
                        cycle.size() > 1 || next.get(cycle.iterator().next()).containsAll(cycle))
                .toList();
    }
}
