package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.WitnessRuns;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.StoredRun;
import dev.earshot.verifier.prove.session.Workers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Searches the runs that show a state to be reachable: for {@code reachable} claims, and for the start of each proved
 * termination claim, which would be vacuous otherwise. While an obligation is open, the searches are short.
 *
 * @param <P> the processes
 */
final class WitnessSearches<P extends RoundProcess<?, ?>> {
    private final ProofProblem<P> problem;
    private final VerificationServices services;
    private final boolean isThorough;
    private final Map<String, Future<Optional<Trace>>> reaching = new LinkedHashMap<>();
    private final Map<String, Future<Optional<Trace>>> starting = new LinkedHashMap<>();

    /** Queues the searches. */
    WitnessSearches(ProofProblem<P> problem, VerificationServices services, ObligationDecisions decisions) {
        this.problem = problem;
        this.services = services;
        this.isThorough = decisions.areProved();
        for (GuidedClaim claim : problem.system().claims()) {
            if (claim.kind() == GuidedClaim.Kind.REACHABLE) {
                reaching.put(claim.name(), search(claim.name(), runs -> runs.reaching(claim, isThorough)));
            }
        }
        for (GoodRoundChain chain : problem.system().terminations()) {
            boolean isProved = decisions.areProved(
                    each -> each.isFoundation() || each.claim().equals(chain.name()));
            if (chain.start().isPresent() && isProved) {
                starting.put(chain.name(), search(chain.name(), runs -> runs.starting(chain)));
            }
        }
    }

    /** The search is given no other claim, so no other is in its key. */
    private Future<Optional<Trace>> search(String claim, Function<WitnessRuns, Optional<Trace>> search) {
        return services.scheduler()
                .later(
                        "runs: " + claim,
                        () -> StoredRun.of(
                                services.results()
                                        .of(
                                                StoredRun.class,
                                                claim,
                                                () -> List.of(
                                                        problem.ofRuns(problem.system(), claim, services.options()),
                                                        isThorough)),
                                problem.instances().loader()::load,
                                () -> search.apply(problem.searches(
                                                ProofProblem.only(problem.system(), claim), services, (name, run) -> {})
                                        .witnesses())));
    }

    /** By {@code reachable} claim, a run that reaches it. Waits for these searches. */
    Map<String, Trace> reached() {
        Map<String, Trace> runs = new LinkedHashMap<>();
        reaching.forEach((claim, run) -> Workers.result(run).ifPresent(trace -> runs.put(claim, trace)));
        return runs;
    }

    /** The proved termination claims whose start no run was seen to reach. Waits for these searches. */
    Set<String> unreachedStarts() {
        return starting.entrySet().stream()
                .filter(each -> Workers.result(each.getValue()).isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
