package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.Report.Explored;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Model checks the proved claims on the real code, in the smallest groups that the constraints allow. */
final class ExplorationCrossCheck implements CrossCheck {
    private final Map<ProvedClaims, SmallGroupExplorations<?>> started = new HashMap<>();

    private final VerificationServices services;

    ExplorationCrossCheck(ReadProtocol<?> subject) {
        this.services = subject.services();
    }

    @Override
    public void startOnProofs(ProofProblem<?> problem, ProvedClaims claims) {
        if (claims.obstacleToRuns(services.scheduler()).isEmpty()) {
            explorations(problem, claims);
        }
    }

    private SmallGroupExplorations<?> explorations(ProofProblem<?> problem, ProvedClaims claims) {
        return started.computeIfAbsent(
                claims,
                any -> new SmallGroupExplorations<>(
                        AllowedGroups.of(problem, services),
                        claims,
                        services.options().states(),
                        services.results(),
                        () -> List.of(problem.code().ofAll(), problem.read()),
                        services.scheduler()));
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        Optional<String> obstacle = proofs.claims().obstacleToRuns(services.scheduler());
        if (obstacle.isPresent()) {
            return CheckResult.skipped(obstacle.get());
        }
        List<Explored> explored =
                explorations(proofs.problem(), proofs.claims()).await();
        coverage.setExplored(explored);
        List<String> gaps = explored.stream()
                .filter(group -> !group.whole())
                .map(group -> "not all runs were explored: " + group.text())
                .toList();
        return CheckResult.of(gaps, SmallGroupExplorations.notes(explored));
    }
}
