package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.state.Product;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for a run against a termination as it is stated, after the shortest prefixes first. Unlike {@link
 * GoodPhaseSearch}, it needs no finished search of the prefixes, and so shows nothing if it finds no run.
 *
 * @param <P> the process
 */
@NullMarked
final class MissedGoalSearch<P extends RoundProcess<?, ?>> implements RoundGraph.Network {
    private final Prefixes<P> prefixes;
    private final GoodPhases<P> phases;
    private final List<HeardOfAssignments<P>> hearings;

    MissedGoalSearch(Prefixes<P> prefixes) {
        this.prefixes = prefixes;
        this.phases = prefixes.phases;
        this.hearings = IntStream.range(0, phases.links().size())
                .mapToObj(link -> new HeardOfAssignments<>(prefixes.plan, prefixes.conditions(link)))
                .toList();
    }

    /** The position is the number of good rounds that are over. */
    @Override
    public List<Product> hearing(int[] state, int position) {
        return hearings.get(position).of(state);
    }

    @Override
    public int period() {
        return hearings.size() + 1;
    }

    Optional<Trace> run() {
        RoundGraph<P> graph = prefixes.graph(this);
        int node = 0;
        for (int start : prefixes.starts()) {
            graph.root(prefixes.state(start), start);
            for (; node < graph.size(); node++) {
                int done = graph.position(node);
                if (done > 0 && !prefixes.holds(done - 1, graph.state(node))) {
                    return executed(graph, node, phases.nameOf(phases.links().get(done - 1)));
                }
                if (prefixes.isSpent(graph)) {
                    return Optional.empty();
                }
                if (done < hearings.size()) {
                    graph.expand(node);
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Trace> executed(RoundGraph<P> graph, int node, String claim) {
        return Optional.of(Trace.execute(prefixes.plan.setup().protocol(), prefixes.runTo(graph, node), claim))
                .filter(run ->
                        run.violation().filter(it -> it.claim().equals(claim)).isPresent());
    }
}
