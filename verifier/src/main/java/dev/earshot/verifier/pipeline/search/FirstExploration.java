package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.Workers;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/**
 * The exploration of the first phases in small groups, which every verification makes. The groups of up to three
 * processes come before any proof, since most mistakes show there. The larger ones follow the short proofs, and
 * the later searches for runs go on from what it has covered. No group is explored twice for that.
 *
 * @param <P> the processes
 */
final class FirstExploration<P extends RoundProcess<?, ?>> {
    /** The largest group that is explored before the proofs begin. */
    private static final int BEFORE_PROOFS = 3;

    /**
     * That no run of the first exploration breaks a claim.
     *
     * @param largest the largest group that the budget let it enter
     */
    private record Unbroken(int largest) {}

    private final ProofProblem<P> problem;
    private final VerificationServices services;
    private final ProblemProgress progress;
    private final FutureTask<Map<String, Unbroken>> exploring;
    private final RunSearches<P> runs;

    /** The claims to explore. */
    private final Set<String> claims;

    /** Whether the exploration leaves out claims that the store has. */
    private final boolean isPartial;

    private final int largest;
    private Optional<RunSearches<P>> awaited = Optional.empty();

    /** Whether all obligations are proved, so that the larger groups only serve as a cross-check. */
    private boolean isCrossCheck;

    /** A run of the smallest groups is told only after the first one has been shown. */
    private volatile boolean tellsAtOnce;

    private FirstExploration(
            ProofProblem<P> problem, VerificationServices services, ProblemProgress progress, boolean usesStore) {
        this.problem = problem;
        this.services = services;
        this.progress = progress;
        this.runs = problem.searches(problem.system(), services, this::refuted);
        this.claims = runs.open();
        Map<String, Unbroken> stored = new LinkedHashMap<>();
        if (usesStore) {
            claims.forEach(claim -> unbroken(claim).find().ifPresent(found -> stored.put(claim, found)));
        }
        this.isPartial = claims.removeAll(stored.keySet());
        // few claims tell fewer states apart, and would be explored further than all together
        this.largest =
                stored.values().stream().mapToInt(Unbroken::largest).max().orElse(Integer.MAX_VALUE);
        this.exploring = new FutureTask<>(this::exploreLargerGroups);
    }

    /**
     * Explores the smallest groups on this thread, and shows a run that makes the algorithm wrong. The rest of the exploration
     * is not queued yet.
     */
    static <P extends RoundProcess<?, ?>> FirstExploration<P> ofSmallestGroups(
            ProofProblem<P> problem, VerificationServices services, ProblemProgress progress, FirstRefutation first) {
        FirstExploration<P> exploration =
                new FirstExploration<>(problem, services, progress, services.runs(OptionalStep.STORED_EXPLORATION));
        if (exploration.isPartial) {
            exploration.runs.exploreUpTo(exploration.claims, Math.min(BEFORE_PROOFS, exploration.largest));
            if (!exploration.hasRefuted()) {
                return exploration;
            }
            // the run that is shown must not depend on what the store has
            exploration = new FirstExploration<>(problem, services, progress, false);
        }
        exploration.exploreSmallestGroups(first);
        return exploration;
    }

    private void exploreSmallestGroups(FirstRefutation first) {
        for (int n = 1; n <= BEFORE_PROOFS; n++) {
            runs.exploreUpTo(claims, n);
            first.showIfOfGoal(runs.broken());
        }
        first.showIfAlgorithmIsWrong(runs.broken());
        runs.broken().forEach(progress::tellRefuted);
    }

    /** Whether a run breaks a claim. Ask only while the exploration is not queued. */
    boolean hasRefuted() {
        return !runs.broken().isEmpty();
    }

    /** By claim, the runs so far. Ask only while the exploration is not queued. */
    Map<String, Trace> broken() {
        return runs.broken();
    }

    /** As {@link RunSearches#claimError}. Ask only while the exploration is not queued. */
    Optional<ProtocolException> claimError() {
        Set<String> known = Set.copyOf(runs.broken().keySet());
        Optional<ProtocolException> error = runs.claimError();
        runs.broken().forEach((claim, run) -> {
            if (!known.contains(claim)) {
                progress.tellRefuted(claim, run);
            }
        });
        return error;
    }

    /** Queues the larger groups for an idle thread, once all obligations are proved. */
    void continueAsCrossCheck() {
        isCrossCheck = true;
        services.scheduler().queue(exploring);
    }

    /** Completes the exploration, and returns the searches that go on from it. */
    RunSearches<P> await() {
        if (awaited.isEmpty()) {
            awaited = Optional.of(isCrossCheck ? stored() : ofAllClaims());
        }
        return awaited.get();
    }

    /** Stores the result after a later step has proved all, unless the exploration was cut short. */
    void storeIfComplete() {
        if (!isPartial) {
            stored();
        }
    }

    private RunSearches<P> stored() {
        Map<String, Unbroken> explored = Workers.result(exploring);
        if (runs.broken().isEmpty()) {
            explored.forEach((claim, found) -> unbroken(claim).keep(found));
        }
        return runs;
    }

    /** Explores all claims, whatever the store has: what that covers guides the later searches. */
    private RunSearches<P> ofAllClaims() {
        if (!isPartial) {
            exploring.run();
            Workers.result(exploring);
            return runs;
        }
        RunSearches<P> again = problem.searches(problem.system(), services, progress::tellRefuted);
        again.exploreUpTo(again.open(), Integer.MAX_VALUE);
        return again;
    }

    private void refuted(String claim, Trace run) {
        if (tellsAtOnce) {
            progress.tellRefuted(claim, run);
        }
    }

    /** Explores the claims that the store does not have, and returns how far. */
    private Map<String, Unbroken> exploreLargerGroups() {
        tellsAtOnce = true;
        Unbroken found = new Unbroken(runs.exploreUpTo(claims, largest));
        return claims.stream().collect(Collectors.toMap(claim -> claim, claim -> found));
    }

    private TaskResultCache.Entry<Unbroken> unbroken(String claim) {
        return services.results()
                .of(Unbroken.class, claim, () -> problem.ofRuns(problem.read(), claim, services.options()));
    }
}
