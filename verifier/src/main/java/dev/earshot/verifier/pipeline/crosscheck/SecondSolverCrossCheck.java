package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.ApiTypeFactory;
import dev.earshot.verifier.SecondOpinion;
import dev.earshot.verifier.diagnosis.ReportNotes;
import java.util.List;
import java.util.Optional;

/** Has the kernel derive the clauses of each proof, and asks the user's second solver about them. */
final class SecondSolverCrossCheck implements CrossCheck {
    private final ReadProtocol<?> subject;

    SecondSolverCrossCheck(ReadProtocol<?> subject) {
        this.subject = subject;
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        if (subject.setup().second().isEmpty()) {
            return CheckResult.skipped("no second solver was named");
        }
        if (proofs.certificates().isEmpty()) {
            return CheckResult.skipped("the proofs of a part are checked with those of its sequence");
        }
        SecondOpinion opinion = ApiTypeFactory.opinion(
                subject.scheduler().workers(),
                subject.setup().second().get(),
                proofs.context().prover,
                proofs.certificates().get());
        coverage.setSecondOpinion(opinion);
        if (opinion.count(SecondOpinion.Outcome.CONTRADICTED) > 0) {
            return new CheckResult.Contradicted("the second solver contradicts a proof", Optional.empty());
        }
        List<String> unconfirmed = opinion.opinions().stream()
                .filter(SecondOpinion.Opinion::isDoubted)
                .map(it -> '"' + it.obligation() + "\" is not confirmed: " + it.why())
                .toList();
        return CheckResult.of(unconfirmed, ReportNotes.NONE);
    }
}
