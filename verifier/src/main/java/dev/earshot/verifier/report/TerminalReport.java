package dev.earshot.verifier.report;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What {@code earshot verify} prints of one protocol: the causes of a failure, the author's claims, and the notes. With
 * formulas, every lemma has a line too, and the inferred ones are given as Java.
 *
 * @hidden
 */
@Internal
@NullMarked
public record TerminalReport(ReportStyle style, Replays replays) {
    /** The refutation that is printed while the verification goes on; ends in a newline. */
    public String of(EarlyRefutation early) {
        return early.text(replays, style);
    }

    /** The refusals that are printed as soon as the code is read; ends in a newline. */
    public String of(List<Report.Refusal> refusals) {
        return TextReport.refusals(refusals);
    }

    /** The report, without the run that has been shown; ends in a newline. */
    public String of(Report report, Optional<EarlyRefutation> early) {
        return of(report, early, false);
    }

    /** The same, and without the refusals if those have been shown. */
    public String of(Report report, Optional<EarlyRefutation> early, boolean areRefusalsShown) {
        String unverified = areRefusalsShown ? "" : TextReport.unverified(report);
        Optional<ClaimReport> shown =
                early.flatMap(run -> report.claims().stream().filter(run::isOf).findFirst());
        if (style.hasFormulas()) {
            return TextReport.summary(report, unverified, replays, shown, style)
                    + report.details().notes().selfChecks();
        }
        RootCauses causes = RootCauses.of(report).in(style);
        List<String> notes = new ArrayList<>();
        LivenessRequirements.warningsOf(report).forEach(warning -> notes.add(warning.line()));
        report.details().notes().forAuthors().forEach(note -> notes.add("note: " + note));
        if (TextReport.leavesFindingsOut(report, causes)
                && causes.causes().stream().anyMatch(cause -> !(cause.verdict() instanceof Verdict.Refuted))) {
            notes.add("note: " + TextReport.MORE_FINDINGS);
        }
        return List.of(
                        TextReport.shortTitle(report) + "\n",
                        unverified,
                        causes.explanationsBesides(shown, replays),
                        lines(ClaimList.lines(report, causes)),
                        TerminationText.ofUnclaimed(report, replays, style),
                        lines(notes),
                        report.secondOpinion()
                                .map(it -> TextReport.secondOpinion(it, report.details()::words))
                                .orElse(""))
                .stream()
                .filter(paragraph -> !paragraph.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static String lines(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
