package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.runs.RunSearchEngine.Coverage;
import dev.earshot.verifier.pipeline.runs.RunSearchFindings.Quality;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Bounds;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Budget;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Goal;
import dev.earshot.verifier.refute.blocks.BlockBounds.Restriction;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Replaces sampled runs, which are hard to read, by smaller ones from the solver. For one thread at a time. */
final class RunMinimiser {
    /** A search among single processes gets this fraction of the effort for one search for a run. */
    private static final int SHARE_OF_FEW = 8;

    /** The same for a search among blocks. */
    private static final int SHARE_OF_BLOCKS = 4;

    private final RunSearchEngines<?> engines;
    private final RunSearchLimits limits;
    private final OpenClaims claims;
    private final RunSearchFindings findings;

    /** The claims for which a smaller run was searched among blocks. */
    private final Set<String> tried = new HashSet<>();

    RunMinimiser(RunSearchEngines<?> engines, RunSearchLimits limits, OpenClaims claims) {
        this.engines = engines;
        this.limits = limits;
        this.claims = claims;
        this.findings = engines.findings;
    }

    /** The cheap searches, once for each sampled run. */
    void amongBlocks() {
        List<String> sampled = findings.broken().keySet().stream()
                .filter(claim -> limits.affordsLargeGroups() && findings.isUnminimised(claim) && !tried.contains(claim))
                .filter(claim -> !runAgainst(claim).rounds().isEmpty())
                .toList();
        tried.addAll(sampled);
        for (String claim : sampled) {
            if (isOfFew(runAgainst(claim))) {
                shortenAmongFew(claim);
            } else {
                searchSmallestGroup(claim);
            }
        }
        // sampling stops soon after its first run against a goal, and one of that size may break the other goals
        claims.named(OpenClaims::isGoal).stream()
                .filter(sampled::contains)
                .map(this::runAgainst)
                .filter(run -> isOfFew(run) && !claims.goals().isEmpty())
                .findFirst()
                .ifPresent(run -> amongFew(
                        "runs/other-goals",
                        claims.goals(),
                        run.n(),
                        run.rounds().size(),
                        Quality.MINIMAL));
    }

    private boolean isOfFew(Schedule run) {
        return run.n() <= limits.options().largestRun();
    }

    /** Fewer rounds, and then fewer processes. */
    private void shortenAmongFew(String claim) {
        Schedule sampled = runAgainst(claim);
        String name = "smaller/single-processes";
        Coverage shorter =
                amongFew(name, Set.of(claim), sampled.n(), sampled.rounds().size() - 1, Quality.SMALLER);
        if (!shorter.equals(Coverage.INEXPRESSIBLE)) {
            for (int n = limits.least(); n < runAgainst(claim).n(); n++) {
                amongFew(name, Set.of(claim), n, runAgainst(claim).rounds().size(), Quality.SMALLER);
            }
            findings.minimised(claim);
        }
    }

    private Coverage amongFew(String name, Set<String> against, int n, int rounds, Quality quality) {
        RunSearchQuery query =
                new RunSearchQuery(Goal.BREAK, against, new Bounds(n, n, 0, rounds), limits.share(SHARE_OF_FEW));
        return engines.search(name, engines.blocks(n, Restriction.SINGLE_PROCESSES), query, quality);
    }

    /** Sampling finds a wrong fraction in some large group, which is seldom the smallest. */
    private void searchSmallestGroup(String claim) {
        Bounds bounds = limits.phases(2, Math.min(runAgainst(claim).n(), RunSearchLimits.LARGEST));
        RunSearchQuery query = new RunSearchQuery(Goal.BREAK, Set.of(claim), bounds, limits.share(SHARE_OF_BLOCKS));
        engines.search("smaller/three-blocks", engines.blocks(3, Restriction.NONE), query, Quality.SMALLEST);
    }

    /** For the claims that blocks cannot express, within one budget. Goals come first, as their runs are read first. */
    void byBoundedModelChecking() {
        List<GuidedClaim> left = limits.system().claims().stream()
                .filter(claim -> findings.isUnminimised(claim.name()))
                .sorted(Comparator.comparing(claim -> !OpenClaims.isGoal(claim)))
                .toList();
        long units = limits.options().runningTogether();
        for (GuidedClaim claim : left) {
            Schedule run = runAgainst(claim.name());
            units -= solve(
                    claim,
                    limits.solved(run.n(), run.n()).rounds(0, run.rounds().size() - 1),
                    units);
            Schedule shortest = runAgainst(claim.name());
            Bounds fewer = limits.solved(claims.fewestAgainst(claim).orElse(1), shortest.n() - 1);
            units -= solve(claim, fewer.rounds(0, shortest.rounds().size()), units);
        }
    }

    private long solve(GuidedClaim claim, Bounds bounds, long units) {
        RunSearchQuery query = new RunSearchQuery(Goal.BREAK, Set.of(claim.name()), bounds, Budget.of(units));
        return engines.search("smaller/bounded", engines.bounded, query, Quality.SMALLER)
                .effort();
    }

    private Schedule runAgainst(String claim) {
        return Objects.requireNonNull(findings.broken().get(claim)).schedule();
    }
}
