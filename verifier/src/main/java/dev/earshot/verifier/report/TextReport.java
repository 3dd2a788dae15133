package dev.earshot.verifier.report;

import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Report.Refusal;
import dev.earshot.verifier.SecondOpinion;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.verdict.Premise;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import dev.earshot.verifier.verdict.account.OverallOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a person reads at a terminal. */
final class TextReport {
    /** How many digits of a hash people compare. */
    private static final int SHOWN = 12;

    /** A longer name of a claim does not widen its column in a summary. */
    private static final int NAME_WIDTH = 52;

    /** Where to find what a summary leaves out. */
    static final String MORE_FINDINGS =
            "earshot verify --obligations lists every obligation, and explains each that fails";

    private TextReport() {}

    /** The causes of a failure, then a line for each claim. */
    static String summary(Reports reports) {
        return reports.all().stream()
                .map(report -> summary(
                        report, unverified(report), reports.replays(), Optional.empty(), ReportStyle.FOR_PROGRAMS))
                .collect(Collectors.joining("\n"));
    }

    /** The summary of one report, which does not explain again the claim whose run has been shown. */
    static String summary(
            Report report, String unverified, Replays replays, Optional<ClaimReport> shown, ReportStyle style) {
        RootCauses causes = RootCauses.of(report).in(style);
        StringBuilder text = opening(report, unverified);
        String explanations = causes.explanationsBesides(shown, replays);
        if (!explanations.isEmpty()) {
            text.append(explanations).append('\n');
        }
        verdicts(report, causes).forEach(line -> text.append(line).append('\n'));
        List<String> notes = new ArrayList<>(report.details().notes().forAuthors());
        if (leavesFindingsOut(report, causes)) {
            notes.add(MORE_FINDINGS);
        }
        return closing(text, report, TerminationText.ofUnclaimed(report, replays, style), notes);
    }

    /** Whether a summary explains less than the list of obligations does. */
    static boolean leavesFindingsOut(Report report, RootCauses causes) {
        return causes.explained().size() < causes.causes().size()
                || causes.causes().stream()
                        .anyMatch(cause -> Explanation.findings(report, cause, Replays.none())
                                        .size()
                                > 1);
    }

    /**
     * A line for each claim, and one for each group of consequences. A premise that no specification states is a long
     * clause and the same for many claims, so it is a footnote.
     */
    private static List<String> verdicts(Report report, RootCauses causes) {
        List<String> footnotes = new ArrayList<>();
        Columns columns = new Columns().limiting(2, NAME_WIDTH);
        for (ClaimReport claim : causes.claims()) {
            if (causes.consequence(claim).isPresent()) {
                continue;
            }
            List<String> premises = new ArrayList<>();
            premises.add(claim.scope().ofRun().conditions());
            for (Premise premise : claim.scope().implicit().premises()) {
                if (!footnotes.contains(premise.text())) {
                    footnotes.add(premise.text());
                }
                premises.add("[" + (footnotes.indexOf(premise.text()) + 1) + "]");
            }
            premises.remove("");
            columns.row(
                    claim.verdict().strength(),
                    claim.kind(),
                    claim.name(),
                    claim.where().toString(),
                    remark(claim, limits(report, claim, String.join("; ", premises))));
        }
        List<String> lines = new ArrayList<>(columns.lines());
        causes.groups().forEach(group -> lines.add(Explanation.line(group)));
        for (int i = 0; i < footnotes.size(); i++) {
            lines.add("[" + (i + 1) + "] " + footnotes.get(i));
        }
        return lines;
    }

    /** The last column of a claim's line. Without it, PROVED would say that an assumption holds. */
    private static String remark(ClaimReport claim, String limits) {
        return ClaimList.isOnlySatisfiable(claim)
                ? ClaimList.CAN_BE_MET + (limits.isEmpty() ? "" : ", " + limits)
                : limits;
    }

