package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.pipeline.crosscheck.phases.CompositionCheck;
import dev.earshot.verifier.pipeline.proof.ObligationDecision;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import java.util.List;

/** Runs a {@link CompositionCheck} on the obligations that were proved with the earlier rounds of their phases. */
final class CompositionCrossCheck implements CrossCheck {
    private static final int SAMPLES = 48;

    /** How many of the obligations were compared. */
    private record Compared(int count) {}

    private final VerificationServices services;

    CompositionCrossCheck(ReadProtocol<?> subject) {
        this.services = subject.services();
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        List<ComposedObligation> proved = proofs.decisions().byObligation().values().stream()
                .filter(ObligationDecision::isProved)
                .flatMap(decision -> decision.composed().stream())
                .toList();
        if (proved.isEmpty()) {
            return CheckResult.skipped("no proof uses an earlier round");
        }
        ProofProblem<?> problem = proofs.problem();
        long seed = services.options().validationSeed();
        CompositionCheck check = new CompositionCheck(problem.system(), seed, SAMPLES);
        Compared compared = services.results()
                .of(
                        Compared.class,
                        () -> List.of(
                                problem.system(),
                                proved.stream().map(ComposedObligation::sequent).toList(),
                                seed))
                .orElse(() -> new Compared(DeepStack.call(() -> check.run(proved))));
        int left = proved.size() - compared.count();
        return CheckResult.of(
                left == 0
                        ? List.of()
                        : List.of(left + " of " + proved.size()
                                + " composed obligations would cost too much to compare with their single rounds"));
    }
}
