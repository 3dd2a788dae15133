package dev.earshot.verifier.report;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.report.diagram.RunTable;
import dev.earshot.verifier.report.launch.LauncherScript;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The answer on a termination as a block of lines.
 *
 * <pre>
 * TERMINATION  Reluctant.all decide: the good rounds suffice if they come 3 times
 *   2 times are too few for n=3
 *   it is proved that 3 times suffice for all n
 *   next: append .times(3) to the termination at Reluctant.java:91
 * </pre>
 *
 * @hidden
 */
@Internal
@NullMarked
public final class TerminationText {
    private TerminationText() {}

    /** The answer on this claim, if it is a refuted termination that has one. */
    static Optional<TerminationDiagnosis> diagnosis(Report report, ClaimReport claim) {
        return report.details().terminations().diagnosisOf(claim.name());
    }

    /** Its block and that of the derived good rounds, or nothing. */
    static String of(Report report, ClaimReport claim, Replays replays, ReportStyle style) {
        return of(report, claim.name(), replays, style);
    }

    /** The same where no termination is claimed. */
    static String ofUnclaimed(Report report, Replays replays, ReportStyle style) {
        return of(report, TerminationDiagnosis.UNCLAIMED, replays, style);
    }

    private static String of(Report report, String claim, Replays replays, ReportStyle style) {
        TerminationAnswers answers = report.details().terminations();
        return Stream.of(
                        answers.diagnosisOf(claim).map(it -> of(report.protocol(), it, replays, style.width())),
                        answers.derivedFor(claim).map(it -> DerivedText.of(report.protocol(), it, style)))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("\n"));
    }

    /** The block, with a table of so many columns; ends in a newline. */
    public static String of(String protocol, TerminationDiagnosis diagnosis, Replays replays, int width) {
        StringBuilder text = new StringBuilder("TERMINATION  " + protocol
                + (diagnosis.isClaimed() ? "." + diagnosis.claim() : "") + ": " + diagnosis.headline() + "\n");
        diagnosis.evidence().forEach(line -> text.append(line.indent(2)));
        diagnosis.lasso().ifPresent(lasso -> text.append(RunTable.of(lasso, width)));
        diagnosis.next().ifPresent(next -> text.append("  next: ").append(next).append('\n'));
        diagnosis.lasso().flatMap(replays::command).ifPresent(command -> text.append(LauncherScript.showing(command)));
        return text.toString();
    }
}