    /** A line for each protocol that fails, the worst first. */
    static String failures(Reports reports) {
        return reports.worstFirst().stream()
                .filter(report -> report.exitCode() != 0)
                .map(report -> Reports.FAILED + failure(report).replaceAll("\\R", " ") + "\n")
                .collect(Collectors.joining());
    }

    private static String failure(Report report) {
        Optional<SecondOpinion.Opinion> contradicted = report.secondOpinion().stream()
                .flatMap(opinion -> opinion.opinions().stream())
                .filter(each -> each.outcome() == SecondOpinion.Outcome.CONTRADICTED)
                .findFirst();
        if (contradicted.isPresent()) {
            return report.protocol() + ": the second solver contradicts the proof of "
                    + report.details().words(contradicted.get().obligation());
        }
        if (!report.refusals().isEmpty()) {
            String refuted = report.claims().stream()
                    .filter(claim -> claim.verdict() instanceof Verdict.Refuted)
                    .map(claim -> "." + claim.name() + " is REFUTED, and its code")
                    .findFirst()
                    .orElse("");
            return report.protocol() + refuted + " cannot be read: "
                    + refused(report.refusals().get(0)).lines().findFirst().orElse("");
        }
        if (ClaimAccounting.of(report).outcome() == OverallOutcome.NOTHING_CLAIMED) {
            return report.protocol() + " has no claims";
        }
        RootCauses causes = RootCauses.of(report);
        ClaimReport cause = causes.causes().get(0);
        long refuted = causes.causes().stream()
                .skip(1)
                .filter(claim -> claim.verdict() instanceof Verdict.Refuted)
                .count();
        long open = causes.causes().size() + causes.consequences().size() - 1 - refuted;
        return report.protocol() + "." + cause.name() + " (" + RootCauses.where(cause) + ") is "
                + finding(cause.verdict(), TerminationText.diagnosis(report, cause))
                + others(refuted, "refuted") + others(open, "not proved")
                + ClosingSentence.besideRefuted(report).map(it -> "; " + it).orElse("");
    }

    /** The run that blocks is another than that which refutes the claim, so only its size is named. */
    private static String finding(Verdict verdict, Optional<TerminationDiagnosis> diagnosis) {
        return diagnosis
                .filter(it -> it.answer() == TerminationDiagnosis.Answer.BLOCKS)
                .flatMap(it ->
                        it.lasso().map(run -> "REFUTED: for n=" + run.schedule().n() + ", " + it.headline()))
                .orElseGet(() -> verdict.strength()
                        + badAssignment(verdict)
                        + diagnosis.map(it -> ": " + it.headline()).orElse(""));
    }

    private static String badAssignment(Verdict verdict) {
        return verdict instanceof Verdict.Refuted refuted
                ? RunStory.placeOfBadAssignment(refuted.trace())
                        .map(place -> ", first bad assignment at " + place)
                        .orElse("")
                : "";
    }

    private static String others(long count, String state) {
        return count == 0 ? "" : "; " + Columns.count(count, "more claim") + (count == 1 ? " is " : " are ") + state;
    }

    static String render(Reports reports) {
        return reports.all().stream()
                .map(report -> protocol(report, reports.replays()))
                .collect(Collectors.joining("\n"));
    }

    private static StringBuilder opening(Report report, String unverified) {
        boolean hasGap =
                ClaimAccounting.claimsNothing(report) && !report.claims().isEmpty();
        return new StringBuilder(title(report) + "\n\n" + unverified + (hasGap ? "\n" : ""));
    }

    /** The lines that say that the code is refused, or claims nothing; empty otherwise. */
    static String unverified(Report report) {
        return ClaimAccounting.claimsNothing(report)
                ? report.details().nothingClaimed() + "\n"
                : refusals(report.refusals());
    }

    static String refusals(List<Report.Refusal> refusals) {
        return refusals.stream().map(refusal -> refused(refusal) + "\n").collect(Collectors.joining());
    }

