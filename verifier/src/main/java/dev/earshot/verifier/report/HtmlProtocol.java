package dev.earshot.verifier.report;

import dev.earshot.specs.engine.plumbing.PageTable;
import dev.earshot.specs.engine.plumbing.PageTable.Cell;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Report.RoundReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.verdict.DerivedRounds;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The section of one protocol: the verdicts of all claims, then why claims fail, the gravest first. */
final class HtmlProtocol {
    private final Markup page;
    private final Report report;
    private final Replays replays;
    private final String anchor;
    private final RootCauses causes;

    HtmlProtocol(Markup page, Report report, Replays replays, String anchor) {
        this.page = page;
        this.report = report;
        this.replays = replays;
        this.anchor = anchor;
        this.causes = RootCauses.of(report);
    }

    void write() {
        page.open("section", "aria-labelledby", anchor, "class", "protocol").line();
        page.element("h2", report.protocol(), "id", anchor).line();
        page.open("p", "class", "muted").element("code", report.className());
        page.text(TextReport.origin(report) + " · " + Columns.time(report.time()));
        Report.Validation validation = report.validation();
        if (validation.random() > 0) {
            page.text(" · relations compared with the running code in " + Columns.number(validation.random())
                    + " random cases and " + validation.aimed() + " made for branches");
        }
        page.close().line();
        ClosingSentence.of(report)
                .ifPresent(sentence ->
                        page.element("p", sentence, "class", "finding proved").line());
        refusals();
        if (!report.claims().isEmpty()) {
            claims();
        }
        causes.causes().forEach(this::findings);
        termination(TerminationDiagnosis.UNCLAIMED, anchor + "-termination");
        LivenessRequirements.warningsOf(report).forEach(this::warning);
        if (!report.inferred().isEmpty()) {
            page.element("h3", "Inferred, to paste into specify");
            page.element("pre", String.join("\n", report.inferred())).line();
        }
        if (!report.notes().isEmpty()) {
            page.element("h3", "Notes").open("ul");
            report.notes().forEach(note -> page.element("li", note));
            page.close().line();
        }
        report.secondOpinion().ifPresent(opinion -> {
            page.element("h3", "A second solver");
            TextReport.secondOpinion(opinion, report.details()::words)
                    .lines()
                    .forEach(line -> page.element("p", line.strip()));
        });
        witnesses();
        obligations();
        if (!report.relations().isBlank()) {
            details("Relations read from the code");
            page.element("pre", report.relations().stripTrailing()).close().line();
        }
        environment();
        page.close().line();
    }

    private void refusals() {
        if (ClaimAccounting.claimsNothing(report)) {
            page.element("p", report.details().nothingClaimed(), "class", "finding refuted")
                    .line();
        }
        if (!report.refusals().isEmpty()) {
            page.open("article", "class", "finding refuted");
            page.element("h3", "The code cannot be read, so nothing was verified")
                    .line();
            report.refusals()
                    .forEach(refusal ->
                            page.element("pre", TextReport.refused(refusal)).line());
            page.close().line();
        }
    }

    private void warning(LivenessRequirements.Warning warning) {
        String css = HtmlReport.css(VerdictKind.UNKNOWN);
        page.open("article", "class", "finding " + css).line();
        page.open("h3").element("span", "Warning", "class", "badge " + css);
        page.text(" Round " + warning.round() + " can close too early").close();
        page.open("p", "class", "muted")
                .element("code", warning.where().toString())
                .close();
        page.element("p", warning.text()).close().line();
    }

    private void claims() {
        page.open("div", "class", "table")
                .open("table", "class", "claims", "aria-label", "Claims of " + report.protocol())
                .open("thead")
                .open("tr");
        page.element("th", "Verdict", "scope", "col").element("th", "Claim", "scope", "col");
        page.close().close().line();
        page.open("tbody").line();
        causes.claims().forEach(this::row);
        page.close().close().close().line();
    }

