package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.results.ToldRunSearch;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tries the claims that are proved of told results on random runs, where the monitor's own code tells them. */
final class ToldResultCrossCheck implements CrossCheck {
    /** What the runs have left out, as the store keeps it. */
    private record Tried(List<String> gaps) {}

    private final VerificationServices services;

    ToldResultCrossCheck(ReadProtocol<?> subject) {
        this.services = subject.services();
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        Optional<String> obstacle = proofs.provedIfTold().isEmpty()
                ? Optional.of("no claim is proved of forwarded decisions")
                : proofs.claims().obstacleToRuns(services.scheduler());
        return obstacle.map(CheckResult::skipped)
                .orElseGet(() -> CheckResult.of(stored(proofs.problem(), proofs).gaps()));
    }

    private <P extends RoundProcess<?, ?>> Tried stored(ProofProblem<P> problem, ProofsToCheck proofs) {
        long seed = services.options().validationSeed();
        return services.results()
                .of(Tried.class, () -> List.of(problem.code().ofAll(), proofs.claims(), proofs.provedIfTold(), seed))
                .orElse(() -> {
                    ToldRunSearch<P> search = proofs.claims().toldRuns(problem, services);
                    search.against(Set.copyOf(proofs.provedIfTold()))
                            .ifPresent(run ->
                                    proofs.claims().contradict(run.protocol().orElseThrow(), run));
                    return new Tried(search.gaps());
                });
    }
}
