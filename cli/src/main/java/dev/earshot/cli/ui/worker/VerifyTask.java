package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import dev.earshot.cli.verify.SourceFolders;
import dev.earshot.cli.verify.VerifyCommand;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.store.LemmaDirectory;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.DerivedRounds;
import dev.earshot.verifier.verdict.Diagnosis;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Verifies an algorithm as {@code earshot verify} does, with the same caches. */
final class VerifyTask {
    private static final int CASES = 2000;

    private final Console console;
    private final Consumer<String> activity;
    /** Kept from one verification to the next, as it remembers what it has read. */
    private @Nullable ProofStore store;

    VerifyTask(Console console, Consumer<String> activity) {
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
        public void deriving(IntSupplier percentLeft) {
            hasBegun = false;
            activity.accept("deriving good rounds");
        }

        @Override
        public void at(int done, int total, String task) {
            if (hasBegun) {
                activity.accept(done + " of " + total + ": finished " + task);
            }
        }
    }

    /** The field {@code run} of a claim is the place of its run among the drafts. */
    Done of(ClassPath classes, RequestForm form) {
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
                .withLemmas(console.resolve(Path.of(LemmaDirectory.USUAL)), false)
                .inferring(Boolean.parseBoolean(form.text("infer")))
                .deriving()
                .verify(protocol);
        List<ScheduleDraft> runs = new ArrayList<>();
        List<JsonBuilder> claims = new ArrayList<>();
        boolean claimsNothing = ClaimAccounting.claimsNothing(report);
        for (Report.ClaimReport claim : report.claims()) {
            Verdict verdict = claim.verdict();
            if (claimsNothing && verdict.isGood()) {
                continue;
            }
            String rounds = ClaimAccounting.rounds(report, claim);
            JsonBuilder row = JsonBuilder.of("name", claim.name())
                    .and("kind", claim.kind())
                    .and("strength", verdict.strength() + (rounds.isEmpty() ? "" : ", " + rounds))
                    .and("holdsIf", claim.holdsIf())
                    .and(
                            "progress",
                            LivenessRequirements.of(report, claim)
                                    .map(LivenessRequirements::remarks)
                                    .orElse(List.of()))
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
            if (run != null && run.schedule().n() <= ScheduleDraft.PROCESSES) {
                row.and("run", runs.size());
                runs.add(LoadedDraft.draft(protocol, run.schedule()));
            }
            addTermination(row, protocol, report, claim.name(), runs);
            claims.add(row);
        }
        List<String> refusals = claimsNothing
                ? List.of(report.details().nothingClaimed())
                : report.refusals().stream().map(Report.Refusal::text).toList();
        JsonBuilder outcome = JsonBuilder.of("claims", claims);
        addTermination(outcome, protocol, report, TerminationDiagnosis.UNCLAIMED, runs);
        return new Done(
                outcome.and("refusals", refusals)
                        .and(
                                "warnings",
                                LivenessRequirements.warningsOf(report).stream()
                                        .map(LivenessRequirements.Warning::line)
                                        .toList())
                        .and("inferred", report.inferred())
                        .toString(),
                runs);
    }

    private static void addTermination(
            JsonBuilder row, Protocol<?> protocol, Report report, String claim, List<ScheduleDraft> runs) {
        TerminationAnswers answers = report.details().terminations();
        answers.diagnosisOf(claim).ifPresent(answer -> row.and("answer", answer(protocol, answer, runs)));
        answers.derivedFor(claim)
                .ifPresent(derived -> row.and(
                        "derived",
                        JsonBuilder.of("text", protocol.name() + " " + derived.headline())
                                .and("proved", derived.isProved())
                                .and(
                                        "rounds",
                                        derived.rounds().stream()
                                                .map(it -> it.name() + ": " + it.condition())
                                                .toList())
                                .and("remarks", derived.remarks())
                                .and("imports", DerivedRounds.imports())
                                .and("java", derived.java())));
    }

    /** Why a termination is refuted, or that the algorithm blocks. Its lasso is added to the runs. */
    private static JsonBuilder answer(Protocol<?> protocol, TerminationDiagnosis answer, List<ScheduleDraft> runs) {
        JsonBuilder row = JsonBuilder.of("text", answer.headline())
                .and("evidence", answer.evidence())
                .and("next", answer.next().orElse(""))
                .and("never", answer.lasso().isPresent())
                .and(
                        "definite",
                        answer.lasso().isPresent() || answer.answer() != TerminationDiagnosis.Answer.UNDECIDED);
        answer.lasso()
                .filter(it -> it.schedule().n() <= ScheduleDraft.PROCESSES)
                .ifPresent(lasso -> {
                    row.and("run", runs.size());
                    runs.add(LoadedDraft.draft(protocol, lasso.schedule())
                            .withLoop(lasso.loop().orElseThrow()));
                });
        return row;
    }
}
