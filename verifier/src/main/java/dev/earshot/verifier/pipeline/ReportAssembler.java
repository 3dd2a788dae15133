package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.ProcessConstants;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.InferenceSummary;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ReportDetails;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.constructors.UnprovedConstructors;
import dev.earshot.verifier.infer.auxiliary.AuxiliaryInvariants;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.advice.LivenessTasks;
import dev.earshot.verifier.pipeline.advice.SpecificationNotes;
import dev.earshot.verifier.pipeline.crosscheck.CheckResults;
import dev.earshot.verifier.pipeline.crosscheck.RequiredCheck;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.RefusedCodeSearch;
import dev.earshot.verifier.pipeline.search.ProofAttempt;
import dev.earshot.verifier.pipeline.search.ProofModel;
import dev.earshot.verifier.pipeline.search.SystemProofs;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.pipeline.verdicts.ClaimNames;
import dev.earshot.verifier.pipeline.verdicts.ProofGate.FinalVerdicts;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.DisjointQuorums;
import dev.earshot.verifier.verdict.ReportNotes;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Puts the report of one verification together. It changes no verdict.
 *
 * @param <P> the processes
 */
final class ReportAssembler<P extends RoundProcess<?, ?>> {
    private final long start = System.nanoTime();
    private final Protocol<P> protocol;
    private final String className;
    private final Set<String> asked;
    private final VerificationServices services;
    private final VerificationSetup setup;
    private final VerificationScheduler scheduler;

    /**
     * Starts the clock of the verification.
     *
     * @param asked the claims that are verified, or none for all
     */
    ReportAssembler(Protocol<P> protocol, Set<String> asked, VerificationServices services) {
        this.protocol = protocol;
        this.className = protocol.type().getName();
        this.asked = asked;
        this.services = services;
        this.setup = services.setup();
        this.scheduler = services.scheduler();
    }

    /** The report on code that the reader refuses. Nothing is proved of it, but a run may refute a claim. */
    Report ofRefusedCode(Reading reading) {
        List<Report.Refusal> refusals = reading.refusals().stream()
                .map(refusal -> new Report.Refusal(Place.of(className, refusal.where()), refusal.toString()))
                .toList();
        setup.progress().refused(refusals);
        RefusedCodeSearch searched = RefusedCodeSearch.of(
                protocol,
                asked,
                setup.options(),
                scheduler::isCancelled,
                scheduler.attempts().at(Attempt.Stage.RUNS));
        return new Report(
                protocol.name(),
                className,
                List.of(),
                "",
                refusals,
                ClaimAccounting.unread(protocol, searched.runs()),
                Report.Validation.NONE,
                List.of(),
                0,
                environment(),
                Optional.empty(),
                Duration.ofNanos(System.nanoTime() - start),
                ReportDetails.of(
                        protocol,
                        asked,
                        ReportNotes.of(List.of(searched.note())),
                        Optional.empty(),
                        List.of(),
                        TerminationAnswers.NONE,
                        Map.of()));
    }

    /**
     * The report with these verdicts. It also tells what the proved termination claims need of a real network, and
     * whether the lemma file was saved; both wait until the verdicts are final.
     *
     * @param unexamined the claims that wait until a refuted one is mended
     * @param termination is asked last, so that a user who cancels its searches loses nothing else
     */
    Report of(
            ProofModel<P> model,
            ProofAttempt<P> attempt,
            FinalVerdicts verdicts,
            Set<String> unexamined,
            ReportNotes remarks,
            Supplier<TerminationAnswers> termination) {
        RoundSystem system = model.system();
        SystemProofs<P> proofs = attempt.proofs();
        CheckResults checks = verdicts.checks();
        int stopped = scheduler.stoppedByClock();
        boolean isFinal = asked.isEmpty() && setup.runs(OptionalStep.SAVING_LEMMAS) && !verdicts.areProofsWithheld();
        ReportNotes notes = ReportNotes.of(model.composition().notes())
                .and(model.subject().reading().notes())
                .and(AuxiliaryInvariants.notes(system))
                .and(checks.notes(RequiredCheck.Target.READING))
                .and(remarks)
                .and(checks.notes(RequiredCheck.Target.PROOFS))
                .and(closingNotes(model, verdicts.claims(), stopped))
                .and(attempt.lemmaFile().close(proofs, isFinal, !model.leftOut().isEmpty()));
        List<LivenessRequirements> liveness = setup.runs(OptionalStep.LIVENESS_REQUIREMENTS)
                ? new LivenessTasks(proofs.problem(), services, proofs.decisions(), model.closingRules())
                        .of(verdicts.claims())
                : List.of();
        TerminationAnswers terminations = termination.get();
        return new Report(
                protocol.name(),
                className,
                rounds(system),
                system.print(),
                List.of(),
                ClaimAccounting.claims(protocol, asked, verdicts.claims()),
                checks.coverage().validation(),
                checks.coverage().explored(),
                stopped,
                environment(),
                checks.coverage().secondOpinion(),
                Duration.ofNanos(System.nanoTime() - start),
                ReportDetails.of(
                        protocol,
                        asked,
                        notes,
                        inferred(proofs, system, unexamined),
                        liveness,
                        terminations,
                        words(proofs.problem())));
    }

