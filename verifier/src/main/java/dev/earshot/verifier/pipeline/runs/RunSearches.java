package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.runs.RunSearchEngine.Coverage;
import dev.earshot.verifier.pipeline.runs.RunSearchFindings.Quality;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Goal;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.SmallestGroups;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Searches runs from the initial states, first by exploration and then by each {@link RunSearch}, and collects those that break claims. For one thread
 * at a time.
 *
 * @param <P> the processes
 */
public final class RunSearches<P extends RoundProcess<?, ?>> {
    /** A sign that inference works on a false claim. */
    public enum Suspicion {
        /** A lemma is false only in a large group, which points to a wrong threshold. */
        FALSE_LEMMA,
        /** The search takes long, as it does where only a long run breaks a claim. */
        LONG_INFERENCE,
        /** No lemmas are found for a good round, as where only a long prefix keeps it from its goal. */
        OPEN_GOOD_ROUND
    }

    private final RunSearchFindings findings;
    private final RunSearchEngines<P> engines;
    private final RunSearchLimits limits;
    private final OpenClaims claims;
    private final RunSearchQueries queries;
    private final RunMinimiser minimiser;

    /** How far the first exploration has come. */
    private Coverage explored = Coverage.NONE;

    /** It is done with the groups up to this size. */
    private int largestExplored;

    /**
     * Searches that have not begun.
     *
     * @param told is given each claim that is broken, with the run, as soon as it is found
     */
    public RunSearches(
            Protocol<P> protocol,
            Instances<P> instances,
            RoundSystem system,
            SmallestGroups groups,
            VerificationServices services,
            BiConsumer<String, Trace> told) {
        VerificationScheduler scheduler = services.scheduler();
        Prover searcher = scheduler.prover(services.options().searching(), Attempt.Stage.RUNS);
        this.findings = new RunSearchFindings(told);
        this.engines = new RunSearchEngines<>(protocol, instances, system, searcher, scheduler::isCancelled, findings);
        this.limits = new RunSearchLimits(
                system, services.options(), groups.least(), services.runs(OptionalStep.LARGE_GROUPS));
        this.claims = new OpenClaims(system, findings);
        this.queries = new RunSearchQueries(engines, limits, claims, services.infers());
        this.minimiser = new RunMinimiser(engines, limits, claims);
    }

    /** By claim, a run that breaks it. */
    public Map<String, Trace> broken() {
        return findings.broken();
    }

    /** The error of a claim that has thrown in a run, unless some run refutes a claim. It may search for such a run. */
    public Optional<ProtocolException> claimError() {
        return new ClaimErrors(engines, limits, claims).unexplained();
    }

    /** The names of the claims that a run may break, as far as is known. */
    public Set<String> open() {
        return claims.open(any -> true);
    }

    /** Whether a run may break a claim, and none was found. */
    public boolean isUndecided() {
        return claims.isInDoubt() && !findings.isRefuted();
    }

    /**
     * Goes on with the first exploration, which every verification makes, unless the budget has ended it in a smaller group.
     *
     * @return the largest group that the budget let it enter
     */
    public int exploreUpTo(Set<String> names, int bound) {
        int largest = Math.min(bound, RunSearchLimits.LARGEST_EXPLORED);
        if (explored.cutAt().isEmpty()) {
            RunSearchQuery query = new RunSearchQuery(
                    Goal.BREAK,
                    claims.open(claim -> names.contains(claim.name())),
                    limits.groups(largestExplored + 1, largest),
                    limits.firstStates());
            explored = engines.search("runs/first-exploration", engines.explicit, query, Quality.MINIMAL);
        }
        largestExplored = Math.max(largestExplored, largest);
        return Math.min(largest, explored.cutAt().orElse(largest));
    }

    /** Guides the later searches by the fewest processes in a counterexample to each of these obligations. */
    public void afterCounterexamples(Map<ProofObligation, Integer> refuted) {
        claims.afterCounterexamples(refuted);
    }

    /** Guides them by the obligations that have a counterexample, or whose proof failed. */
    public void afterProofs(Map<ProofObligation, ObligationReport> failed) {
        claims.afterProofs(failed);
    }

    /** Inference has taken its time, so the last searches get smaller budgets. */
    public void afterInference() {
        queries.afterInference();
    }

    /** Goes on through the list of searches up to this one. Sampled runs are replaced by smaller ones where that is cheap. */
    public void searchThrough(RunSearch last) {
        for (RunSearch search : EnumSet.range(RunSearch.STALLED_TERMINATIONS, last)) {
            queries.make(search);
            minimiser.amongBlocks();
        }
    }

    /**
     * Makes the searches that a sign from inference calls for, ahead of their turn.
     *
     * @return whether a run breaks a claim
     */
    public boolean refutesAfter(Suspicion suspicion) {
        switch (suspicion) {
            case FALSE_LEMMA -> queries.make(RunSearch.FOUR_BLOCKS);
            case LONG_INFERENCE -> searchThrough(RunSearch.OUTAGES);
            case OPEN_GOOD_ROUND -> queries.make(RunSearch.LATE_STALLS);
        }
        return findings.isRefuted();
    }

    /** Makes the rest of the searches, and the costly ones for smaller runs. */
    public void complete() {
        searchThrough(RunSearch.THOROUGH_SAMPLE);
        minimiser.byBoundedModelChecking();
    }

    /** The searches for runs that break no claim, with the same engines. */
    public WitnessRuns witnesses() {
        return new WitnessRuns(engines, limits);
    }

    /** What was searched in vain, and which searches their budget ended. */
    public List<String> notes() {
        List<String> sampled = limitsOf(RunSearch.THOROUGH_SAMPLE);
        if (isUndecided()) {
            List<String> all = new ArrayList<>();
            sampled.forEach(how -> all.add("for the open claims, " + how));
            all.addAll(queries.coverage(RunSearch.DEEP_EXPLORATION)
                    .orElse(explored)
                    .limits());
            all.addAll(limitsOf(RunSearch.BOUNDED));
            all.addAll(limitsOf(RunSearch.THROWING_CODE));
            return all.isEmpty() ? List.of() : List.of(String.join("; ", all));
        }
        if (sampled.isEmpty() || claims.isAlgorithmWrong() || claims.goals().isEmpty()) {
            return List.of();
        }
        return List.of("for \"" + String.join("\", \"", claims.goals()) + "\", " + String.join("; ", sampled)
                + "; this is not a proof. If the refuting run is harmless, weaken the claim that it breaks;"
                + " otherwise the algorithm is wrong");
    }

    private List<String> limitsOf(RunSearch search) {
        return queries.coverage(search).orElse(Coverage.NONE).limits();
    }

    /** No invariant helps an open claim if the solver has a run against it, even one that cannot be executed. */
    public ClaimReport withUnscheduled(ClaimReport claim) {
        return engines.bounded
                .unscheduled(claim.name())
                .filter(any ->
                        claim.verdict() instanceof Verdict.Unknown || claim.verdict() instanceof Verdict.NotInductive)
                .map(why -> new Verdict.Unknown(
                        "the solver's run against it " + why,
                        Optional.empty(),
                        "",
                        "number the coordinators from 0, or use inTurn(k) for a fixed order"))
                .map(verdict -> new ClaimReport(
                        claim.name(),
                        claim.kind(),
                        claim.where(),
                        verdict,
                        claim.scope(),
                        claim.obligations().stream()
                                .map(it -> it.verdict().isGood()
                                        ? it
                                        : new ObligationReport(
                                                it.name(), it.where(), verdict, it.effort(), it.time(), it.cached()))
                                .toList()))
                .orElse(claim);
    }
}
