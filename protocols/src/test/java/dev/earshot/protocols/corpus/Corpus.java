package dev.earshot.protocols.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.junit.Verification;

/** Checks algorithms that a release has proved, outside the catalogue. None is ever removed or made easier. */
final class Corpus {
    /** Few, because translation validation has a test of its own. */
    private static final int VALIDATION_CASES = 20;

    private Corpus() {}

    /** Every claim is proved with the usual budgets. */
    static void assertProved(Protocol<?> protocol) {
        Verification.of(verified(protocol)).assertProved();
    }

    /** Some obligation has a counterexample that the code has executed. */
    static void assertNotProved(Protocol<?> twin) {
        Report report = verified(twin);

        assertThat(report.exitCode()).isNotZero();
        assertThat(report.claims())
                .extracting(Report.ClaimReport::verdict)
                .anyMatch(verdict -> verdict instanceof Verdict.Refuted || verdict instanceof Verdict.NotInductive);
    }

    private static Report verified(Protocol<?> protocol) {
        return new Verifier(Options.usual().validating(VALIDATION_CASES), Progress.none(), Reader.create())
                .verify(protocol);
    }
}
