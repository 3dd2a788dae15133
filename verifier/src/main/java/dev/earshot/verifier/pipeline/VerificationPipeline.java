package dev.earshot.verifier.pipeline;

import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.OmittedRounds;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.explore.independence.TranslationCache;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.pipeline.crosscheck.CheckResults;
import dev.earshot.verifier.pipeline.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.pipeline.crosscheck.ProofsToCheck;
import dev.earshot.verifier.pipeline.crosscheck.ReadProtocol;
import dev.earshot.verifier.pipeline.derivation.ClaimProver;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.TerminationHelp;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.results.ClaimsOnOutputs;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.prove.smt.Certificate;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.verdict.ReportNotes;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * One verification, from the class files to the report. {@link #run} lists its stages.
 *
 * @param <P> the processes
 */
final class VerificationPipeline<P extends RoundProcess<?, ?>> {

    private final Protocol<P> protocol;
    private final Set<String> asked;
    private final VerificationSetup setup;
    private final VerificationScheduler scheduler;
    private final TaskResultCache results;
    private final ReportAssembler<P> reports;
    private final boolean isPart;

    /** The proofs for a second solver. A sequence shares this map with its parts, and has all of them checked. */
    private final Map<ProofObligation, Certificate> certificates;

    /** A verification of these claims, or of all if none is named. */
    VerificationPipeline(
            Protocol<P> protocol, Set<String> asked, VerificationSetup setup, VerificationScheduler scheduler) {
        this(protocol, asked, setup, scheduler, false, new LinkedHashMap<>());
    }

    private VerificationPipeline(
            Protocol<P> protocol,
            Set<String> asked,
            VerificationSetup setup,
            VerificationScheduler scheduler,
            boolean isPart,
            Map<ProofObligation, Certificate> certificates) {
        this.protocol = protocol;
        this.asked = asked;
        this.setup = setup;
        this.scheduler = scheduler;
        this.results = results(setup, scheduler);
        this.reports = new ReportAssembler<>(protocol, asked, setup, scheduler, isPart);
        this.isPart = isPart;
        this.certificates = certificates;
    }

    /** The store as one verification sees it: nothing is stored once a task may have been cut short. */
    static TaskResultCache results(VerificationSetup setup, VerificationScheduler scheduler) {
        return new TaskResultCache(
                setup.store(), () -> scheduler.isCancelled() || scheduler.stoppedByClock() > 0, scheduler.attempts());
    }

    /**
     * Runs the stages.
     *
     * @throws AssertionError if a cross-check finds a fault of Earshot
     */
    Report run() {
        // 1. Read the class files into a transition system, or refuse them.
        List<ClosingRule> rules = new ArrayList<>();
        List<OutputReading> output = new ArrayList<>();
        Reading reading = read(rules, output);
        if (reading.system().isEmpty()) {
            return reports.ofRefusedCode(reading);
        }

        Admitted<P> admitted = admitted(reading, rules, output, it -> areOthersGiven() ? it.runAlone(asked) : it.run());

        // 7. Add advice and notes, which hold no verdict back.
        ProofAttempt<P> attempt = admitted.attempt();
        ProvisionalVerdicts provisional = admitted.provisional();
        List<String> slips = new ArrayList<>(OmittedRounds.of(protocol.type(), protocol.rounds()));
        if (attempt.proofs().isAllProved() && !areOthersGiven()) {
            output.forEach(
                    it -> MissingDecision.note(attempt.proofs().context(), it).ifPresent(slips::add));
            slips.addAll(isPart ? List.of() : IdleRoundNotes.of(protocol, rules));
        }
        return reports.of(
                admitted.model(),
                attempt,
                provisional.with(provisional.claims(), ReportNotes.of(slips)),
                admitted.checked(),
                admitted.verdicts().with(provisional.remarks().advised()),
                () -> setup.help() == TerminationHelp.NONE ? TerminationAnswers.NONE : answersOnTermination(admitted));
    }

    /** The final verdicts, and what has led to them. */
    private record Admitted<P extends RoundProcess<?, ?>>(
            ProofModel<P> model,
            ProofAttempt<P> attempt,
            ProvisionalVerdicts provisional,
            CheckResults checked,
            ProofGate.FinalVerdicts verdicts) {}

    private Admitted<P> admitted(
            Reading reading,
            List<ClosingRule> rules,
            List<OutputReading> output,
            Function<ProofStages<P>, ProofStages.Result<P>> steps) {
        // 2. Add what the claims rest on, the proofs of a sequence's parts, and auxiliary invariants.
        ReadProtocol<P> subject = new ReadProtocol<>(protocol, reading, setup, results, scheduler);
        ResultPremises premises = resultPremises(subject, output);
        Set<String> selected = asked.isEmpty() || areOthersGiven()
                ? asked
                : premises.addedTo(CrashVerdicts.withTerminations(protocol, asked), subject.simplified());
        ProofModel<P> stated = ProofModel.of(subject, rules, selected, this::verifyPart);

        CrossCheckRunner checks = new CrossCheckRunner(stated.subject());
        try {
            // 3. Prove the obligations, search for runs against the claims, and infer missing invariants.
            ProofStages.Result<P> result = steps.apply(new ProofStages<>(stated, checks));
            ProofModel<P> model = result.model();
            ProofStages<P> stages = result.stages();
            ProofAttempt<P> attempt = result.attempt();

            // 4. Derive a provisional verdict on each claim. Told results may need further invariants for that.
            ProvisionalVerdicts provisional = derived(result, checks, premises, output);
            if (stages.inferForToldResults(attempt, provisional.openIfTold())) {
                provisional = derived(result, checks, premises, output);
                // from stored lemmas an unfinished search would go on, and prove more than a cold verification
                if (provisional.openIfTold().isEmpty()) {
                    stages.keepLemmas(attempt);
                }
            }
            attempt.proofs().context().lemmas.traceUse(scheduler.attempts(), model.system());
            List<Report.ClaimReport> claims = new ArrayList<>(model.leftOut());
            claims.addAll(provisional.claims());
            claims.addAll(
                    isPart ? List.of() : new CrashVerdicts<>(attempt.proofs().context()).of(claims, asked));
            verdictOnMajority(attempt, output).ifPresent(claims::add);

            // 5. Complete the cross-checks, which have begun beside the proofs.
            CheckResults checked = checks.await(toCheck(attempt, provisional));

            // 6. Let PROVED through only if they allow it.
            ProofGate.FinalVerdicts verdicts = ProofGate.admit(claims, checked);
            if (!verdicts.areProofsWithheld()) {
                setup.progress().admitted(verdicts.claims());
            }
            return new Admitted<>(model, attempt, provisional, checked, verdicts);
        } catch (AssertionError error) {
            throw checks.causeOf(error);
        }
    }

    /** The claim of a part says nothing of its sequence, and so is not checked for it. */
    private Optional<Report.ClaimReport> verdictOnMajority(ProofAttempt<P> attempt, List<OutputReading> output) {
        return protocol.spec()
                .majorityClaim()
                .filter(any -> !isPart && (asked.isEmpty() || asked.contains(MajorityClaim.NAME)))
                .map(claim -> new MajorityVerdict(attempt, claim)
                        .derive(output.stream().findFirst(), certificates::put));
    }

    private TerminationAnswers answersOnTermination(Admitted<P> admitted) {
        TerminationDiagnoses<P> diagnoses = new TerminationDiagnoses<>(
                admitted.attempt().proofs().context(),
                this::verdictOfEdit,
                Optional.<ClaimProver>of(this::proofOfDerived)
                        .filter(any -> setup.help() == TerminationHelp.DERIVATION));
        return scheduler
                .attempts()
                .during(
                        Attempt.Stage.ADVICE,
                        () -> diagnoses.of(admitted.verdicts().claims(), asked.isEmpty()));
    }

    /** Verifies derived good rounds up to the gate, within so many units. */
    private ClaimProver.Result proofOfDerived(Protocol<?> edited, String claim, long units) {
        try (VerificationScheduler limited = scheduler.limitedTo(units)) {
            return new VerificationPipeline<>(edited, Set.of(claim), setup.ofDerived(), limited).withCrashes(claim);
        } finally {
            TranslationCache.withdraw(edited);
        }
    }

    private ClaimProver.Result withCrashes(String claim) {
        Optional<Admitted<P>> admitted = forProof();
        Verdict verdict = admitted.flatMap(it -> verdictIn(it, claim))
                // a false invariant is left out of the proof, but would be pasted with the claim
                .filter(it -> !it.isGood()
                        || admitted.orElseThrow().verdicts().claims().stream()
                                .allMatch(each -> each.verdict().isGood()))
                .orElse(new Verdict.Unknown(
                        "the claim cannot be read, or an invariant is not proved", Optional.empty(), ""));
        return new ClaimProver.Result(
                verdict, admitted.filter(any -> verdict.isGood()).flatMap(it -> {
                    SystemProofs<P> proofs = it.attempt().proofs();
                    return new LivenessTasks(proofs.context(), proofs.decisions(), List.of())
                            .of(it.verdicts().claims(), protocol.type().getName()).stream()
                                    .findFirst();
                }));
    }

    /** Verifies one claim of the protocol with an edited specification, up to the gate. */
    private Optional<Verdict> verdictOfEdit(Protocol<P> edited, String claim) {
        VerificationPipeline<P> trial = new VerificationPipeline<>(edited, Set.of(claim), setup.silent(), scheduler);
        try {
            return scheduler.attempts().inPart(claim + ", edited", () -> trial.verdictOf(claim));
        } finally {
            TranslationCache.withdraw(edited);
        }
    }

    /** The steps up to the gate, without the costly searches for runs; empty if the code is refused. */
    private Optional<Admitted<P>> forProof() {
        List<ClosingRule> rules = new ArrayList<>();
        List<OutputReading> output = new ArrayList<>();
        Reading reading = read(rules, output);
        return reading.system().map(any -> admitted(reading, rules, output, ProofStages::runForProof));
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

    private boolean areOthersGiven() {
        return setup.inference() == InferenceMode.OTHERS_GIVEN && !asked.isEmpty();
    }

    /** A claim that is taken as given has no verdict, unless a run breaks it. */
    private boolean isReported(Report.ClaimReport claim) {
        return !areOthersGiven() || asked.contains(claim.name()) || claim.verdict() instanceof Verdict.Refuted;
    }

    /** A part of a sequence gives users no results, so its verdicts are about lock-step runs alone. */
    private ProvisionalVerdicts derived(
            ProofStages.Result<P> result,
            CrossCheckRunner checks,
            ResultPremises premises,
            List<OutputReading> output) {
        ProvisionalVerdicts ofLockstep = ProvisionalVerdicts.of(result.attempt(), checks, this::isReported);
        return isPart
                ? ofLockstep
                : scheduler
                        .attempts()
                        .during(
                                Attempt.Stage.TOLD_RESULTS,
                                () -> ResultVerdicts.of(
                                        result.attempt().proofs().context(),
                                        output.stream().findFirst(),
                                        premises.appliedTo(
                                                ofLockstep, result.model().leftOut())));
    }

    private ResultPremises resultPremises(ReadProtocol<P> subject, List<OutputReading> output) {
        Prover prover = scheduler.prover(setup.options().proving(), Attempt.Stage.TOLD_RESULTS);
        return new ResultPremises(
                protocol,
                output.stream()
                        .findFirst()
                        .map(it -> new ClaimsOnOutputs(
                                subject.simplified(),
                                it,
                                sequent -> prover.glance(sequent) instanceof Outcome.Proved)));
    }

    /** Reads the code, and loads the solver meanwhile. */
    private Reading read(List<ClosingRule> rules, List<OutputReading> output) {
        Future<Prover> loading = scheduler.workers().start(() -> {
            results.prepare();
            return scheduler.prover(setup.options().proving());
        });
        Reading reading = setup.reader().readWithRules(protocol, rules::add, output::add);
        Workers.result(loading);
        return reading;
    }

    private Report verifyPart(Protocol<?> part) {
        return scheduler
                .attempts()
                .inPart(
                        part.name(),
                        new VerificationPipeline<>(part, Set.of(), setup.silent(), scheduler, true, certificates)::run);
    }

    private ProofsToCheck toCheck(ProofAttempt<P> attempt, ProvisionalVerdicts provisional) {
        SystemProofs<P> proofs = attempt.proofs();
        // beside a second solver no proof is from the store, so each has its certificate
        setup.second().ifPresent(any -> certificates.putAll(proofs.decisions().certificates()));
        return new ProofsToCheck(
                proofs.context(),
                proofs.decisions(),
                provisional.proved(),
                provisional.provedIfTold(),
                attempt.runs().broken(),
                provisional.excludesRuns(),
                isPart ? Optional.empty() : Optional.of(certificates));
    }
}
