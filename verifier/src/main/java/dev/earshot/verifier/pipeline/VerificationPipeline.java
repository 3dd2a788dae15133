package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.explore.independence.TranslationCache;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.pipeline.advice.LivenessTasks;
import dev.earshot.verifier.pipeline.advice.PendingRemarks;
import dev.earshot.verifier.pipeline.advice.TerminationDiagnoses;
import dev.earshot.verifier.pipeline.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.pipeline.crosscheck.ReadProtocol;
import dev.earshot.verifier.pipeline.derivation.ClaimProver;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.search.ProofAttempt;
import dev.earshot.verifier.pipeline.search.ProofModel;
import dev.earshot.verifier.pipeline.search.ProofStages;
import dev.earshot.verifier.pipeline.search.SystemProofs;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.TerminationHelp;
import dev.earshot.verifier.pipeline.setup.VerificationMode;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.pipeline.verdicts.ClaimVerdicts;
import dev.earshot.verifier.pipeline.verdicts.ProofGate;
import dev.earshot.verifier.pipeline.verdicts.ProvisionalVerdicts;
import dev.earshot.verifier.pipeline.verdicts.SearchFindings;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.VerificationBudget;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.prove.smt.Certificate;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;

/**
 * One verification, from the class files to the report. {@link #run} lists its stages.
 *
 * @param <P> the processes
 */
final class VerificationPipeline<P extends RoundProcess<?, ?>> {

    /**
     * The final verdicts, and what has led to them.
     *
     * @param remarks not yet worked out
     */
    private record Admitted<P extends RoundProcess<?, ?>>(
            ProofModel<P> model,
            ProofAttempt<P> attempt,
            ProvisionalVerdicts provisional,
            ProofGate.FinalVerdicts verdicts,
            PendingRemarks<P> remarks) {}

    /** What was read of the class files. The output is empty if it cannot be read. */
    private record Read(Reading reading, List<ClosingRule> rules, Optional<OutputReading> output) {}

    private final Protocol<P> protocol;
    private final Set<String> asked;
    private final VerificationSetup setup;
    private final VerificationScheduler scheduler;
    private final VerificationServices services;
    private final ReportAssembler<P> reports;

    /** The proofs for a second solver. A sequence shares this map with its parts, and has all of them checked. */
    private final Map<ProofObligation, Certificate> certificates;

    /** A verification of these claims, or of all if none is named. */
    VerificationPipeline(
            Protocol<P> protocol, Set<String> asked, VerificationSetup setup, VerificationScheduler scheduler) {
        this(protocol, asked, setup, scheduler, new LinkedHashMap<>());
    }

    private VerificationPipeline(
            Protocol<P> protocol,
            Set<String> asked,
            VerificationSetup setup,
            VerificationScheduler scheduler,
            Map<ProofObligation, Certificate> certificates) {
        this.protocol = protocol;
        this.asked = asked;
        this.setup = setup;
        this.scheduler = scheduler;
        this.services = new VerificationServices(setup, scheduler);
        this.reports = new ReportAssembler<>(protocol, asked, services);
        this.certificates = certificates;
    }

    /**
     * Runs the stages.
     *
     * @throws AssertionError if a cross-check finds a fault of Earshot
     */
    Report run() {
        // 1. Read the class files into a transition system, or refuse them.
        Read read = read();
        if (read.reading().system().isEmpty()) {
            return reports.ofRefusedCode(read.reading());
        }

        Admitted<P> admitted = admitted(read);

        setup.archive()
                .filter(any -> setup.runs(OptionalStep.SECOND_SOLVER))
                .ifPresent(it -> it.keep(
                        problem(admitted).system(),
                        admitted.model().selected(),
                        problem(admitted).prover(),
                        certificates));

        // 6. Add advice and notes, which hold no verdict back.
        ProofAttempt<P> attempt = admitted.attempt();
        ProvisionalVerdicts provisional = admitted.provisional();
        return reports.of(
                admitted.model(),
                attempt,
                admitted.verdicts().with(admitted.remarks().advised(attempt, provisional)),
                provisional.unexamined(),
                admitted.remarks().notes(attempt, provisional),
                () -> setup.help() == TerminationHelp.NONE ? TerminationAnswers.NONE : answersOnTermination(admitted));
    }

    private Admitted<P> admitted(Read read) {
        scheduler
                .budget()
                .open(services.scaled(
                        VerificationBudget.usualFor(read.reading().system().orElseThrow())));

        // 2. Add what the claims rest on, the proofs of a sequence's parts, and auxiliary invariants.
        ReadProtocol<P> subject = new ReadProtocol<>(protocol, read.reading(), services);
        ClaimVerdicts<P> verdicts = new ClaimVerdicts<>(subject, read.output(), asked, certificates);
        ProofModel<P> stated = ProofModel.of(subject, read.rules(), verdicts.withPremises(), this::verifyPart);

        CrossCheckRunner checks = new CrossCheckRunner(stated.subject());
        PendingRemarks<P> remarks = new PendingRemarks<>(services, read.rules(), read.output());
        try {
            // 3. Prove the obligations, search for runs against the claims, and infer missing invariants.
            ProofStages.Result<P> result = ProofStages.search(stated, asked, checks, remarks::adviseEarly);
            ProofAttempt<P> attempt = result.attempt();

            // 4. Derive a provisional verdict on each claim. Told results may need further invariants for that.
            ProvisionalVerdicts provisional = verdicts.derive(findings(result), checks);
            if (result.stages().inferForToldResults(attempt, provisional.openIfTold())) {
                provisional = verdicts.derive(findings(result), checks);
                // from stored lemmas an unfinished search would go on, and prove more than a cold verification
                if (provisional.openIfTold().isEmpty()) {
                    result.stages().keepLemmas(attempt);
                }
            }
            remarks.startOn(attempt.proofs());
            attempt.proofs()
                    .problem()
                    .lemmas()
                    .traceUse(scheduler.attempts(), result.model().system());

            // 5. Complete the cross-checks, and let PROVED through only if they allow it.
            ProofGate.FinalVerdicts admitted = verdicts.admit(findings(result), provisional, checks);
            if (!admitted.areProofsWithheld()) {
                setup.progress().admitted(admitted.claims());
            }
            return new Admitted<>(result.model(), attempt, provisional, admitted, remarks);
        } catch (AssertionError error) {
            throw checks.causeOf(error);
        }
    }