    private static String protocol(Report report, Replays replays) {
        StringBuilder text = opening(report, unverified(report));
        claims(report).forEach(line -> text.append(line).append('\n'));
        RootCauses causes = RootCauses.of(report);
        for (ClaimReport claim : causes.claims()) {
            String explanation = Explanation.of(report, claim, replays);
            boolean isExplained =
                    !(claim.verdict() instanceof Verdict.Given) && !ClaimAccounting.isUnexamined(report, claim);
            if (!explanation.isEmpty() && isExplained) {
                text.append('\n').append(explanation);
            }
        }
        causes.groups().stream()
                .filter(group -> group.get(0).isUnexamined())
                .forEach(group ->
                        text.append('\n').append(Explanation.line(group)).append('\n'));
        return closing(
                text, report, TerminationText.ofUnclaimed(report, replays, ReportStyle.FOR_PROGRAMS), report.notes());
    }

    private static String closing(StringBuilder text, Report report, String termination, List<String> notes) {
        if (!termination.isEmpty()) {
            text.append('\n').append(termination);
        }
        List<LivenessRequirements> liveness = report.details().liveness();
        if (!liveness.isEmpty()) {
            text.append('\n');
            liveness.forEach(
                    each -> each.lines().forEach(line -> text.append(line).append('\n')));
        }
        if (!report.inferred().isEmpty()) {
            text.append("\ninferred; paste this into specify to skip inference next time:\n");
            report.inferred().forEach(statement -> text.append(statement.indent(4)));
        }
        if (!notes.isEmpty()) {
            text.append('\n');
            notes.forEach(note -> text.append("note: ").append(note).append('\n'));
        }
        report.secondOpinion()
                .ifPresent(opinion -> text.append('\n').append(secondOpinion(opinion, report.details()::words)));
        return text.toString();
    }

    /** What a second solver says: what it confirms in one line, all else in one line each. */
    static String secondOpinion(SecondOpinion opinion, UnaryOperator<String> words) {
        int trivial = opinion.count(SecondOpinion.Outcome.TRIVIAL);
        StringBuilder text = new StringBuilder("second solver: " + opinion.solver() + " confirms "
                + opinion.count(SecondOpinion.Outcome.CONFIRMED) + " of "
                + Columns.count(opinion.asked(), "proof") + ", asked about "
                + Columns.count(opinion.scripts(), "part")
                + (opinion.quantified() == 0 ? "" : ", " + opinion.quantified() + " of them with quantifiers")
                + (trivial == 0 ? "" : "; " + Columns.count(trivial, "other proof") + " needed no solver")
                + "\n");
        if (opinion.derived() + opinion.notDerived() > 0) {
            text.append("kernel: " + Columns.count(opinion.derived(), "clause") + " derived, " + opinion.notDerived()
                    + " not derived\n");
        }
        for (SecondOpinion.Opinion each : opinion.opinions()) {
            if (each.isDoubted()) {
                boolean contradicted = each.outcome() == SecondOpinion.Outcome.CONTRADICTED;
                text.append(contradicted ? "  CONTRADICTED  " : "  not confirmed  ")
                        .append(words.apply(each.obligation()))
                        .append(": ")
                        .append(each.why())
                        .append('\n');
            }
            if (each.quantified() > 0) {
                text.append("  with quantifiers  " + words.apply(each.obligation()) + ": " + each.quantified() + " of "
                        + Columns.count(each.scripts(), "part") + "\n");
            }
        }
        return text.toString();
    }

    private static String title(Report report) {
        return report.protocol() + "   " + report.className() + "   "
                + Columns.count(report.claims().size(), "claim") + ", " + work(report);
    }

    static String shortTitle(Report report) {
        return report.protocol() + "   " + work(report);
    }

    private static String work(Report report) {
        List<ObligationReport> obligations = report.claims().stream()
                .map(ClaimReport::obligations)
                .flatMap(Collection::stream)
                .toList();
        return Columns.count(obligations.size(), "obligation") + ", " + Columns.time(report.time()) + classes(report);
    }