    private static Map<String, String> words(ProofProblem<?> problem) {
        Map<String, String> words = new HashMap<>();
        problem.obligations().forEach(it -> words.put(it.name(), it.words()));
        Obligations.settled(problem.system())
                .forEach((it, part) ->
                        words.put(Obligations.byProofOf(part, it.name()), Obligations.byProofOf(part, it.words())));
        return words;
    }

    private List<Report.RoundReport> rounds(RoundSystem system) {
        return system.rounds().stream()
                .map(round -> new Report.RoundReport(round.name(), Place.of(className, round.where())))
                .toList();
    }

    /** A run of a smaller group has another cause. */
    private static String disjointNote(DisjointQuorums quorums, List<ClaimReport> claims) {
        boolean hasRun = claims.stream()
                .anyMatch(it -> it.verdict() instanceof Verdict.Refuted refuted
                        && refuted.trace().schedule().n() >= quorums.n());
        return quorums.text() + (hasRun ? "" : "; but no run is known in which both count");
    }

    private List<String> closingNotes(ProofModel<P> model, List<ClaimReport> claims, int stopped) {
        List<String> notes = new ArrayList<>();
        ClaimMessages.leftOut(protocol)
                .filter(any -> setup.runs(OptionalStep.CLASS_NOTES))
                .ifPresent(notes::add);
        if (claims.isEmpty() && asked.stream().anyMatch(ClaimAccounting::isDefinedness)) {
            notes.add("the code has no operation that can fail, so definedness needs no proof");
        }
        notes.addAll(SpecificationNotes.singleGoodRounds(
                model.selected(), ClaimNames.claimsWith(claims, Verdict.Refuted.class::isInstance)));
        if (claims.stream()
                .anyMatch(it -> it.kind().equals("property") && !it.verdict().isGood())) {
            DisjointQuorums.in(model.system()).ifPresent(it -> notes.add(disjointNote(it, claims)));
        }
        SpecificationNotes.leftOut(model.subject().simplified(), model.selected())
                .filter(any -> setup.runs(OptionalStep.OTHER_CLAIMS))
                .ifPresent(notes::add);
        if (stopped > 0) {
            notes.add(stopped + (stopped == 1 ? " solver call" : " solver calls")
                    + " timed out on this machine before using the whole budget; a faster machine may decide what is"
                    + " unknown here");
        }
        if (setup.runs(OptionalStep.CLASS_NOTES)
                && ProcessConstants.of(protocol).isStandard()) {
            notes.addAll(UnprovedConstructors.of(protocol.type()));
        }
        return notes;
    }

    private Optional<InferenceSummary> inferred(SystemProofs<P> proofs, RoundSystem stated, Set<String> unexamined) {
        InferredLemmas lemmas = proofs.problem().lemmas();
        Optional<String> open = proofs.openGoal().map(goal -> goal.claim());
        return lemmas.isEmpty() && open.isEmpty() && unexamined.isEmpty()
                ? Optional.empty()
                : Optional.of(new InferenceSummary(
                        lemmas.statements(),
                        lemmas.rounds(stated),
                        lemmas::addedTo,
                        open,
                        unexamined,
                        new InferenceSummary.Inputs(protocol, setup.options(), setup.reader(), setup.store())));
    }

    private Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("classes", protocol.identity());
        environment.put("origin", protocol.origin());
        environment.put("solver", Prover.version());
        environment.put(
                "seed",
                Integer.toString(setup.options().proving().attempts().get(0).seed()));
        environment.put("java", System.getProperty("java.version"));
        return environment;
    }
}
