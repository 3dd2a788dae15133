package dev.earshot.verifier.explore.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Transfers the results of a search with arbitrary sender order, or with only the order of ballots, to real runs.
 * Claims that hold of all its states hold of runs. Reachability must be confirmed on real runs, which are searched to the same
 * depth.
 *
 * @param <P> the process
 */
final class RunsOfAnyOrder<P extends RoundProcess<?, ?>> {
    private final SearchSpace<P> plan;
    private final Search<P> search;
    private final List<GoodPhaseSearch.Found<P>> goodPhases;

    /**
     * Takes what was found with senders in any order; no claim was found false.
     *
     * @throws Refinement if one of good phases was
     */
    RunsOfAnyOrder(SearchSpace<P> plan, Search<P> search, List<GoodPhaseSearch.Found<P>> goodPhases) {
        this.plan = plan;
        this.search = search;
        this.goodPhases = goodPhases;
        for (GoodPhaseSearch.Found<P> found : goodPhases) {
            if (!found.holds()) {
                throw falseBeyondRuns(plan, found.name());
            }
        }
    }

    static Refinement falseBeyondRuns(SearchSpace<?> plan, String claim) {
        if (plan.ballots() != null) {
            return new Refinement(Refinement.What.BALLOTS, "their order alone does not show \"" + claim + "\"");
        }
        return new Refinement(
                Refinement.What.NO_SYMMETRY, "\"" + claim + "\" is false if senders are not ordered by name");
    }

    /**
     * What holds of runs.
     *
     * @throws Refinement if runs do not reach in as few rounds what is reached with senders in any order
     */
    Searches.Done<P> done() {
        SearchSpace<P> runs = plan.ofRuns(roundsToReach());
        Search<P> reaching = new Search<>(runs, search.scale());
        Optional<String> stopped = reaching.run();
        if (stopped.isPresent()) {
            return new Searches.Done<>(plan, search, reaching.findings(), stopped, List.of());
        }
        for (int i = 0; i < plan.setup().claims().size(); i++) {
            int depth = search.findings().depth(i);
            if (depth != Findings.NEVER && depth != reaching.findings().depth(i)) {
                throw notReached(plan.setup().claims().get(i).name());
            }
        }
        return new Searches.Done<>(plan, search, reaching.findings(), stopped, met(Searches.follow(runs, reaching)));
    }

    private int roundsToReach() {
        int most = 0;
        for (int i = 0; i < plan.setup().claims().size(); i++) {
            boolean reached = plan.setup().claims().get(i).kind() == Claim.Kind.REACHABLE
                    && search.findings().depth(i) != Findings.NEVER;
            most = reached ? Math.max(most, search.findings().depth(i)) : most;
        }
        return most;
    }

    /** Good phases hold in any order; that their conditions can be met is seen in runs. */
    private List<GoodPhaseSearch.Found<P>> met(List<GoodPhaseSearch.Found<P>> inRuns) {
        List<GoodPhaseSearch.Found<P>> found = new ArrayList<>();
        for (int i = 0; i < goodPhases.size(); i++) {
            GoodPhaseSearch.Found<P> it = goodPhases.get(i);
            if (it.met() && !inRuns.get(i).met()) {
                throw notReached(it.name());
            }
            found.add(it);
        }
        return found;
    }

    private Refinement notReached(String claim) {
        if (plan.ballots() != null) {
            return falseBeyondRuns(plan, claim);
        }
        return new Refinement(
                Refinement.What.NO_SYMMETRY,
                "\"" + claim + "\" is reached this early only if senders are not ordered by name");
    }
}