    /** Of which class files it is, short enough for people to compare; nothing if that is not known. */
    private static String classes(Report report) {
        String hash = report.environment().getOrDefault("classes", "");
        return hash.length() < SHOWN ? "" : ", classes " + hash.substring(0, SHOWN) + origin(report);
    }

    /** As in {@code " from the catalogue"}; nothing if that is not known. */
    static String origin(Report report) {
        String origin = report.environment().get("origin");
        return origin == null ? "" : " from " + origin;
    }

    /** A refusal with its place where its text does not begin with it. */
    static String refused(Refusal refusal) {
        String text = refusal.text().stripTrailing();
        return text.startsWith(refusal.where().toString()) ? text : refusal.where() + ": " + text;
    }

    /** The rounds and premises that a verdict is limited to, as in {@code after Vote, if majority}; or empty. */
    static String limits(Report report, ClaimReport claim) {
        return limits(report, claim, claim.holdsIf());
    }

    private static String limits(Report report, ClaimReport claim, String premises) {
        return Stream.of(
                        constants(claim),
                        ClaimAccounting.rounds(report, claim),
                        premises.isEmpty() ? "" : "if " + premises)
                .filter(limit -> !limit.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** As in {@code with: eager = true}; empty if there are none, or the strength of a proof names them. */
    static String constants(ClaimReport claim) {
        List<String> constants = claim.scope().of(Premise.Kind.CONSTANT);
        return constants.isEmpty() || claim.verdict() instanceof Verdict.Proved
                ? ""
                : "with: " + String.join(", ", constants);
    }

    /**
     * What is known of a claim and under which conditions on heard-of sets, as in
     * {@code PROVED for all n, if majority}.
     */
    static String verdict(Report report, ClaimReport claim) {
        String limits = limits(report, claim);
        return claim.verdict().strength() + (limits.isEmpty() ? "" : ", " + limits);
    }

    /** Claims and, indented below each, its obligations; both aligned over the whole protocol. */
    private static List<String> claims(Report report) {
        Columns claims = new Columns();
        Columns obligations = new Columns(3, 4);
        for (ClaimReport claim : report.claims()) {
            claims.row(
                    claim.verdict().strength(),
                    claim.kind(),
                    claim.name(),
                    claim.where().toString(),
                    remark(claim, limits(report, claim)));
            claim.obligations().forEach(obligation -> row(obligations, report, claim, obligation));
        }
        Iterator<String> claimLines = claims.lines().iterator();
        Iterator<String> obligationLines = obligations.lines().iterator();
        List<String> lines = new ArrayList<>();
        for (ClaimReport claim : report.claims()) {
            lines.add(claimLines.next());
            claim.obligations().forEach(obligation -> lines.add("  " + obligationLines.next()));
        }
        return lines;
    }

    private static void row(Columns columns, Report report, ClaimReport claim, ObligationReport obligation) {
        columns.row(
                obligation.verdict().strength(),
                report.details().words(obligation.name()),
                obligation.where().toString(),
                effort(obligation.effort()),
                Columns.time(obligation.time()),
                remark(claim, obligation));
    }

    /** Why an obligation is open is told here if the run that breaks its claim takes that place below. */
    private static String remark(ClaimReport claim, ObligationReport obligation) {
        if (claim.verdict() instanceof Verdict.Refuted && obligation.verdict() instanceof Verdict.Unknown unknown) {
            return unknown.why();
        }
        return obligation.cached() ? "cached" : "";
    }

    /** The obligations of a claim, one in each line. */
    static String obligations(Report report, ClaimReport claim) {
        Columns columns = new Columns(3, 4);
        claim.obligations().forEach(obligation -> row(columns, report, claim, obligation));
        return String.join("\n", columns.lines());
    }

    private static String effort(long effort) {
        return Columns.number(effort) + " rlimit";
    }

    /** The time of the obligations together. */
    static Duration time(ClaimReport claim) {
        return claim.obligations().stream().map(ObligationReport::time).reduce(Duration.ZERO, Duration::plus);
    }
}
