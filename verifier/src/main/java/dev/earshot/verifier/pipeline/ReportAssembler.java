package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.ProcessConstants;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.InferenceSummary;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ReportDetails;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.constructors.UnprovedConstructors;
import dev.earshot.verifier.infer.auxiliary.AuxiliaryInvariants;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.ProofGate.FinalVerdicts;
import dev.earshot.verifier.pipeline.crosscheck.CheckResults;
import dev.earshot.verifier.pipeline.crosscheck.RequiredCheck;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.runs.RefusedCodeSearch;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.session.Memo;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.DisjointQuorums;
import dev.earshot.verifier.verdict.ReportNotes;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.time.Duration;
import java.util.ArrayList;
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
    private final VerificationSetup setup;
    private final VerificationScheduler scheduler;
    private final boolean isPart;

    /**
     * Starts the clock of the verification.
     *
     * @param asked the claims that are verified, or none for all
     * @param isPart whether the protocol is verified for a sequence, which needs no advice on running it
     */
    ReportAssembler(
            Protocol<P> protocol,
            Set<String> asked,
            VerificationSetup setup,
            VerificationScheduler scheduler,
            boolean isPart) {
        this.protocol = protocol;
        this.className = protocol.type().getName();
        this.asked = asked;
        this.setup = setup;
        this.scheduler = scheduler;
        this.isPart = isPart;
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
                        TerminationAnswers.NONE));
    }

    /**
     * The report with these verdicts. It also tells what the proved termination claims need of a real network, and
     * whether the lemma file was saved; both wait until the verdicts are final.
     *
     * @param provisional what came with the verdicts before the gate
     * @param termination is asked last, so that a user who cancels its searches loses nothing else
     */
    Report of(
            ProofModel<P> model,
            ProofAttempt<P> attempt,
            ProvisionalVerdicts provisional,
            CheckResults checks,
            FinalVerdicts verdicts,
            Supplier<TerminationAnswers> termination) {
        RoundSystem system = model.system();
        SystemProofs<P> proofs = attempt.proofs();
        ReportNotes remarks = provisional.remarks().notes(setup.reader());
        int stopped = scheduler.stoppedByClock();
        boolean isFinal = asked.isEmpty() && !setup.options().quick() && !verdicts.areProofsWithheld();
        ReportNotes notes = ReportNotes.of(model.composition().notes())
                .and(model.subject().reading().notes())
                .and(AuxiliaryInvariants.notes(system))
                .and(checks.notes(RequiredCheck.Target.READING))
                .and(remarks)
                .and(provisional.notes())
                .and(checks.notes(RequiredCheck.Target.PROOFS))
                .and(closingNotes(model, verdicts.claims(), stopped))
                .and(attempt.lemmaFile().close(proofs, isFinal, !model.leftOut().isEmpty()));
        List<LivenessRequirements> liveness = isPart
                ? List.of()
                : new LivenessTasks(proofs.context(), proofs.decisions(), model.closingRules())
                        .of(verdicts.claims(), className);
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
                        inferred(proofs, system, provisional.unexamined()),
                        liveness,
                        terminations));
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
        ClaimMessages.leftOut(protocol).filter(any -> !isPart).ifPresent(notes::add);
        if (claims.isEmpty() && asked.stream().anyMatch(ClaimAccounting::isDefinedness)) {
            notes.add("the code has no operation that can fail, so definedness needs no proof");
        }
        notes.addAll(SpecificationNotes.singleGoodRounds(
                model.selected(), ResultVerdicts.claimsWith(claims, Verdict.Refuted.class::isInstance)));
        if (claims.stream()
                .anyMatch(it -> it.kind().equals("property") && !it.verdict().isGood())) {
            DisjointQuorums.in(model.system()).ifPresent(it -> notes.add(disjointNote(it, claims)));
        }
        SpecificationNotes.leftOut(model.subject().simplified(), model.selected())
                .filter(any -> setup.inference() != InferenceMode.OTHERS_GIVEN)
                .ifPresent(notes::add);
        if (stopped > 0) {
            notes.add(stopped + (stopped == 1 ? " solver call" : " solver calls")
                    + " timed out on this machine before using the whole budget; a faster machine may decide what is"
                    + " unknown here");
        }
        if (!isPart && ProcessConstants.of(protocol).isStandard()) {
            notes.addAll(UnprovedConstructors.of(protocol.type()));
        }
        return notes;
    }

    private Optional<InferenceSummary> inferred(SystemProofs<P> proofs, RoundSystem stated, Set<String> unexamined) {
        InferredLemmas lemmas = proofs.context().lemmas;
        Optional<String> open = proofs.openGoal().map(goal -> goal.claim());
        return lemmas.isEmpty() && open.isEmpty() && unexamined.isEmpty()
                ? Optional.empty()
                : Optional.of(new InferenceSummary(
                        lemmas.statements(),
                        lemmas.rounds(stated),
                        lemmas::addedTo,
                        open,
                        unexamined,
                        withoutInference(protocol, asked, setup)));
    }

    /** Static, so that a report holds on to no solver. */
    private static Supplier<Report> withoutInference(
            Protocol<?> protocol, Set<String> claims, VerificationSetup setup) {
        VerificationSetup stated = new VerificationSetup(
                setup.options(),
                Progress.none(),
                setup.reader(),
                setup.store(),
                Optional.empty(),
                InferenceMode.OFF,
                Optional.empty());
        Memo<Set<String>, Report> once = new Memo<>(asked -> {
            try (VerificationScheduler scheduler = stated.scheduler()) {
                return Verifications.verify(protocol, asked, stated, scheduler);
            }
        });
        return () -> once.of(claims);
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
