package dev.earshot.verifier.explore.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.VectorTable;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.Canonical;
import dev.earshot.verifier.explore.symmetry.InitialStates;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Looks for any infinite fair run, whatever it reaches. Without one, "every fair run ends" is vacuous. */
@NullMarked
final class FairRunSearch<P extends RoundProcess<?, ?>> {
    /** After a goal there may be no end of states, even if there are few before it. */
    private static final int MOST_STATES = 1 << 20;

    private final SearchSpace<P> plan;
    private final LocalStep<P> step;
    private final Expander<P> expander;
    private final Canonical<P> representative;
    private final List<HeardOfAssignments<P>> hearings;
    /** If no condition reads a field, one state stands for all that differ from it in fields alone. */
    private final boolean ignoresFields;

    private final VectorTable keys;
    private final List<int[]> states = new ArrayList<>();
    private final Graph graph = new Graph();
    private boolean hasThrown;

    /** The first hearing is that of all rounds; each other one is to recur. */
    FairRunSearch(
            SearchSpace<P> plan,
            LocalStep<P> step,
            Expander<P> expander,
            Canonical<P> representative,
            List<HeardOfAssignments<P>> hearings) {
        this.plan = plan;
        this.step = step;
        this.expander = expander;
        this.representative = representative;
        this.hearings = hearings;
        this.ignoresFields = hearings.stream().allMatch(HeardOfAssignments::ignoresFields);
        this.keys = new VectorTable(plan.layout().width());
    }

    /** Why no such run is known; empty if there is one. */
    Optional<String> whyNone() {
        ExplorationOptions.Budget budget = plan.setup().options().budget();
        InitialStates.each(plan, step, this::number);
        while (graph.size() < states.size()) {
            expand(states.get(graph.size()));
            if ((Integer.bitCount(graph.size()) == 1 || graph.size() == states.size()) && hasFairCycle()) {
                return Optional.empty();
            }
            if (states.size() > Math.min(MOST_STATES, budget.states())
                    || 2 * keys.bytes() + Long.BYTES * graph.edges() > budget.bytes()) {
                return Optional.of(
                        "no such run avoids the goal, but none at all was found within " + states.size() + " states");
            }
        }
        return Optional.of(
                hasThrown
                        ? "no such run was found, and the code of a round throws after the goal; explore it without conditions to see where"
                        : "there is no such run: with n=" + plan.setup().n()
                                + " the conditions and the assumptions cannot hold together for ever; try other conditions or another n");
    }

    private boolean hasFairCycle() {
        Graph known = graph.padded(states.size());
        int all = (1 << (hearings.size() - 1)) - 1;
        return Arrays.stream(known.labelsInside(known.components())).anyMatch(labels -> labels == all);
    }

    private int number(int[] found) {
        int n = plan.setup().n();
        int[] state = found.clone();
        representative.make(state, new int[n]);
        int[] key = state.clone();
        if (ignoresFields) {
            Arrays.fill(key, plan.layout().locals(), plan.layout().locals() + n, 0);
        }
        int added = keys.add(key);
        if (added < 0) {
            return ~added;
        }
        states.add(state);
        return added;
    }

    private void expand(int[] state) {
        Map<Integer, Integer> labels = new LinkedHashMap<>();
        for (int h = 0; h < hearings.size(); h++) {
            int label = h == 0 ? 0 : 1 << (h - 1);
            expander.expand(state, hearings.get(h).of(state), new Expander.Sink() {
                @Override
                public void next(int[] successor, int changed) {
                    plan.deadline().spend(1);
                    labels.merge(number(successor), label, (some, more) -> some | more);
                }

                @Override
                public void undefined() {
                    hasThrown = true;
                }
            });
        }
        graph.add(
                labels.keySet().stream().mapToInt(Integer::intValue).toArray(),
                labels.values().stream().mapToInt(Integer::intValue).toArray());
    }
}