    private void row(ClaimReport claim) {
        VerdictKind outcome = VerdictKind.of(claim.verdict());
        Optional<RootCauses.Consequence> consequence = causes.consequence(claim);
        page.open("tr").open("td").element("span", outcome.title(), "class", "badge " + HtmlReport.css(outcome));
        page.element("span", HtmlReport.reach(claim.verdict()), "class", "where")
                .close();
        page.open("th", "scope", "row");
        if (outcome.isGood()) {
            page.element("span", claim.name(), "class", "name");
        } else {
            String cause = anchor(consequence.map(RootCauses.Consequence::cause).orElse(claim));
            page.element("a", claim.name(), "class", "name", "href", "#" + cause);
        }
        page.element("span", claim.kind() + " · " + claim.where(), "class", "where");
        String limits = TextReport.limits(report, claim);
        if (!limits.isEmpty()) {
            page.element("span", limits, "class", "condition");
        }
        LivenessRequirements.of(report, claim).stream()
                .flatMap(liveness -> liveness.remarks().stream())
                .forEach(remark -> page.element("span", remark, "class", "condition"));
        TerminationText.diagnosis(report, claim)
                .ifPresent(it -> page.element(
                        "a", it.headline(), "class", "condition", "href", "#" + anchor(claim) + "-answer"));
        consequence.ifPresent(it -> page.element("span", it.reason(), "class", "condition"));
        page.close().close().line();
    }

    private String anchor(ClaimReport claim) {
        return anchor + "-claim-" + (report.claims().indexOf(claim) + 1);
    }

    private void findings(ClaimReport claim) {
        List<Explanation.Finding> findings = Explanation.findings(report, claim, replays);
        for (int i = 0; i < findings.size(); i++) {
            Explanation.Finding finding = findings.get(i);
            VerdictKind outcome = VerdictKind.of(finding.verdict());
            String id = anchor(claim) + (i == 0 ? "" : "-" + (i + 1));
            page.open("article", "class", "finding " + HtmlReport.css(outcome), "id", id)
                    .line();
            page.open("h3").element("span", outcome.title(), "class", "badge " + HtmlReport.css(outcome));
            page.text(" " + finding.name()).close();
            page.open("p", "class", "muted").element("code", finding.where().toString());
            page.text(" · " + outcome.meaning()).close().line();
            reason(finding.verdict());

            advice(finding);
            VerdictKind.trace(finding.verdict())
                    .ifPresent(trace -> Page.run(page, trace, rounds(), finding.claim(), id + "-run"));
            formulas(VerdictKind.parts(finding.verdict()));
            finding.replay().ifPresent(this::replay);
            page.close().line();
        }
        termination(claim.name(), anchor(claim) + "-answer");
    }

    private void termination(String claim, String id) {
        report.details().terminations().diagnosisOf(claim).ifPresent(it -> termination(it, id));
        report.details().terminations().derivedFor(claim).ifPresent(it -> derived(it, id + "-derived"));
    }

    private void derived(DerivedRounds derived, String id) {
        page.open("article", "class", "finding", "id", id).line();
        page.element("h3", report.protocol() + " " + derived.headline()).open("ol");
        derived.rounds().forEach(round -> page.element("li", round.name() + ": " + round.condition()));
        page.close().line();
        derived.remarks().forEach(remark -> page.element("p", remark).line());
        page.element("p", "To claim them, add these imports:").element("pre", DerivedRounds.imports());
        page.element("p", "Then paste this into specify:");
        page.element("pre", derived.java()).line();
        DerivedText.ofWeakenings(derived).ifPresent(summary -> {
            details(summary);
            for (int i = 0; i < derived.weakenings().size(); i++) {
                DerivedRounds.WeakerRounds weaker = derived.weakenings().get(i);
                String run = id + "-" + (i + 1);
                page.element("p", weaker.change() + ": " + DerivedText.ofRun(weaker))
                        .line();
                weaker.run().ifPresent(trace -> Page.run(page, trace, rounds(), weaker.change(), run));
            }
            page.close().line();
        });
        page.close().line();
    }

    private void termination(TerminationDiagnosis diagnosis, String id) {
        page.open("article", "class", "finding", "id", id).line();
        page.element(
                        "h3",
                        (diagnosis.isClaimed() ? diagnosis.claim() : report.protocol()) + ": " + diagnosis.headline())
                .open("ul");
        diagnosis.evidence().forEach(line -> page.element("li", line));
        page.close().line();
        diagnosis
                .next()
                .ifPresent(next -> page.element("p", "Next: " + next + ".").line());
        diagnosis.lasso().ifPresent(lasso -> Page.run(page, lasso, rounds(), diagnosis.claim(), id + "-run"));
        diagnosis.lasso().flatMap(replays::command).ifPresent(this::replay);
        page.close().line();
    }

