package dev.earshot.verifier.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.verdict.Diagnosis;
import dev.earshot.verifier.verdict.Example;
import dev.earshot.verifier.verdict.Premise;
import dev.earshot.verifier.verdict.VerdictScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every format tells the cause of a failure first, and briefly what follows from it. */
class RootCausesTest {
    private final Reports cascade = Reports.of(List.of(Samples.holding(), RandomReports.cascade()));

    private static Reports of(ClaimReport... claims) {
        return Reports.of(List.of(Samples.report("Vote", List.of(), List.of(claims), List.of())));
    }

    private static ClaimReport claim(String name, String kind, Verdict verdict) {
        return RandomReports.claim(name, kind, 70, verdict, verdict);
    }

    @Test
    void a_summary_reads_as_kept() {
        Reports all = Reports.of(Stream.concat(Samples.all().stream(), Stream.of(RandomReports.cascade()))
                .toList());

        Golden.assertSame("summary.txt", all.summary() + "\n" + all.failures());
        assertThat(Reports.of(List.of(Samples.holding())).failures()).isEmpty();
    }

    @Tag("medium")
    @Test
    void every_claim_that_does_not_hold_is_a_cause_or_follows_from_one_and_no_format_passes() {
        for (int seed = 0; seed < 150; seed++) {
            Report report = RandomReports.of(new Random(seed));
            RootCauses causes = RootCauses.of(report);
            Reports reports = Reports.of(List.of(report));
            boolean fails = report.exitCode() != 0;

            assertThat(Stream.concat(
                            causes.causes().stream(),
                            causes.consequences().stream().map(RootCauses.Consequence::claim)))
                    .as("seed " + seed)
                    .containsExactlyInAnyOrderElementsOf(report.claims().stream()
                            .filter(claim -> !claim.verdict().isGood())
                            .toList());
            assertThat(causes.consequences())
                    .as("seed " + seed)
                    .allMatch(each -> causes.causes().contains(each.cause()))
                    .noneMatch(each -> each.claim().verdict() instanceof Verdict.Refuted);
            assertThat(List.of(
                            !reports.failures().isEmpty(),
                            reports.annotations().matches("(?s)::(error|warning) .*"),
                            reports.render(Format.JUNIT).matches("(?s).*<(failure|error) .*")))
                    .as("seed " + seed)
                    .containsOnly(fails);
        }
    }

    @Test
    void claims_that_were_not_tried_share_one_reason() {
        Verdict untried = Samples.unknown("only mistakes were looked for");

        assertThat(of(claim("lock", "invariant", untried), claim("agreement", "property", untried))
                        .summary())
                .endsWith("""
                    UNKNOWN  Vote.agreement   ToyOneThirdRule.java:70
                      why: only mistakes were looked for
                      the same goes for 1 more claim

                    UNKNOWN   property   agreement   ToyOneThirdRule.java:70
                    UNKNOWN, like "agreement"   1 claim: "lock"
                    """);
    }

    @Test
    void an_assumption_that_nothing_satisfies_is_the_cause_of_all_that_is_vacuous() {
        Reports reports = of(
                claim("complete", "assumption", new Verdict.Vacuous("no heard-of sets satisfy it")),
                claim("validity", "invariant", new Verdict.Vacuous("the premises contradict each other")));

        assertThat(reports.summary())
                .contains("\nVACUOUS  Vote.complete ", "\nVACUOUS, like \"complete\"   1 claim: \"validity\"\n")
                .contains("satisfy it\n  open: goal   ToyOneThirdRule.java:57\n  the same goes for 1 more claim\n")
                .doesNotContain("VACUOUS  Vote.validity");
    }

    @Test
    void of_many_open_claims_the_first_is_explained_and_the_others_take_a_line_each() {
        Reports reports = of(IntStream.range(0, 14)
                .mapToObj(i -> claim("c" + i, "invariant", new Verdict.Unknown("budget", Optional.empty(), "goal")))
                .toArray(ClaimReport[]::new));

        assertThat(reports.summary().lines().filter(line -> line.startsWith("  why: ")))
                .hasSize(1);
        assertThat(reports.summary()).contains("\nUNKNOWN  Vote.c13   ToyOneThirdRule.java:70   budget\n");
        assertThat(reports.text().lines().filter(line -> line.startsWith("  why: ")))
                .hasSize(14);
    }

