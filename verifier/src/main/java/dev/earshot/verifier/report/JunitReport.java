package dev.earshot.verifier.report;

import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.report.TestSuite.Case;
import dev.earshot.verifier.report.TestSuite.Kind;
import dev.earshot.verifier.report.TestSuite.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Verifications as tests, the causes of a failure first. A refuted claim is a failure, and any other cause an error, so
 * that nothing undecided passes. A claim that fails only because of one of these is skipped.
 */
final class JunitReport {
    private JunitReport() {}

    static String render(Reports reports) {
        return TestSuite.xml(reports.worstFirst().stream()
                .map(report -> suite(report, reports.replays()))
                .toList());
    }

    private static TestSuite suite(Report report, Replays replays) {
        List<Case> cases = new ArrayList<>();
        unread(report).ifPresent(cases::add);
        RootCauses causes = RootCauses.of(report);
        causes.claims().forEach(claim -> cases.add(test(report, causes, claim, replays)));
        return new TestSuite(report.className(), report.time(), report.environment(), cases);
    }

    /** A test that says why there are no others, or that some code was refused. */
    private static Optional<Case> unread(Report report) {
        if (!report.refusals().isEmpty()) {
            String all = report.refusals().stream().map(TextReport::refused).collect(Collectors.joining("\n\n"));
            String first = all.lines().findFirst().orElse("");
            return Optional.of(error("the code can be read", new Problem(Kind.ERROR, "refused", first, all)));
        }
        if (ClaimAccounting.claimsNothing(report)) {
            String text = report.details().nothingClaimed();
            return Optional.of(error("something is claimed", new Problem(Kind.ERROR, "nothing_claimed", text, text)));
        }
        return Optional.empty();
    }

    private static Case error(String name, Problem problem) {
        return new Case(name, Duration.ZERO, Optional.of(problem), "");
    }

    private static Problem problem(Report report, RootCauses causes, ClaimReport claim, Replays replays) {
        VerdictKind outcome = VerdictKind.of(claim.verdict());
        String message = claim.verdict().strength() + " (" + RootCauses.where(claim) + ")";
        return causes.consequence(claim)
                .map(consequence -> new Problem(Kind.SKIPPED, outcome.id(), message, consequence.reason()))
                .orElseGet(() -> new Problem(
                        outcome == VerdictKind.REFUTED ? Kind.FAILURE : Kind.ERROR,
                        outcome.id(),
                        message,
                        Explanation.of(report, claim, replays)));
    }

    private static Case test(Report report, RootCauses causes, ClaimReport claim, Replays replays) {
        Optional<Problem> problem =
                claim.verdict().isGood() ? Optional.empty() : Optional.of(problem(report, causes, claim, replays));
        String limits = TextReport.limits(report, claim);
        String conditions = limits.isEmpty() ? "" : ", " + limits;
        String output = claim.verdict().strength() + "   " + claim.kind() + "   " + claim.where() + conditions + "\n"
                + TextReport.obligations(report, claim) + "\n"
                + LivenessRequirements.of(report, claim)
                        .map(it -> String.join("\n", it.lines()) + "\n")
                        .orElse("");
        return new Case(claim.name(), TextReport.time(claim), problem, output);
    }
}
