package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.verdict.ReportNotes;
import java.util.List;
import java.util.Optional;

/** What a cross-check says of the proofs. */
public sealed interface CheckResult {
    /** What the report says of the check. */
    ReportNotes notes();

    /** The check did all that it sets out to do, and found no fault. */
    record Passed(ReportNotes notes) implements CheckResult {}

    /**
     * The check found no fault, but left something out, perhaps everything. The proofs stand.
     *
     * @param reason why something was left out
     * @param notes what the report says of that; nothing if the check was {@linkplain #skipped skipped}
     */
    record Partial(String reason, ReportNotes notes) implements CheckResult {}

    /**
     * The check found a fault of Earshot or of a solver. No claim is reported as proved.
     *
     * @param error the evidence, with which the verification ends; empty if the report has a place for the evidence
     */
    record Contradicted(String reason, Optional<AssertionError> error) implements CheckResult {
        Contradicted(AssertionError error) {
            this(String.valueOf(error.getMessage()), Optional.of(error));
        }

        @Override
        public ReportNotes notes() {
            return ReportNotes.NONE;
        }
    }

    /** The result of a check that has run and found no fault: partial, if it has left these things out. */
    static CheckResult of(List<String> gaps, ReportNotes notes) {
        return gaps.isEmpty() ? new Passed(notes) : new Partial(String.join("; ", gaps), notes);
    }

    /** The result of a check whose only notes are on what it has left out. */
    static CheckResult of(List<String> gaps) {
        return of(gaps, ReportNotes.NONE.andSelfChecks(gaps));
    }

    /** The result of a check that had nothing to try. The report gets no note on it. */
    static CheckResult skipped(String reason) {
        return new Partial(reason, ReportNotes.NONE);
    }
}
