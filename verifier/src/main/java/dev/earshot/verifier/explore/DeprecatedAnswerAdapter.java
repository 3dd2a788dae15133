package dev.earshot.verifier.explore;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Converts the answers of a search to the deprecated types. They have no verdict "not refuted", so that becomes
 * "undecided", never "holds".
 *
 * @deprecated serves only the deprecated methods of {@link Explorer}
 */
@Deprecated(since = "0.2.0")
@NullMarked
final class DeprecatedAnswerAdapter {
    private DeprecatedAnswerAdapter() {}

    static Exploration of(dev.earshot.verifier.explore.answer.Exploration found) {
        var all = found.summary();
        var counts = all.tally();
        Exploration.Summary summary = new Exploration.Summary(
                all.protocol(),
                all.strength(),
                new Tally(
                        counts.states(),
                        counts.orbits(),
                        counts.transitions(),
                        counts.nodes(),
                        counts.byRound(),
                        counts.localStates()),
                all.claims().stream()
                        .map(it -> new ClaimResult(it.claim(), it.where(), of(it.outcome()), it.rounds()))
                        .toList(),
                all.notes(),
                all.time());
        if (found instanceof dev.earshot.verifier.explore.answer.Exploration.Holds) {
            return new Exploration.Holds(summary);
        }
        if (found instanceof dev.earshot.verifier.explore.answer.Exploration.Refuted refuted) {
            return new Exploration.Refuted(
                    summary,
                    refuted.counterexamples().stream()
                            .map(it -> new Counterexample(it.claim(), it.trace()))
                            .toList());
        }
        if (found instanceof dev.earshot.verifier.explore.answer.Exploration.Unreached unreached) {
            return new Exploration.Unreached(summary, unreached.unreached());
        }
        if (found instanceof dev.earshot.verifier.explore.answer.Exploration.NotRefuted partial) {
            return new Exploration.Exhausted(summary, String.join("; ", partial.limits()), 0, "");
        }
        var exhausted = (dev.earshot.verifier.explore.answer.Exploration.Exhausted) found;
        return new Exploration.Exhausted(summary, exhausted.why(), exhausted.frontier(), exhausted.grows());
    }

    private static ClaimResult.Outcome of(dev.earshot.verifier.explore.answer.ClaimResult.Outcome outcome) {
        return switch (outcome) {
            case HOLDS -> ClaimResult.Outcome.HOLDS;
            case REFUTED -> ClaimResult.Outcome.REFUTED;
            case REACHED -> ClaimResult.Outcome.REACHED;
            case NOT_REACHED -> ClaimResult.Outcome.NOT_REACHED;
            case NOT_REFUTED, UNDECIDED -> ClaimResult.Outcome.UNDECIDED;
        };
    }

    static Induction of(dev.earshot.verifier.explore.answer.Induction found) {
        var all = found.summary();
        Induction.Summary summary = new Induction.Summary(
                all.protocol(), all.strength(), all.domains(), all.candidates(), all.states(), all.steps(), all.time());
        if (found instanceof dev.earshot.verifier.explore.answer.Induction.Kept) {
            return new Induction.Kept(summary);
        }
        if (found instanceof dev.earshot.verifier.explore.answer.Induction.Broken it) {
            return new Induction.Broken(
                    summary,
                    it.claim(),
                    it.fields(),
                    it.round(),
                    it.coordinator(),
                    it.state(),
                    it.heard(),
                    it.coins(),
                    it.after());
        }
        return new Induction.Exhausted(
                summary, ((dev.earshot.verifier.explore.answer.Induction.Exhausted) found).why());
    }

    static FairCycle of(dev.earshot.verifier.explore.answer.FairCycle found) {
        if (found instanceof dev.earshot.verifier.explore.answer.FairCycle.None none) {
            return new FairCycle.None(none.states(), none.transitions(), none.notes());
        }
        if (found instanceof dev.earshot.verifier.explore.answer.FairCycle.Found cycle) {
            return new FairCycle.Found(cycle.trace(), cycle.start(), cycle.notes());
        }
        return new FairCycle.Undecided(
                ((dev.earshot.verifier.explore.answer.FairCycle.Undecided) found).why(), found.notes());
    }

    static StateGraph of(dev.earshot.verifier.explore.answer.StateGraph graph) {
        List<StateGraph.Node> nodes = graph.nodes().stream()
                .map(it -> new StateGraph.Node(
                        it.rounds(), it.place(), it.more(), it.values(), it.parent(), it.heard(), it.throwing()))
                .toList();
        return new StateGraph(graph.fields(), graph.perPhase(), graph.renamed(), nodes, graph.edges());
    }
}