    private ProofProblem<P> problem(Admitted<P> admitted) {
        return admitted.attempt().proofs().problem();
    }

    /** What the search has found so far. */
    private SearchFindings<P> findings(ProofStages.Result<P> result) {
        SystemProofs<P> proofs = result.attempt().proofs();
        return new SearchFindings<>(
                proofs.problem(),
                proofs.decisions(),
                result.attempt()::runs,
                result.model().leftOut());
    }

    private TerminationAnswers answersOnTermination(Admitted<P> admitted) {
        TerminationDiagnoses<P> diagnoses = new TerminationDiagnoses<>(
                admitted.attempt().proofs().problem(),
                services,
                this::verdictOfEdit,
                Optional.<ClaimProver>of(this::proofOfDerived)
                        .filter(any -> setup.help() == TerminationHelp.DERIVATION));
        return scheduler
                .attempts()
                .during(
                        Attempt.Stage.ADVICE,
                        () -> diagnoses.of(admitted.verdicts().claims(), asked.isEmpty()));
    }

    /** Verifies derived good rounds up to the gate, within so many units and what is left of the budget. */
    private ClaimProver.Result proofOfDerived(Protocol<?> edited, String claim, long units) {
        VerificationScheduler limited =
                scheduler.limitedTo(Math.min(units, scheduler.budget().left()));
        try (limited) {
            return new VerificationPipeline<>(edited, Set.of(claim), setup.ofDerived(), limited)
                    .withCrashes(claim, services);
        } finally {
            scheduler.budget().draw(limited.meter().spent());
            TranslationCache.withdraw(edited);
        }
    }

    /** @param unlimited for the bound on crashes, which has a budget of its own and must not end with that of the proof */
    private ClaimProver.Result withCrashes(String claim, VerificationServices unlimited) {
        Optional<Admitted<P>> admitted = forProof();
        Verdict verdict = admitted.flatMap(it -> verdictIn(it, claim))
                // a false invariant is left out of the proof, but would be pasted with the claim
                .filter(it -> !it.isGood()
                        || admitted.orElseThrow().verdicts().claims().stream()
                                .allMatch(each -> each.verdict().isGood()))
                .orElse(new Verdict.Unknown(
                        "the claim cannot be read, or an invariant is not proved", Optional.empty(), ""));
        admitted.ifPresent(it -> setup.archive()
                .ifPresent(archive -> archive.keepDerived(
                        claim,
                        problem(it).system(),
                        problem(it).prover(),
                        verdict.isGood() ? certificates : Map.of())));
        return new ClaimProver.Result(
                verdict, admitted.filter(any -> verdict.isGood()).flatMap(it -> {
                    SystemProofs<P> proofs = it.attempt().proofs();
                    return new LivenessTasks(proofs.problem(), unlimited, proofs.decisions(), List.of())
                            .of(it.verdicts().claims()).stream().findFirst();
                }));
    }

    /** Verifies one claim of the protocol with an edited specification, up to the gate. */
    private Optional<Verdict> verdictOfEdit(Protocol<P> edited, String claim) {
        VerificationPipeline<P> trial =
                new VerificationPipeline<>(edited, Set.of(claim), setup.within(VerificationMode.TRIAL), scheduler);
        try {
            return scheduler.attempts().inPart(claim + ", edited", () -> trial.verdictOf(claim));
        } finally {
            TranslationCache.withdraw(edited);
        }
    }

    /** The steps up to the gate; empty if the code is refused. */
    private Optional<Admitted<P>> forProof() {
        Read read = read();
        return read.reading().system().map(any -> admitted(read));
    }

    private Optional<Verdict> verdictOf(String claim) {
        return forProof().flatMap(admitted -> verdictIn(admitted, claim));
    }

    private static Optional<Verdict> verdictIn(Admitted<?> admitted, String claim) {
        return admitted.verdicts().claims().stream()
                .filter(it -> it.name().equals(claim))
                .map(Report.ClaimReport::verdict)
                .findFirst();
    }

    /** Reads the code, and loads the solver meanwhile. */
    private Read read() {
        Future<Prover> loading = scheduler.workers().start(() -> {
            services.results().prepare();
            return scheduler.prover(setup.options().proving());
        });
        List<ClosingRule> rules = new ArrayList<>();
        List<OutputReading> output = new ArrayList<>();
        Reading reading = setup.reader().readWithRules(protocol, rules::add, output::add);
        Workers.result(loading);
        return new Read(reading, rules, output.stream().findFirst());
    }

    private Report verifyPart(Protocol<?> part) {
        return scheduler
                .attempts()
                .inPart(
                        part.name(),
                        new VerificationPipeline<>(
                                part, Set.of(), setup.within(VerificationMode.PART), scheduler, certificates)::run);
    }
}
