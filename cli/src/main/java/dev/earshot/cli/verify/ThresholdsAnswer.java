package dev.earshot.cli.verify;

import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.report.diagram.RunTable;
import dev.earshot.verifier.variation.thresholds.ConditionForm;
import dev.earshot.verifier.variation.thresholds.DerivedCondition;
import dev.earshot.verifier.variation.thresholds.DerivedCondition.Part;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What {@code thresholds} says.
 *
 * @param asked the goals, or the claims of {@code --claim}
 * @param isSelection whether the user has named them, so that the others do not count
 */
@NullMarked
record ThresholdsAnswer(
        Protocol<?> protocol, Set<String> asked, boolean isSelection, DerivedCondition derived, int tableWidth) {
    private enum Finding {
        PROVED,
        CONJECTURE,
        NONE,
        UNKNOWN
    }

    private Finding finding() {
        return derived.report()
                .map(report -> Reports.of(List.of(report)).exitCode() == 0 ? Finding.PROVED : Finding.CONJECTURE)
                .orElse(derived.limit().isPresent() ? Finding.UNKNOWN : Finding.NONE);
    }

    /** The claims that the condition was derived for. */
    private List<String> claims() {
        return Stream.concat(asked.stream(), derived.demanding().stream()).toList();
    }

    Answer answer() {
        ClaimStatusTable account = account();
        List<String> unchecked = account.entries(ClaimStatus.DESELECTED).stream()
                .map(ClaimStatusTable.Entry::name)
                .toList();
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("condition", finding().name().toLowerCase(Locale.ROOT));
        summary.put("inequalities", derived.inequalities().size());
        summary.put("runs", derived.runs());
        summary.put("unmet", derived.unmet().size());
        Exit exit = finding() == Finding.PROVED ? Exit.HOLDS : Exit.UNDECIDED;
        return new Answer(exit, text(), data(), summary).accounted(account, listed("not checked", unchecked));
    }

    /** What the verification has proved under the condition. A failure there says nothing against the author's constraints. */
    private ClaimStatusTable account() {
        ClaimStatusTable account = ClaimStatusTable.of(protocol.spec());
        derived.report().stream()
                .flatMap(report -> ClaimAccounting.of(report).entries().stream())
                .filter(claim -> account.has(claim.name()))
                .forEach(claim -> account.record(claim.name(), claim.status(), claim.why()));
        for (Report.ClaimReport claim : derived.unmet()) {
            account.record(
                    claim.name(), ClaimStatus.UNDECIDED, claim.verdict().strength() + " under the derived condition");
        }
        for (ClaimStatusTable.Entry claim : account.entries(ClaimStatus.NOT_CHECKED)) {
            boolean counts = !isSelection || asked.contains(claim.name());
            account.record(claim.name(), counts ? ClaimStatus.UNDECIDED : ClaimStatus.DESELECTED);
        }
        return account;
    }

    private String text() {
        String subject = protocol.name() + "   for " + ClaimMessages.names(protocol.spec(), claims());
        if (derived.limit().isPresent()) {
            return "GAVE UP " + subject + "\n\n" + why(derived.limit().get());
        }
        if (derived.report().isEmpty()) {
            Trace last = derived.lastRun().orElseThrow();
            return "NO CONDITION " + subject + "\n\n  " + Words.count(derived.runs(), "run")
                    + " broke a claim under every condition that was tried, within the ranges of the parameters\n"
                    + listed("constraints that give the ranges", derived.kept()) + demanding() + form() + "\nthe last "
                    + breaking(last);
        }
        StringBuilder text = new StringBuilder(finding() == Finding.PROVED ? "DERIVED " : "CONJECTURED ")
                .append(subject + "\n\n  " + condition() + "\n\n");
        derived.statements().forEach(statement -> text.append(statement).append('\n'));
        text.append(derived.statements().isEmpty() ? "" : "\n")
                .append(listed("constraints that stay", derived.kept()))
                .append(listed("constraints that these replace", derived.replaced()))
                .append(listed("invariants that are false under it, and were left out", derived.unusedInvariants()))
                .append(demanding())
                .append(form());
        derived.inequalities().forEach(part -> text.append('\n').append(tooWeak(part)));
        // the file in which the condition was compiled is none of the author's
        text.append('\n')
                .append(Reports.of(List.of(derived.report().get()))
                        .summary()
                        .replaceAll(DerivedCondition.class.getSimpleName() + "\\.java(:\\d+)?", "derived above"));
        if (finding() == Finding.CONJECTURE) {
            text.append("\nthe condition is a conjecture: no counterexample was found, but the proof is open;"
                    + " paste it, and run verify to see what is missing\n");
        }
        return text + unmet();
    }

    private String why(DerivedCondition.Limit limit) {
        return switch (limit) {
            case EFFORT -> unfinished("the search for unsafe values reached its budget");
            case VERIFICATIONS ->
                unfinished("the search among blocks cannot find the counterexamples for some unsafe values, perhaps"
                        + " because they take many phases");
            case RANGES ->
                "  the search needs a group of at most " + ConditionForm.LARGEST_FIRST_GROUP
                        + " processes and parameters of at most " + ConditionForm.LARGEST_FIRST_VALUE
                        + " in size, and the ranges allow none\n"
                        + listed("constraints that give the ranges", derived.kept())
                        + "  widen the ranges while you derive the condition\n";
        };
    }

    private String unfinished(String reason) {
        return "  " + reason + ", after " + Words.count(derived.runs(), "run") + " that refuted weaker conditions\n"
                + "  last proposed, and not known to be safe: " + condition()
                + "\n  fix a parameter as a constant, or state a condition and run verify\n" + demanding() + form();
    }

    private String demanding() {
        return derived.demanding().isEmpty()
                ? ""
                : listed("claims that ask for more than the goals", derived.demanding())
                        + "  if they only serve the proof, name the goals with --claim for a weaker condition\n";
    }

    private String unmet() {
        if (derived.unmet().isEmpty() || finding() != Finding.PROVED) {
            return "";
        }
        return "\nthe condition makes the algorithm safe, but under it\n"
                + derived.unmet().stream()
                        .map(claim -> "  " + claim.kind() + " \"" + claim.name() + "\" is "
                                + claim.verdict().strength() + "\n")
                        .collect(Collectors.joining())
                + "paste it, and run verify to see what is missing; --claim names the claims that count\n";
    }

    private String condition() {
        return derived.inequalities().isEmpty()
                ? "no condition besides the ranges of the parameters"
                : derived.inequalities().stream().map(Part::text).collect(Collectors.joining(" and "));
    }

    private String form() {
        ConditionForm form = derived.form();
        DerivedCondition.Compared compared = derived.compared();
        return "  form: one or two linear inequalities, coefficients summing to at most " + form.weight()
                + ", constant at most " + ConditionForm.LARGEST_CONSTANT + "\n"
                + (derived.report().isEmpty()
                        ? ""
                        : "  weakest of this form: every condition that allows more "
                                + (compared.isSample() ? "of " + compared.points() + " sampled values" : "values")
                                + " for n <= " + compared.largestGroup() + " is refuted\n");
    }

    private static String listed(String heading, List<String> names) {
        return names.isEmpty() ? "" : "  " + heading + ": \"" + String.join("\", \"", names) + "\"\n";
    }

    private String tooWeak(Part part) {
        return "if " + part.text() + " is off by one, "
                + part.tooWeak().map(run -> "a " + breaking(run)).orElse("no run was found\n");
    }

    private String breaking(Trace run) {
        return "run breaks \"" + run.violation().orElseThrow().claim() + "\"   " + point(run) + ", "
                + Words.count(run.schedule().rounds().size(), "round") + ", executed\n" + RunTable.of(run, tableWidth);
    }

    private static String point(Trace run) {
        StringBuilder text = new StringBuilder("n=" + run.schedule().n());
        run.schedule().parameters().forEach((name, value) -> text.append(" " + name + "=" + value));
        return text.toString();
    }

    private Map<String, Object> data() {
        Map<String, Object> data = new LinkedHashMap<>(Protocols.named(protocol));
        data.remove("parameters");
        data.put("claims", claims());
        data.put(
                "inequalities",
                derived.inequalities().stream().map(ThresholdsAnswer::data).toList());
        data.put("statements", derived.statements());
        data.put("kept", derived.kept());
        data.put("replaced", derived.replaced());
        data.put("left_out", derived.unusedInvariants());
        data.put("demanding", derived.demanding());
        data.put("unmet", derived.unmet().stream().map(Report.ClaimReport::name).toList());
        Map<String, String> verdicts = new LinkedHashMap<>();
        Map<String, String> conditions = new LinkedHashMap<>();
        for (Report.ClaimReport claim : derived.report().map(Report::claims).orElse(List.of())) {
            verdicts.put(claim.name(), claim.verdict().strength());
            conditions.put(claim.name(), claim.holdsIf());
        }
        data.put("verdicts", verdicts);
        data.put("holds_if", conditions);
        return data;
    }

    private static Map<String, Object> data(Part part) {
        Map<String, Object> data = new LinkedHashMap<>(Map.of("text", part.text()));
        part.tooWeak().ifPresent(run -> {
            data.put("claim", run.violation().orElseThrow().claim());
            data.put("n", run.schedule().n());
            data.put("parameters", run.schedule().parameters());
            data.put("table", run.table().lines().toList());
        });
        return data;
    }
}
