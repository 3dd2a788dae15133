package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.SecondOpinion;
import dev.earshot.verifier.SecondSolver;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.prove.smt.Certificate;
import dev.earshot.verifier.prove.smt.ProofEvidence;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Has the kernel derive the clauses of each proof, and asks the user's second solver about them. */
final class SecondSolverCrossCheck implements CrossCheck {
    private final ReadProtocol<?> subject;

    SecondSolverCrossCheck(ReadProtocol<?> subject) {
        this.subject = subject;
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        if (subject.services().setup().second().isEmpty()) {
            return CheckResult.skipped("no second solver was named");
        }
        if (proofs.certificates().isEmpty()) {
            return CheckResult.skipped("the proofs of a part are checked with those of its sequence");
        }
        SecondOpinion opinion = opinion(
                subject.scheduler().workers(),
                subject.services().setup().second().get(),
                proofs.problem().prover(),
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

    /** What a second solver says of these proofs. */
    private static SecondOpinion opinion(
            Workers workers, SecondSolver solver, Prover prover, Map<ProofObligation, Certificate> proofs) {
        List<SecondOpinion> opinions = workers.all(
                List.copyOf(proofs.entrySet()),
                proof -> "second solver: " + proof.getKey().name(),
                proof -> opinion(solver, prover, proof.getKey(), proof.getValue()));
        return SecondOpinion.joined(solver.name(), opinions);
    }

    private static SecondOpinion opinion(
            SecondSolver solver, Prover prover, ProofObligation obligation, Certificate certificate) {
        try {
            return SecondOpinion.of(solver, obligation.name(), ProofEvidence.of(prover, certificate));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the verification was interrupted", e);
        }
    }
}
