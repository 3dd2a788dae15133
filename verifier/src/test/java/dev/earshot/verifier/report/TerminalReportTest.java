package dev.earshot.verifier.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.verdict.Premise;
import dev.earshot.verifier.verdict.VerdictScope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TerminalReportTest {
    private static String shortly(Report report) {
        return new TerminalReport(ReportStyle.SHORT, Replays.none()).of(report, Optional.empty())
                + ClosingSentence.of(report).map(sentence -> sentence + "\n").orElse("");
    }

    static ClaimReport proved(String name, String kind, Premise... premises) {
        VerdictScope scope = new VerdictScope(List.of(premises));
        Verdict verdict = new Verdict.Proved(scope.constraints());
        ObligationReport goal = new ObligationReport("goal", Samples.at(1), verdict, 1, Duration.ZERO, false);
        return new ClaimReport(name, kind, Samples.at(1), verdict, scope, List.of(goal));
    }

    @Test
    void short_reports_read_as_kept() {
        Golden.assertSame(
                "short.txt",
                Samples.all().stream().map(TerminalReportTest::shortly).collect(Collectors.joining("\n")));
    }

    @Test
    void the_list_and_the_sentence_each_name_a_premise_of_any_kind() {
        for (Premise.Kind kind : Premise.Kind.values()) {
            Report report = Samples.report(
                    "Vote",
                    List.of(),
                    List.of(
                            proved("agreement", "property"),
                            proved("ends", "termination", new Premise(kind, "PREMISE"))),
                    List.of());

            assertThat(ClaimList.lines(report, RootCauses.of(report)))
                    .as("%s", kind)
                    .anyMatch(line -> line.contains("PREMISE"));
            assertThat(ClosingSentence.of(report).orElseThrow())
                    .contains(kind == Premise.Kind.GOOD_ROUND ? "ends in its good rounds" : "PREMISE");
        }
    }

    @Test
    void what_the_author_did_not_write_shares_no_heading_that_lacks_its_premise() {
        Report report = Samples.report(
                "Vote",
                List.of(),
                List.of(
                        proved("defined", "definedness"),
                        proved("majority", "assumption", new Premise(Premise.Kind.ENFORCED, "most")),
                        proved("agreement", "property")),
                List.of());

        assertThat(ClaimList.lines(report, RootCauses.of(report)))
                .containsExactly(
                        "PROVED for all n",
                        "  property     agreement   ToyOneThirdRule.java:1",
                        "  also definedness",
                        "PROVED for all n, if rounds wait until \"most\"",
                        "  assumption   majority    ToyOneThirdRule.java:1");
    }

    @Test
    void an_assumption_that_can_be_met_is_not_called_proved_in_the_sentence() {
        Report report = Samples.report("Vote", List.of(), List.of(proved("no-split", "assumption")), List.of());

        assertThat(ClosingSentence.of(report)).isEmpty();
        assertThat(ClaimList.lines(report, RootCauses.of(report)).get(1)).endsWith("   can be met");
    }

    @Test
    void the_long_reports_say_too_that_an_assumption_can_only_be_met() {
        Report report = Samples.report(
                "Vote",
                List.of(),
                List.of(
                        proved("no-split", "assumption"),
                        proved("majority", "assumption", new Premise(Premise.Kind.ENFORCED, "most"))),
                List.of());
        Reports reports = Reports.of(List.of(report));

        for (String text : List.of(TextReport.summary(reports), TextReport.render(reports))) {
            assertThat(text.lines().filter(line -> line.endsWith("   can be met")))
                    .singleElement()
                    .asString()
                    .contains("no-split");
        }
    }

    @Test
    void a_heading_speaks_only_of_the_premises_that_can_be_met_under_it() {
        Report report = Samples.report(
                "Vote",
                List.of(),
                List.of(
                        proved("non-empty", "assumption"),
                        proved("three", "assumption", new Premise(Premise.Kind.CONSTRAINT, "n >= 3")),
                        proved("agreement", "property")),
                List.of());

        assertThat(ClaimList.lines(report, RootCauses.of(report))).contains("  also that \"non-empty\" can be met");
    }

    @Test
    void a_report_that_fails_has_no_sentence_on_what_is_proved() {
        assertThat(ClosingSentence.of(Samples.failing())).isEmpty();
        assertThat(ClosingSentence.of(Samples.refused())).isEmpty();
    }
}