    private void replay(String command) {
        page.open("p", "class", "replay")
                .text("Run it again: ")
                .element("code", command)
                .close()
                .line();
    }

    private void formulas(List<Verdict.FalsePart> parts) {
        if (parts.isEmpty()) {
            return;
        }
        details("What is false, as a formula");
        parts.forEach(part -> page.open("p", "class", "false-part")
                .text(Explanation.part(part) + " ")
                .element("code", part.where().toString())
                .close()
                .line());
        page.close().line();
    }

    private void advice(Explanation.Finding finding) {
        finding.diagnosis().ifPresent(it -> code(it.lines()));
        Explanation.hint(finding.verdict())
                .ifPresent(hint -> page.element("p", "Next: " + hint + ".").line());
        finding.diagnosis().ifPresent(it -> code(it.paste()));
    }

    private void code(List<String> lines) {
        if (!lines.isEmpty()) {
            page.element("pre", String.join("\n", lines)).line();
        }
    }

    private void reason(Verdict verdict) {
        if (verdict instanceof Verdict.Unknown unknown) {
            page.open("p").text(unknown.why()).close();
            Explanation.bounded(unknown).ifPresent(held -> page.element("p", held));
            if (!unknown.leaf().isBlank()) {
                page.element("p", "What could not be proved:")
                        .element("pre", unknown.leaf().strip());
            }
        } else if (verdict instanceof Verdict.Given given) {
            page.open("p").text(Explanation.resting(given)).close();
        } else if (verdict instanceof Verdict.Vacuous vacuous) {
            page.open("p").text(vacuous.why()).close();
        }
    }

    private List<String> rounds() {
        return report.rounds().stream().map(RoundReport::name).toList();
    }

    private void witnesses() {
        for (ClaimReport claim : report.claims()) {
            if (claim.verdict() instanceof Verdict.Witnessed witnessed) {
                details("Reached: " + claim.name());
                Page.run(page, witnessed.trace(), rounds(), claim.name(), anchor(claim) + "-run");
                replays.command(claim.verdict())
                        .ifPresent(command -> page.open("p", "class", "replay")
                                .text("Run it again: ")
                                .element("code", command)
                                .close());
                page.close().line();
            }
        }
    }

    private void obligations() {
        long count = report.claims().stream()
                .mapToLong(claim -> claim.obligations().size())
                .sum();
        if (count == 0) {
            return;
        }
        details(Columns.count(count, "obligation"));
        List<Cell> headings = List.of(
                Cell.of("Obligation"),
                Cell.of("Place"),
                Cell.of("Verdict"),
                Cell.of("Effort (rlimit)", "number"),
                Cell.of("Time", "number"));
        PageTable table = new PageTable("obligations", Page.TEXT_SIZE, headings);
        for (ClaimReport claim : report.claims()) {
            if (!claim.obligations().isEmpty()) {
                table.add("claim", List.of(Cell.of(claim.name())));
                claim.obligations().forEach(obligation -> table.add("", cells(obligation)));
            }
        }
        page.raw(table.html()).close().line();
    }

    private List<Cell> cells(ObligationReport obligation) {
        String kind = HtmlReport.css(VerdictKind.of(obligation.verdict()));
        return List.of(
                Cell.of(report.details().words(obligation.name())),
                new Cell(
                        new Markup()
                                .element("code", obligation.where().toString())
                                .toString(),
                        ""),
                Cell.of(obligation.verdict().strength(), "verdict " + kind),
                Cell.of(Columns.number(obligation.effort()), "number"),
                Cell.of(obligation.cached() ? "cached" : Columns.time(obligation.time()), "number"));
    }

    private void environment() {
        if (report.environment().isEmpty()) {
            return;
        }
        details("Environment");
        page.open("dl", "class", "environment");
        for (Map.Entry<String, String> entry : report.environment().entrySet()) {
            page.element("dt", entry.getKey()).element("dd", entry.getValue()).line();
        }
        page.close().close().line();
    }

    private void details(String summary) {
        page.open("details").element("summary", summary).line();
    }
}