    @Test
    void a_line_names_the_stated_premises_and_refers_to_the_others() {
        Verdict proved = new Verdict.Proved(List.of("3f < n"));
        VerdictScope scope = new VerdictScope(List.of(
                new Premise(Premise.Kind.ASSUMPTION, "majority"),
                new Premise(Premise.Kind.FIRST_LIARS, "only the first f lie"),
                new Premise(Premise.Kind.VALUE_ORDER, "V is ordered")));
        ClaimReport claim = new ClaimReport(
                "agreement",
                "property",
                Samples.at(70),
                proved,
                scope,
                claim("", "", proved).obligations());

        assertThat(of(claim).summary()).endsWith("""
            PROVED for all n with: 3f < n   property   agreement   ToyOneThirdRule.java:70   if majority; [1]; [2]
            [1] only the first f lie
            [2] V is ordered
            """);
    }

    @Tag("medium")
    @Test
    void a_diagnosis_is_told_before_the_next_step() {
        Example state = new Example(Example.Source.MODEL, "a state with n=1", List.of(Map.of("term", "7")));
        Diagnosis diagnosis = new Diagnosis(
                Diagnosis.Cause.CLAIM, "term is free", Optional.of(state), List.of(), List.of("spec.invariant(…);"));
        ClaimReport open = claim("bound", "invariant", new Verdict.Unknown("open", Optional.empty(), "", "paste this"));
        Reports reports = of(new ClaimReport(
                open.name(),
                open.kind(),
                open.where(),
                open.verdict(),
                open.scope(),
                open.obligations(),
                Optional.of(diagnosis)));

        assertThat(reports.summary()).contains("""
              open: goal   ToyOneThirdRule.java:57
              a state with n=1:
                p0: term=7
              likelier cause: the claim; term is free
              next: paste this
                spec.invariant(…);
            """);
        JsonNode json = Schemas.tree(reports.render(Format.JSON));
        assertThat(json.at("/reports/0/claims/0/verdict/diagnosis/example/processes/0/term")
                        .asText())
                .isEqualTo("7");
        assertThat(Schemas.problems(Schemas.ours(), json)).isEmpty();
    }

    @Test
    void sarif_has_one_result_for_the_consequences_and_keeps_the_verdict_of_each() {
        JsonNode sarif = Schemas.tree(cascade.render(Format.SARIF));

        assertThat(sarif.at("/runs/0/results").findValuesAsText("ruleId"))
                .containsExactly("refuted/property", "refuted/invariant", "refuted/invariant", "consequence/claims");
        assertThat(sarif.at("/runs/0/results/3/relatedLocations")).hasSize(5);
        assertThat(sarif.at("/runs/0/invocations").findValuesAsText("text"))
                .contains("HalfRule: bound: UNKNOWN, rests on \"lock\" and \"vote\"");
        assertThat(Schemas.problems(Schemas.sarif(), sarif)).isEmpty();
    }

    @Test
    void annotations_have_one_notice_for_the_consequences() {
        assertThat(cascade.annotations().lines().map(line -> line.replaceAll(" file=.*,line=(\\d+),.*", " $1")))
                .containsExactly("::error 83", "::error 71", "::error 72", "::notice 71");
    }

    @Test
    void junit_xml_begins_with_the_cause_and_skips_the_consequences() {
        String xml = cascade.render(Format.JUNIT);

        assertThat(xml.lines()
                        .filter(line -> line.contains("<testsuite "))
                        .findFirst()
                        .orElseThrow())
                .contains("tests=\"8\" failures=\"3\" errors=\"0\" skipped=\"5\"");
        assertThat(xml.lines()
                        .filter(line -> line.contains("<testcase "))
                        .findFirst()
                        .orElseThrow())
                .contains("name=\"agreement\"");
        assertThat(xml).contains("some of which are false</skipped>");
    }
}
