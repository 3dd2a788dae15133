package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.options.Stated;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.variation.Inference;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds the invariants that an algorithm lacks. */
@picocli.CommandLine.Command(
        name = "infer",
        description = {
            "Find invariants from which the claims of ALGORITHM follow, and print them as Java to paste.",
            "The invariants are compiled and verified with the claims; the exit code is that of verify."
        })
public final class InferCommand extends Question {
    @Parameters(paramLabel = "ALGORITHM", description = "A .java file, a class of yours, or a name from the catalogue.")
    String name;

    @Mixin
    ClassPathOption classPath;

    @Mixin
    ParameterOption parameters;

    @Option(
            names = "--from-scratch",
            description = "Leave out the invariants that ALGORITHM states: they are neither used nor proved.")
    boolean fromScratch;

    @Option(
            names = "--keep",
            paramLabel = "NAME",
            description =
                    "With --from-scratch, keep this invariant as a claim, as in --keep validity; may be given more than once.")
    List<String> kept = List.of();

    @Option(names = "--verbose", description = "Also print the notes on self-checks.")
    boolean verbose;

    @Override
    protected Answer answer(Console console) throws InterruptedException {
        Class<?> type = Protocols.findProvable(name, classPath.get(console, name));
        Protocol<?> protocol = Protocols.make(type, parameters.forSomeGroup(type));
        Protocols.noteLeftOut(protocol, console);
        Optional<Answer> nothing = ExplainSweepVerdicts.nothingClaimed(protocol);
        if (nothing.isPresent()) {
            return nothing.get();
        }
        Set<String> ignored = ignored(protocol);
        try (Decided decided = new Decided(console, null);
                VerifyProgress told = new VerifyProgress(console, protocol, decided)) {
            told.endAtClaimError();
            Inference inference = new Inference(
                    Options.usual(), told, SourceFolders.reader(console.directory()), VerifyCommand.store(console));
            return answer(
                    protocol,
                    ignored,
                    told.during(inference::cancel, () -> inference.infer(type, protocol.parameters(), ignored)));
        }
    }

    private Set<String> ignored(Protocol<?> protocol) {
        if (!fromScratch && !kept.isEmpty()) {
            throw new InputException("--keep is for --from-scratch; without it all invariants are kept");
        }
        List<String> invariants = protocol.spec().claims().stream()
                .filter(claim -> claim.kind() == Claim.Kind.INVARIANT)
                .map(Claim::name)
                .toList();
        Stated.require(kept, "--keep", "invariant", invariants, protocol);
        Set<String> ignored = new LinkedHashSet<>(fromScratch ? invariants : List.of());
        kept.forEach(ignored::remove);
        if (ignored.size() == ClaimStatusTable.of(protocol.spec()).entries().size()) {
            throw new InputException("--from-scratch leaves no claim of " + protocol.name()
                    + "; name the invariants to prove with --keep");
        }
        return ignored;
    }

    private Answer answer(Protocol<?> protocol, Set<String> ignored, Inference.Result found) {
        Reports reports = Reports.of(List.of(found.report()));
        Exit exit = Exit.ofCode(reports.exitCode());
        StringBuilder text = new StringBuilder(
                "INFERRED " + Words.count(found.statements().size(), "invariant") + "   " + protocol.name()
                        + "   " + Words.count(found.candidates(), "candidate") + ", "
                        + Words.count(found.states(), "state") + " of runs, "
                        + Words.count(found.counterexamples(), "counterexample") + " to induction\n");
        ignored.forEach(
                each -> text.append("  left out, and not proved: ").append(each).append('\n'));
        text.append('\n');
        found.statements().forEach(statement -> text.append(statement).append('\n'));
        text.append(found.statements().isEmpty() ? "" : "\n")
                .append(reports.summary())
                .append(verbose ? found.report().details().notes().selfChecks() : "")
                .append('\n')
                .append(advice(exit, found));
        Map<String, Object> data = new LinkedHashMap<>(Protocols.named(protocol));
        data.put("statements", found.statements());
        data.put("left_out", List.copyOf(ignored));
        data.put(
                "refusals",
                found.report().refusals().stream().map(Report.Refusal::text).toList());
        Map<String, String> verdicts = new LinkedHashMap<>();
        found.report()
                .claims()
                .forEach(claim -> verdicts.put(claim.name(), claim.verdict().strength()));
        data.put("verdicts", verdicts);
        Map<String, String> conditions = new LinkedHashMap<>();
        found.report().claims().forEach(claim -> conditions.put(claim.name(), claim.holdsIf()));
        data.put("holds_if", conditions);
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("inferred", found.statements().size());
        summary.putAll(reports.figures());
        ClaimStatusTable account = ClaimStatusTable.of(protocol.spec());
        ignored.forEach(claim -> account.record(claim, ClaimStatus.DESELECTED));
        ClaimAccounting.of(found.report()).entries().stream()
                .filter(claim -> account.has(claim.name()) && !ignored.contains(claim.name()))
                .forEach(claim -> account.record(claim.name(), claim.status(), claim.why()));
        return new Answer(exit, text.toString(), data, summary).accounted(account, "");
    }

    private static String advice(Exit exit, Inference.Result found) {
        return switch (exit) {
            case HOLDS ->
                found.statements().isEmpty()
                        ? "the claims need no further invariant\n"
                        : "paste the statements into specify(): with them the claims are proved\n";
            case REFUTED -> "a run violates a claim, so no invariant can prove it\n";
            case UNDECIDED ->
                (found.isExhausted()
                                ? "the budget of counterexamples is used up"
                                : "the candidate invariants do not prove all claims")
                        + "; state the main idea of the algorithm as an invariant, and infer the rest\n";
            case BAD_INPUT, INTERNAL_ERROR -> "";
        };
    }
}
