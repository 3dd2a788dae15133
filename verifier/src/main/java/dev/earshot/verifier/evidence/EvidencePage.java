package dev.earshot.verifier.evidence;

import dev.earshot.specs.engine.encoding.EncodedText;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.pipeline.proof.ClaimKind;
import dev.earshot.verifier.tla.Check;
import dev.earshot.verifier.tla.TlaExport;
import dev.earshot.verifier.verdict.DerivedRounds;
import dev.earshot.verifier.verdict.Premise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The README of the evidence, in Markdown: what is claimed, how to check it, and what each check still trusts. */
final class EvidencePage {
    private final Report report;
    private final TlaExport tla;
    private final SmtFiles smt;
    private final StringBuilder page = new StringBuilder();

    EvidencePage(Report report, TlaExport tla, SmtFiles smt) {
        this.report = report;
        this.tla = tla;
        this.smt = smt;
    }

    String text(List<Path> sources) {
        paragraph("# Evidence for " + plain(report.protocol()));
        paragraph(
                "Earshot has verified this algorithm in the Heard-Of model. The folder lets you check the result without Earshot.");
        verdicts();
        goodRounds();
        invariants();
        modules();
        scripts();
        sources(sources);
        return page.toString().stripTrailing() + "\n";
    }

    private void verdicts() {
        paragraph("## Verdicts");
        report.refusals().forEach(refusal -> code("text", refusal.text()));
        table(report.claims());
        report.notes().stream()
                .filter(it -> !report.details().notes().ofSelfChecks().contains(it))
                .forEach(it -> paragraph("Note: " + plain(it)));
    }

    private void table(List<Report.ClaimReport> claims) {
        table(
                List.of("claim", "kind", "stated at", "verdict", "if"),
                claims.stream()
                        .map(it -> List.of(
                                plain(it.name()),
                                plain((it.kind() + " " + ClaimAccounting.rounds(report, it)).strip()),
                                plain(it.where().toString()),
                                plain(it.verdict().strength())
                                        + (ClaimAccounting.isOnlyOfComputedResults(report, it)
                                                ? ", not of forwarded decisions"
                                                : ""),
                                plain(it.holdsIf())))
                        .toList());
    }

    private void goodRounds() {
        paragraph("## Good rounds");
        List<Report.ClaimReport> stated = report.claims().stream()
                .filter(it -> it.kind().equals(ClaimKind.TERMINATION.id()))
                .toList();
        for (Report.ClaimReport claim : stated) {
            paragraph(plain(claim.name() + ": " + claim.verdict().strength() + "."));
            list("1. ", claim.scope().of(Premise.Kind.GOOD_ROUND));
        }
        List<DerivedRounds> derived = report.details().terminations().derived();
        for (DerivedRounds rounds : derived) {
            paragraph(plain("Derived: the algorithm " + rounds.headline() + "."));
            list(
                    "1. ",
                    rounds.rounds().stream()
                            .map(it -> it.name() + ": " + it.condition())
                            .toList());
            list("* ", rounds.remarks());
            code("java", rounds.java());
        }
        if (stated.isEmpty() && derived.isEmpty()) {
            paragraph("None are claimed or derived, so nothing here says that the algorithm terminates.");
        }
    }

    private void invariants() {
        paragraph("## Invariants");
        paragraph("The verdicts above include those of all invariants.");
        if (!report.inferred().isEmpty()) {
            paragraph("Earshot has inferred these:");
            code("java", String.join("\n", report.inferred()));
        }
    }

    private void modules() {
        paragraph("## Check small groups with TLC");
        if (!tla.checks().isEmpty()) {
            paragraph(
                    "This trusts that the module in `tla` is the Java, which you can compare. It says nothing of larger instances."
                            + " Put `tla2tools.jar` of the TLA+ tools into that folder, and run there:");
            code(
                    "sh",
                    tla.checks().stream()
                            .map(it -> "java -cp tla2tools.jar tlc2.TLC -config " + it.configuration() + ".cfg "
                                    + it.module() + ".tla")
                            .collect(Collectors.joining("\n")));
            table(
                    List.of("configuration", "checks", "instance", "TLC should report"),
                    tla.checks().stream()
                            .map(it -> List.of(
                                    "`" + it.configuration() + ".cfg`",
                                    plain(it.claim().orElse("all claims in " + it.module() + ".tla")),
                                    plain(it.instance()),
                                    expected(it)))
                            .toList());
            paragraph("Never exported: " + TlaExport.NEVER_EXPORTED + ".");
        }
        list("* Not exported: ", tla.omissions());
    }

    private static String expected(Check check) {
        return switch (check.expectation()) {
            case NO_ERROR -> "no error, if the claims hold";
            case VIOLATION -> "a violation, unless the run needs an overflow";
            case REACHED -> "a violation, which is a run that reaches the claim";
        };
    }

    private void scripts() {
        paragraph("## Check the proofs with an SMT solver");
        if (smt.scripts() == 0) {
            paragraph("No obligation was proved with a solver, so there are no scripts.");
            return;
        }
        paragraph(
                "Each file in `smt` is the proof of one obligation for all n. It holds the instances that refute the obligation's negation,"
                        + " and the steps that derive their axioms. All " + smt.scripts()
                        + " scripts must be `unsat`:");
        code("sh", "sh smt/" + SmtFiles.RUNNER + " cvc5");
        paragraph("This trusts Earshot's translation of the Java into obligations, and its proof kernel. The scripts"
                + " prove a claim only if its verdict above is PROVED. An obligation that simplification alone"
                + " shows has no file. Neither has the step from lock-step runs to forwarded decisions, nor a"
                + " claim of tolerated crashes.");
        list("* ", smt.gaps());
    }

    private void sources(List<Path> files) {
        paragraph("## Sources");
        list(
                "* ",
                report.environment().entrySet().stream()
                        .map(it -> it.getKey() + ": " + it.getValue())
                        .toList());
        if (files.isEmpty()) {
            paragraph("No source file was found. The hash of the classes above identifies the code.");
        }
        for (Path file : files) {
            try {
                byte[] bytes = Files.readAllBytes(file);
                paragraph("### " + plain(String.valueOf(file.getFileName())));
                paragraph("SHA-256: `" + Evidence.hash(bytes) + "`");
                code("java", EncodedText.decode(bytes));
            } catch (IOException e) {
                paragraph(plain(file.getFileName() + " cannot be read."));
            }
        }
    }

    private void paragraph(String markdown) {
        page.append(markdown).append("\n\n");
    }

    private void list(String bullet, List<String> items) {
        if (!items.isEmpty()) {
            paragraph(items.stream().map(it -> bullet + plain(it)).collect(Collectors.joining("\n")));
        }
    }

    private void table(List<String> head, List<List<String>> rows) {
        Stream<List<String>> all =
                Stream.concat(Stream.of(head, Collections.nCopies(head.size(), "---")), rows.stream());
        paragraph(
                rows.isEmpty()
                        ? "There are none."
                        : all.map(row -> "| " + String.join(" | ", row) + " |").collect(Collectors.joining("\n")));
    }

    /** The fence is longer than any in the text. */
    private void code(String language, String text) {
        String fence = "```";
        while (text.contains(fence)) {
            fence += "`";
        }
        paragraph(fence + language + "\n" + text.stripTrailing() + "\n" + fence);
    }

    /** A user's text stays text. A {@code <} before a space or {@code =} begins no tag. */
    private static String plain(String text) {
        return text.replaceAll("\\p{Cc}", " ").replaceAll("[\\\\`*_\\[\\]|&~$]|<(?![ =])|^[#>+-]", "\\\\$0");
    }
}
