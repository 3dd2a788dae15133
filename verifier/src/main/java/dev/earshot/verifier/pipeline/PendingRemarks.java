package dev.earshot.verifier.pipeline;

import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.session.BranchReachabilityNotes;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.verdict.ReportNotes;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The advice and the notes that take effort, and that no proof depends on. They wait until the verdicts have passed the gate.
 *
 * @param all the verdicts on lock-step runs
 */
record PendingRemarks(
        ProofAttempt<?> attempt,
        List<ClaimReport> all,
        Predicate<ClaimReport> isAdvised,
        Optional<BranchReachabilityNotes> branches) {

    /** The claims that get advice, each with its diagnosis and next step. */
    List<ClaimReport> advised() {
        VerificationScheduler scheduler = attempt.proofs().context().scheduler;
        return scheduler.isCancelled()
                ? List.of()
                : scheduler.attempts().during(Attempt.Stage.ADVICE, () -> attempt.advised(all, isAdvised));
    }

    /** On the specification, on the branches of the code, and on what was searched. */
    ReportNotes notes(Reader reader) {
        SystemProofs<?> proofs = attempt.proofs();
        return ReportNotes.of(SpecificationNotes.of(proofs.context().system, proofs.decisions()))
                .and(branches.map(it -> it.await(place -> reader.source(proofs.context().protocol, place)))
                        .orElse(ReportNotes.NONE))
                .and(attempt.notes());
    }
}
