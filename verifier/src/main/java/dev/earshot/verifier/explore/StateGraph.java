package dev.earshot.verifier.explore;

import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The states that runs reach, and how they follow each other.
 *
 * @param fields the names of the state fields
 * @param perPhase the number of rounds of a phase
 * @param renamed whether states that differ in the names of processes are one
 * @param nodes the states, in the order in which they are reached first
 * @param edges by node, the nodes that follow it after a round
 * @deprecated use {@link dev.earshot.verifier.explore.answer.StateGraph}
 */
@Deprecated(since = "0.2.0")
@NullMarked
public record StateGraph(
        List<String> fields, int perPhase, boolean renamed, List<Node> nodes, List<List<Integer>> edges) {
    /**
     * A state.
     *
     * @param rounds after how many rounds it is reached first
     * @param place the place in the phase of the round that starts here, counted from 0
     * @param more what it keeps besides the fields, such as a coordinator; may be empty
     * @param values field values as shown, by process and field
     * @param parent the node from which it is reached first; -1 for an initial state
     * @param heard whom each process of the parent hears of on the way; empty for an initial state
     * @param throwing whether the code of the round that starts here may throw
     */
    public record Node(
            int rounds,
            int place,
            String more,
            List<List<String>> values,
            int parent,
            List<String> heard,
            boolean throwing) {
        /** Copies the lists. */
        public Node {
            values = values.stream().map(List::copyOf).toList();
            heard = List.copyOf(heard);
        }
    }

    /** Copies the lists. */
    public StateGraph {
        fields = List.copyOf(fields);
        nodes = List.copyOf(nodes);
        edges = edges.stream().map(List::copyOf).toList();
    }

    /** The nodes that a run goes through; empty if it is not seen here, because states keep something else than it has. */
    public Optional<List<Integer>> path(Trace trace) {
        List<dev.earshot.verifier.explore.answer.StateGraph.Node> current = nodes.stream()
                .map(it -> new dev.earshot.verifier.explore.answer.StateGraph.Node(
                        it.rounds(), it.place(), it.more(), it.values(), it.parent(), it.heard(), it.throwing()))
                .toList();
        return new dev.earshot.verifier.explore.answer.StateGraph(fields, perPhase, renamed, current, edges)
                .path(trace);
    }
}
