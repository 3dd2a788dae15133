package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.variation.GuardWeakening;
import dev.earshot.verifier.variation.InferenceSettings;
import dev.earshot.verifier.variation.Lateness;
import dev.earshot.verifier.variation.Reasons;
import dev.earshot.verifier.variation.Reasons.Reason;
import dev.earshot.verifier.variation.Weakening;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tells what the claims of an algorithm follow from. */
@picocli.CommandLine.Command(
        name = "explain",
        description = {
            "List the invariants and assumptions that each proof of ALGORITHM uses.",
            "Use verify for claims that are not proved, and --weaken to try weaker assumptions."
        })
public final class ExplainCommand extends Question {
    @Parameters(paramLabel = "ALGORITHM", description = "A .java file, a class of yours, or a name from the catalogue.")
    String name;

    @Mixin
    ClassPathOption classPath;

    @Option(
            names = {"-P", "--parameter"},
            paramLabel = "NAME=VALUE",
            description =
                    "A value of a parameter with which the algorithm can be constructed, as in -P f=1; the proofs are for"
                            + " all values. Chosen if not given.")
    List<String> parameters = List.of();

    @Option(
            names = "--weaken",
            description =
                    "Instead, verify without each assumption in turn, and derive the weakest named predicate that each round needs.")
    boolean weaken;

    @Option(
            names = "--guards",
            description = "Instead, verify with each threshold and guard of the rounds weakened in turn.")
    boolean guards;

    @Option(names = "--late", description = "Instead, prove in which rounds messages of earlier phases may be heard.")
    boolean late;

    @Option(
            names = "--claim",
            paramLabel = "NAME",
            description =
                    "A claim that counts for --weaken or --guards; may be given more than once (default: the goals, such as properties, steps and validity).")
    List<String> claims = List.of();

    @Mixin
    InferenceOptions inference;

    @Override
    protected Answer answer(Console console) throws InterruptedException {
        if (weaken && guards || late && (weaken || guards)) {
            throw new InputException("--weaken, --guards and --late cannot be combined; give one of them");
        }
        if (!weaken && !guards && !claims.isEmpty()) {
            throw new InputException("--claim needs --weaken or --guards");
        }
        Reader reader = SourceFolders.reader(console.directory());
        Class<?> type = Protocols.findProvable(name, classPath.get(console, name));
        Protocol<?> protocol = Protocols.make(type, new ParameterOption(parameters).forSomeGroup(type));
        Protocols.noteLeftOut(protocol, console);
        Optional<Answer> nothing = ExplainSweepVerdicts.nothingClaimed(protocol);
        if (nothing.isPresent()) {
            return nothing.get();
        }
        try (ProgressBar progress = new ProgressBar(console, protocol.name(), 1)) {
            InferenceSettings settings = inference.settings(console);
            ProofStore store = VerifyCommand.store(console);
            Verifier verifier = settings.appliedTo(new Verifier(Options.usual(), counting(progress), reader, store));
            ExplainSweepVerdicts verdicts = new ExplainSweepVerdicts(protocol, claims, verifier);
            if (weaken || guards || late) {
                return verdicts.explained(varied(protocol, reader, store, verifier, settings, progress));
            }
            // the verification comes first, with all its cross-checks, unless there are only refusals to tell
            Reasons reasons = reader.read(protocol).system().isEmpty()
                    ? Reasons.of(reader, protocol, Options.usual(), counting(progress))
                    : Reasons.after(verdicts.asWritten(), reader, protocol, Options.usual(), counting(progress), store);
            return verdicts.explained(answer(protocol, reasons));
        }
    }

    /** The names of the prover's tasks are not the author's. */
    private static Progress counting(ProgressBar progress) {
        return (done, total, task) -> progress.at(done, total, "tasks");
    }

