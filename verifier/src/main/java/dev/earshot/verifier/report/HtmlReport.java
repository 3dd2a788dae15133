package dev.earshot.verifier.report;

import dev.earshot.specs.engine.plumbing.PageTable;
import dev.earshot.specs.engine.plumbing.PageTable.Cell;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** One page for all protocols: what holds at a glance, then each protocol. It needs neither network nor scripts. */
final class HtmlReport {
    private final Markup page = new Markup();
    private final Reports reports;

    /** The indices of the protocols: the refuted ones, the others that do not hold, the rest. */
    private final List<Integer> order;

    private HtmlReport(Reports reports) {
        this.reports = reports;
        this.order = IntStream.range(0, reports.all().size())
                .boxed()
                .sorted(Comparator.comparingInt(i -> rank(reports.all().get(i))))
                .toList();
    }

    private static int rank(Report report) {
        return Reports.count(report.claims(), VerdictKind.REFUTED) > 0 ? 0 : report.exitCode() != 0 ? 1 : 2;
    }

    static String render(Reports reports) {
        return new HtmlReport(reports).page();
    }

    private String page() {
        summary();
        if (reports.all().size() > 1) {
            overview();
        }
        for (int i : order) {
            new HtmlProtocol(page, reports.all().get(i), reports.replays(), anchor(i)).write();
        }
        legend();
        return Page.whole(headline() + " · Earshot", page);
    }

    /** The page in a few words. */
    private String headline() {
        long good =
                reports.all().stream().filter(report -> report.exitCode() == 0).count();
        int all = reports.all().size();
        String name = reports.all().get(0).protocol();
        if (all == 1 && ClaimAccounting.claimsNothing(reports.all().get(0))) {
            return name + " claims nothing";
        }
        boolean isSelection = reports.all().stream()
                .anyMatch(report -> !ClaimAccounting.of(report)
                        .entries(ClaimStatus.DESELECTED)
                        .isEmpty());
        if (all > 1) {
            return (good == all ? "All " + all : good + " of " + all) + " algorithms hold"
                    + (isSelection ? " in the selected claims" : "");
        }
        if (good == 1) {
            return isSelection ? "The selected claims of " + name + " hold" : name + " holds";
        }
        boolean isRefuted = Reports.count(reports.all().get(0).claims(), VerdictKind.REFUTED) > 0;
        return name + (isRefuted ? " does not hold as claimed" : " is not proved");
    }

    private void summary() {
        page.open("header").line();
        page.element("p", "Earshot verification report", "class", "wordmark").line();
        page.element("h1", headline(), "class", reports.exitCode() == 0 ? "holds" : "fails")
                .line();
        page.open("ul", "class", "tiles").line();
        List<ClaimReport> claims = reports.all().stream()
                .flatMap(report -> report.claims().stream())
                .toList();
        for (VerdictKind outcome : VerdictKind.byStrength()) {
            long count = Reports.count(claims, outcome);
            if (count > 0
                    || outcome == VerdictKind.PROVED
                    || outcome == VerdictKind.REFUTED
                    || outcome == VerdictKind.UNKNOWN) {
                tile(count, outcome.title(), count == 0 ? "none" : css(outcome));
            }
        }
        var figures = reports.figures();
        if (figures.get("refused") > 0) {
            tile(figures.get("refused"), "Refused constructs", "refuted");
        }
        page.close().line();
        Duration time = reports.all().stream().map(Report::time).reduce(Duration.ZERO, Duration::plus);
        page.element(
                        "p",
                        Columns.count(claims.size(), "claim") + ", "
                                + Columns.count(figures.get("obligations"), "obligation") + ", effort "
                                + Columns.number(figures.get("effort")) + " rlimit, "
                                + Columns.number(figures.get("cached")) + " cached, " + Columns.time(time),
                        "class",
                        "muted")
                .line();
        page.close().line();
    }

    private void tile(long count, String label, String kind) {
        page.open("li", "class", "tile " + kind)
                .element("span", Columns.number(count), "class", "figure")
                .element("span", label, "class", "label")
                .close()
                .line();
    }

    private void overview() {
        List<VerdictKind> shown = shown(reports.all().stream()
                .flatMap(report -> report.claims().stream())
                .toList());
        page.open("section", "aria-labelledby", "protocols").line();
        page.element("h2", "Algorithms", "id", "protocols").line();
        List<Cell> headings = new ArrayList<>(List.of(Cell.of("Algorithm")));
        shown.forEach(outcome -> headings.add(Cell.of(outcome.title(), "number")));
        headings.add(Cell.of("Time", "number"));
        PageTable table = new PageTable("overview", Page.TEXT_SIZE, headings);
        for (int i : order) {
            table.add("", overviewRow(i, shown));
        }
        page.raw(table.html()).close().line();
    }

    private List<Cell> overviewRow(int index, List<VerdictKind> shown) {
        Report report = reports.all().get(index);
        boolean holds = report.exitCode() == 0;
        Markup name = new Markup()
                .element(
                        "span",
                        holds ? "✓ " : "✗ ",
                        "class",
                        holds ? "mark proved" : "mark refuted",
                        "aria-hidden",
                        "true")
                .element("a", report.protocol(), "href", "#" + anchor(index))
                .element("span", holds ? " (holds)" : " (does not hold)", "class", "unseen");
        List<Cell> cells = new ArrayList<>(List.of(new Cell(name.toString(), "")));
        if (!report.refusals().isEmpty() || ClaimAccounting.claimsNothing(report)) {
            cells.add(Cell.of(report.refusals().isEmpty() ? "claims nothing" : "cannot be read", "verdict refuted"));
            return cells;
        }
        for (VerdictKind outcome : shown) {
            long count = Reports.count(report.claims(), outcome);
            cells.add(Cell.of("" + count, "number " + (count == 0 ? "zero" : css(outcome))));
        }
        cells.add(Cell.of(Columns.time(report.time()), "number"));
        return cells;
    }

    private void legend() {
        page.open("footer").line();
        page.element("h2", "What the verdicts mean").line();
        page.open("dl", "class", "legend").line();
        for (VerdictKind outcome : VerdictKind.byStrength()) {
            page.open("dt")
                    .element("span", outcome.title(), "class", "badge " + css(outcome))
                    .close();
            page.element("dd", outcome.meaning()).line();
        }
        page.close().line();
        page.element(
                        "p",
                        "Every run on this page was executed by the algorithm's own code. What is unknown"
                                + " is not proved.",
                        "class",
                        "muted")
                .line();
        page.close().line();
    }

    /** The outcomes that need a column: those that occur, and at least one. */
    private static List<VerdictKind> shown(List<ClaimReport> claims) {
        return VerdictKind.byStrength().stream()
                .filter(outcome ->
                        claims.isEmpty() ? outcome == VerdictKind.PROVED : Reports.count(claims, outcome) > 0)
                .toList();
    }

    static String css(VerdictKind outcome) {
        return outcome.id().replace('_', '-');
    }

    private static String anchor(int index) {
        return "protocol-" + (index + 1);
    }

    /** How far a verdict reaches. */
    static String reach(Verdict verdict) {
        if (verdict instanceof Verdict.Proved proved) {
            return proved.reach();
        }
        if (verdict instanceof Verdict.Unknown unknown) {
            return unknown.held().map(held -> held + " only").orElse("open");
        }
        if (verdict instanceof Verdict.Given given) {
            return given.broken() ? "open" : "given " + given.others();
        }
        return VerdictKind.trace(verdict)
                .map(trace -> "n = " + trace.schedule().n())
                .orElse("premises");
    }
}
