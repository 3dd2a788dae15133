package dev.earshot.verifier.report;

import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.report.RootCauses.Consequence;
import java.util.List;

/**
 * Workflow commands of GitHub Actions: {@code ::error} for what is wrong, {@code ::warning} for what is undecided or
 * closes too early, and {@code ::notice} for the claims that fail only because of these.
 */
final class Annotations {
    private Annotations() {}

    static String render(Reports reports) {
        StringBuilder lines = new StringBuilder();
        for (Report report : reports.worstFirst()) {
            report.refusals()
                    .forEach(refusal -> lines.append(command(
                            "error",
                            reports.sources(),
                            reports.sources().shown(refusal.where(), report),
                            report.protocol() + " cannot be read",
                            TextReport.refused(refusal))));
            if (ClaimAccounting.claimsNothing(report)) {
                Place place = new Place(report.className(), "", 0);
                lines.append(command(
                        "error",
                        reports.sources(),
                        reports.sources().shown(place, report),
                        report.protocol() + " claims nothing",
                        report.details().nothingClaimed()));
            }
            RootCauses causes = RootCauses.of(report);
            for (ClaimReport claim : causes.causes()) {
                lines.append(command(
                        level(VerdictKind.of(claim.verdict())),
                        reports.sources(),
                        reports.sources().shown(RootCauses.where(claim), report),
                        report.protocol() + "." + claim.name() + ": "
                                + claim.verdict().strength(),
                        causes.explanation(claim, reports.replays())));
            }
            for (List<Consequence> group : causes.groups()) {
                ClaimReport cause = group.get(0).cause();
                lines.append(command(
                        "notice",
                        reports.sources(),
                        reports.sources().shown(RootCauses.where(cause), report),
                        report.protocol() + ": not proved because of \"" + cause.name() + "\"",
                        Explanation.line(group)));
            }
            for (LivenessRequirements.Warning warning : LivenessRequirements.warningsOf(report)) {
                lines.append(command(
                        "warning",
                        reports.sources(),
                        reports.sources().shown(warning.where(), report),
                        report.protocol() + ": round " + warning.round() + " can close too early",
                        warning.text()));
            }
        }
        return lines.toString();
    }

    /** How bad an outcome is, in words that SARIF and GitHub share. */
    static String level(VerdictKind outcome) {
        return outcome == VerdictKind.UNKNOWN || outcome == VerdictKind.GIVEN || outcome == VerdictKind.NOT_INDUCTIVE
                ? "warning"
                : "error";
    }

    private static String command(String level, Sources sources, Place place, String title, String message) {
        String line = place.line() > 0 ? ",line=" + place.line() : "";
        return "::" + level + " file=" + property(sources.path(place)) + line + ",title=" + property(title) + "::"
                + data(message.stripTrailing()) + "\n";
    }

    private static String data(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String property(String text) {
        return data(text).replace(":", "%3A").replace(",", "%2C");
    }
}