    private Answer varied(
            Protocol<?> protocol,
            Reader reader,
            ProofStore store,
            Verifier verifier,
            InferenceSettings settings,
            ProgressBar progress)
            throws InterruptedException {
        if (weaken) {
            Set<String> asked = SweepCommand.asked(protocol, claims);
            Weakening<?> weakening = new Weakening<>(protocol, asked, verifier);
            return new WeakeningAnswer(protocol, asked, Interruption.possible(verifier::cancel, weakening::all))
                    .answer();
        }
        if (guards) {
            Set<String> asked = SweepCommand.asked(protocol, claims);
            GuardWeakening weakening = new GuardWeakening(
                    protocol.type(), protocol.parameters(), asked, Options.usual(), reader, settings, store);
            return new GuardsAnswer(
                            protocol,
                            asked,
                            Interruption.possible(weakening::cancel, () -> weakening.all(progress::at)))
                    .answer();
        }
        Lateness lateness = new Lateness(Options.usual(), reader, settings, store);
        return new LatenessAnswer(
                        protocol, Interruption.possible(lateness::cancel, () -> lateness.of(protocol, progress::at)))
                .answer();
    }

    private static Answer answer(Protocol<?> protocol, Reasons reasons) {
        long open = reasons.claims().stream()
                .filter(reason -> !reason.open().isEmpty())
                .count();
        Map<String, Object> data = new LinkedHashMap<>(Protocols.named(protocol));
        data.put("refusals", reasons.refusals().stream().map(it -> it.text()).toList());
        data.put("claims", reasons.claims().stream().map(ExplainCommand::data).toList());
        data.put("idle", reasons.idle());
        data.put("unused", reasons.unused());
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("explained", reasons.claims().size() - open);
        summary.put("open", open);
        summary.put("idle", reasons.idle().size());
        summary.put("unused", reasons.unused().size());
        summary.put("refused", reasons.refusals().size());
        Exit exit = !reasons.refusals().isEmpty() ? Exit.BAD_INPUT : open > 0 ? Exit.UNDECIDED : Exit.HOLDS;
        return new Answer(exit, text(protocol, reasons), data, summary);
    }

    private static Map<String, Object> data(Reason reason) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("name", reason.claim());
        data.put("open", List.copyOf(reason.open().keySet()));
        data.put("invariants", reason.invariants());
        data.put("assumptions", reason.assumptions());
        return data;
    }

    private static String text(Protocol<?> protocol, Reasons reasons) {
        StringBuilder text = new StringBuilder();
        reasons.refusals()
                .forEach(refusal -> text.append(refusal.text().stripTrailing()).append('\n'));
        if (!reasons.refusals().isEmpty()) {
            return text.toString();
        }
        text.append("EXPLAINED ").append(protocol.name()).append("   ");
        text.append(Words.count(reasons.claims().size(), "claim")).append(", for every n\n");
        for (Reason reason : reasons.claims()) {
            text.append("\n  ")
                    .append(ClaimMessages.names(protocol.spec(), List.of(reason.claim())))
                    .append('\n');
            reason.open().values().forEach(obligation -> line(text, "open", obligation, ""));
            lines(text, "from", reason.invariants());
            lines(text, "under", reason.assumptions());
            if (reason.open().isEmpty()
                    && reason.invariants().isEmpty()
                    && reason.assumptions().isEmpty()) {
                line(text, "from", "the code alone", "");
            }
        }
        text.append('\n');
        reasons.idle()
                .forEach(name -> text.append("no claim other than an invariant needs \"")
                        .append(name)
                        .append("\"\n"));
        reasons.unused()
                .forEach(name -> text.append("no proof needs the assumption \"")
                        .append(name)
                        .append("\"\n"));
        return text.toString();
    }

    /** Each name in a line of its own, with the rounds in whose proofs it was used. */
    private static void lines(StringBuilder text, String what, Map<String, List<String>> names) {
        String label = what;
        for (Map.Entry<String, List<String>> each : names.entrySet()) {
            line(text, label, each.getKey(), "   in " + String.join(", ", each.getValue()));
            label = "";
        }
    }

    private static void line(StringBuilder text, String label, String name, String more) {
        text.append(String.format(Locale.ROOT, "    %-6s %s%s%n", label, name, more));
    }
}
