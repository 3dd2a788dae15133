package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.Report.Explored;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Model checks the proved claims on the real code, in the smallest groups that the constraints allow. */
final class ExplorationCrossCheck implements CrossCheck {
    private final Map<ProvedClaims, SmallGroupExplorations<?>> started = new HashMap<>();

    @Override
    public void startOnProofs(ObligationContext<?> context, ProvedClaims claims) {
        if (claims.obstacleToRuns(context.scheduler).isEmpty()) {
            explorations(context, claims);
        }
    }

    private SmallGroupExplorations<?> explorations(ObligationContext<?> context, ProvedClaims claims) {
        return started.computeIfAbsent(
                claims,
                any -> new SmallGroupExplorations<>(
                        AllowedGroups.of(context),
                        claims,
                        context.options.states(),
                        context.results,
                        () -> List.of(context.code.ofAll(), context.read),
                        context.scheduler));
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        Optional<String> obstacle = proofs.claims().obstacleToRuns(proofs.context().scheduler);
        if (obstacle.isPresent()) {
            return CheckResult.skipped(obstacle.get());
        }
        List<Explored> explored =
                explorations(proofs.context(), proofs.claims()).await();
        coverage.setExplored(explored);
        List<String> gaps = explored.stream()
                .filter(group -> !group.whole())
                .map(group -> "not all runs were explored: " + group.text())
                .toList();
        return CheckResult.of(gaps, SmallGroupExplorations.notes(explored));
    }
}
