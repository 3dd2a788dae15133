package dev.earshot.verifier.pipeline.composition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import java.util.List;
import java.util.stream.Collectors;

/** Reads reports. */
final class ReportOutcomes {
    private ReportOutcomes() {}

    static Report verified(Protocol<?> protocol) {
        return ToyBudget.verifier().inferring(false).verify(protocol);
    }

    static List<String> claims(Report report, Class<? extends Verdict> verdict) {
        return report.claims().stream()
                .filter(it -> verdict.isInstance(it.verdict()))
                .map(Report.ClaimReport::name)
                .toList();
    }

    static long reused(Report report) {
        return report.notes().stream()
                .filter(note -> note.startsWith("the verdicts rest on the proof of"))
                .count();
    }

    static String text(Report report) {
        return report.refusals()
                + report.claims().stream()
                        .map(it -> "\n" + it.verdict().strength() + " " + it.name())
                        .collect(Collectors.joining())
                + "\n" + String.join("\n", report.notes());
    }

    static void assertProvedFromBothParts(Report report) {
        assertThat(report.exitCode()).as(text(report)).isZero();
        assertThat(reused(report)).as(text(report)).isEqualTo(2);
    }

    /** A run breaks the claim, and nothing that could rest on it is proved. */
    static Trace assertCaught(Report report, String claim) {
        assertThat(claims(report, Verdict.Refuted.class)).as(text(report)).contains(claim);
        assertThat(claims(report, Verdict.Proved.class)).as(text(report)).isEmpty();
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .map(it -> ((Verdict.Refuted) it.verdict()).trace())
                .findFirst()
                .orElseThrow();
    }
}
