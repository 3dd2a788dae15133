package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.ui.worker.Wire.Done;
import dev.earshot.cli.verify.SourceFolders;
import dev.earshot.cli.verify.VerifyCommand;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Accounting;
import dev.earshot.verifier.Liveness;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.diagnosis.Diagnosis;
import dev.earshot.verifier.store.LemmaFolder;
import dev.earshot.verifier.store.ProofStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Verifies an algorithm as {@code earshot verify} does, with the same caches. */
final class Verdicts {
    private static final int CASES = 2000;

    private final Console console;
    private final Consumer<String> activity;
    /** Kept from one verification to the next, as it remembers what it has read. */
    private @Nullable ProofStore store;

    Verdicts(Console console, Consumer<String> activity) {
        this.console = console;
        this.activity = activity;
    }

    /** Reports the progress of inference, which is the long part. */
    private final class InferenceProgress implements Progress {
        private volatile boolean hasBegun;

        @Override
        public void inferring() {
            hasBegun = true;
            activity.accept("inferring invariants");
        }

        @Override
        public void at(int done, int total, String task) {
            if (hasBegun) {
                activity.accept(done + " of " + total + ": finished " + task);
            }
        }
    }

    /** The field {@code run} of a claim is the place of its run among the drafts. */
    Done of(ClassPath classes, Form form) {
        Class<?> type = Protocols.findProvable(form.text("protocol"), classes);
        Protocol<?> protocol = Protocols.make(type, new ParameterOption().forSomeGroup(type));
        if (store == null) {
            store = VerifyCommand.store(console);
        }
        Report report = new Verifier(
                        Options.seeded(0).validating(CASES),
                        new InferenceProgress(),
                        SourceFolders.reader(console.directory()),
                        store)
                .withLemmas(console.resolve(Path.of(LemmaFolder.USUAL)), false)
                .inferring(Boolean.parseBoolean(form.text("infer")))
                .verify(protocol);
        List<Draft> runs = new ArrayList<>();
        List<Json> claims = new ArrayList<>();
        boolean claimsNothing = Accounting.claimsNothing(report);
        for (Report.ClaimReport claim : report.claims()) {
            Verdict verdict = claim.verdict();
            if (claimsNothing && verdict.isGood()) {
                continue;
            }
            String rounds = Accounting.rounds(report, claim);
            Json row = Json.of("name", claim.name())
                    .and("kind", claim.kind())
                    .and("strength", verdict.strength() + (rounds.isEmpty() ? "" : ", " + rounds))
                    .and("holdsIf", claim.holdsIf())
                    .and(
                            "progress",
                            Liveness.of(report, claim).map(Liveness::remarks).orElse(List.of()))
                    .and("diagnosis", claim.diagnosis().map(Diagnosis::lines).orElse(List.of()))
                    .and("holds", verdict instanceof Verdict.Proved || verdict instanceof Verdict.Witnessed);
            Trace run = null;
            if (verdict instanceof Verdict.Refuted refuted) {
                run = refuted.trace();
                row.and("broken", true);
            } else if (verdict instanceof Verdict.NotInductive step) {
                run = step.step();
                row.and("hint", step.hint());
            } else if (verdict instanceof Verdict.Witnessed witnessed) {
                run = witnessed.trace();
            } else if (verdict instanceof Verdict.Unknown unknown) {
                row.and("hint", (unknown.why() + "\n" + unknown.hint()).strip());
            } else if (verdict instanceof Verdict.Vacuous vacuous) {
                row.and("hint", vacuous.why());
            }
            if (run != null && run.schedule().n() <= Draft.PROCESSES) {
                row.and("run", runs.size());
                runs.add(Loaded.draft(protocol, run.schedule()));
            }
            claims.add(row);
        }
        List<String> refusals = claimsNothing
                ? List.of(Accounting.nothingClaimed(report))
                : report.refusals().stream().map(Report.Refusal::text).toList();
        return new Done(
                Json.of("claims", claims)
                        .and("refusals", refusals)
                        .and(
                                "warnings",
                                Liveness.warningsOf(report).stream()
                                        .map(Liveness.Warning::line)
                                        .toList())
                        .and("inferred", report.inferred())
                        .toString(),
                runs);
    }
}
