package dev.earshot.verifier.pipeline.advice;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.infer.search.InvariantSuggestions;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.verdicts.ProofGate;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Memo;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.refute.Instances;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives each open claim of a report a diagnosis and a next step. For one thread. */
final class OpenClaimAdvice {
    private final Set<String> refuted;
    private final Set<String> failed;
    private final Supplier<InvariantSuggestions.ProvedSuggestions> inference;
    private final Supplier<Asking> asking;

    /** By name, the claims that were advised on before the long searches for runs. */
    private final Map<String, ClaimReport> early = new HashMap<>();

    /** Advice on these verdicts, which follow from the decisions. Nothing is tried until it is asked for. */
    <P extends RoundProcess<?, ?>> OpenClaimAdvice(
            List<ClaimReport> claims,
            ProofProblem<P> problem,
            VerificationServices services,
            ObligationDecisions decisions) {
        Map<ProofObligation, Outcome> outcomes = decisions.openOutcomes();
        Protocol<P> protocol = problem.protocol();
        Session session = problem.session();
        Options options = services.options();
        boolean isThorough = services.runs(OptionalStep.COSTLY_ADVICE);
        this.refuted = refuted(claims);
        this.failed = claims.stream()
                .flatMap(claim -> claim.obligations().stream())
                .filter(each -> !each.verdict().isGood())
                .map(ObligationReport::name)
                .collect(Collectors.toSet());
        // a refutation is the answer, and inference cannot succeed beside it
        Set<String> invalid = services.inference() == InferenceMode.SUGGEST && isThorough && refuted.isEmpty()
                ? invalid(claims, outcomes)
                : Set.of();
        this.inference = once(() -> invalid.isEmpty()
                ? InvariantSuggestions.ProvedSuggestions.NONE
                : InvariantSuggestions.of(
                        protocol,
                        Instances.of(protocol)::among,
                        session,
                        problem.prover(),
                        invalid,
                        InvariantSuggestions.EFFORT));
        this.asking = once(() -> new Asking(
                new ProofAdviser(protocol, session, options.proving(), invalid, inference)
                        .composing(decisions.composed()),
                session.model(),
                problem.obligations(),
                outcomes,
                failing(claims),
                isThorough));
    }

    private static <T> Supplier<T> once(Supplier<T> work) {
        Memo<Boolean, T> memo = new Memo<>(any -> work.get());
        return () -> memo.of(true);
    }

    private static Set<String> refuted(List<ClaimReport> claims) {
        return claims.stream()
                .filter(claim -> claim.verdict() instanceof Verdict.Refuted)
                .map(ClaimReport::name)
                .collect(Collectors.toSet());
    }

    /** Takes this as the advice on its claim. */
    void adopt(ClaimReport advised) {
        early.put(advised.name(), advised);
    }

    /** Advises on the claims that have an open obligation, and tells each as soon as it has its advice. */
    void giveEarly(List<ClaimReport> claims, Consumer<ClaimReport> told) {
        for (ClaimReport claim : claims) {
            if (ProofGate.isOpen(claim.verdict()) && !claim.obligations().isEmpty()) {
                told.accept(
                        early.computeIfAbsent(claim.name(), any -> asking.get().advised(claim)));
            }
        }
    }

    /** Whether all obligations are proved with invariants that inference finds, so that no run breaks a claim. */
    boolean lacksOnlyInvariants() {
        return !failed.isEmpty() && inference.get().closed().containsAll(failed);
    }

    /** Whether no further claim was refuted since this advice was begun. */
    boolean fits(List<ClaimReport> claims) {
        return refuted.equals(refuted(claims));
    }

    /** The claim with a diagnosis and a next step, if it is unknown or not inductive. */
    ClaimReport advised(ClaimReport claim) {
        if (!ProofGate.isOpen(claim.verdict())) {
            return claim;
        }
        return early.computeIfAbsent(claim.name(), any -> asking.get().advised(claim));
    }

    /** The names of the obligations that have a counterexample, executed or not. */
    private static Set<String> invalid(List<ClaimReport> claims, Map<ProofObligation, Outcome> outcomes) {
        Set<String> names = new HashSet<>();
        claims.stream()
                .flatMap(claim -> claim.obligations().stream())
                .filter(each -> each.verdict() instanceof Verdict.NotInductive)
                .forEach(each -> names.add(each.name()));
        outcomes.forEach((obligation, outcome) -> {
            if (outcome instanceof Outcome.Refuted && obligation.kind() != ProofObligation.Kind.POSSIBLE) {
                names.add(obligation.name());
            }
        });
        return names;
    }

    /** The first invariant or lemma with a counterexample. */
    private static Optional<String> failing(List<ClaimReport> claims) {
        return claims.stream()
                .filter(claim ->
                        claim.kind().equals("invariant") || claim.kind().equals("lemma"))
                .filter(claim ->
                        claim.verdict() instanceof Verdict.Refuted || claim.verdict() instanceof Verdict.NotInductive)
                .map(ClaimReport::name)
                .findFirst();
    }

    /** Puts to the adviser the question that fits each verdict. */
    private record Asking(
            ProofAdviser adviser,
            RoundSystem system,
            List<ProofObligation> obligations,
            Map<ProofObligation, Outcome> outcomes,
            Optional<String> failing,
            boolean isThorough) {
        ClaimReport advised(ClaimReport claim) {
            Optional<ObligationReport> cause = claim.obligations().stream()
                    .filter(each -> isCause(each.verdict(), claim.verdict()))
                    .findFirst();
            Optional<ClaimAdvice> finding = cause.isPresent()
                    ? obligation(cause.get()).flatMap(obligation -> finding(obligation, claim))
                    : wanted(claim).map(adviser::ofUnreached);
            Verdict verdict = finding.map(it -> with(claim.verdict(), it)).orElse(claim.verdict());
            List<ObligationReport> told = claim.obligations().stream()
                    .map(each -> new ObligationReport(
                            each.name(),
                            each.where(),
                            cause.equals(Optional.of(each)) ? verdict : undiagnosed(each),
                            each.effort(),
                            each.time(),
                            each.cached()))
                    .toList();
            return new ClaimReport(
                    claim.name(),
                    claim.kind(),
                    claim.where(),
                    verdict,
                    claim.scope(),
                    told,
                    finding.map(ClaimAdvice::diagnosis));
        }

        /** An unknown claim has the reason of one obligation, and the bounds of all. */
        private static boolean isCause(Verdict own, Verdict ofClaim) {
            return (own instanceof Verdict.Unknown one && ofClaim instanceof Verdict.Unknown all)
                    ? one.why().equals(all.why()) && one.leaf().equals(all.leaf())
                    : own.equals(ofClaim);
        }

        private Optional<ProofObligation> obligation(ObligationReport report) {
            return obligations.stream()
                    .filter(each -> each.name().equals(report.name()))
                    .findFirst();
        }

        /** A step is not called a counterexample to induction if its first state may violate a stated invariant. */
        private Verdict undiagnosed(ObligationReport report) {
            return report.verdict() instanceof Verdict.NotInductive
                            && obligation(report).filter(adviser::isRestricted).isPresent()
                    ? new Verdict.Unknown(ProofAdviser.RESTRICTED, Optional.empty(), "")
                    : report.verdict();
        }

        private Optional<ClaimAdvice> finding(ProofObligation obligation, ClaimReport claim) {
            Verdict verdict = claim.verdict();
            Optional<Structure> model = Optional.empty();
            if (obligation.kind() != ProofObligation.Kind.POSSIBLE) {
                model = outcomes.get(obligation) instanceof Outcome.Refuted refuted
                        ? Optional.of(adviser.shrunk(obligation, refuted.structure()))
                        : verdict instanceof Verdict.Unknown unknown
                                        && !unknown.leaf().isEmpty()
                                ? Optional.empty()
                                : adviser.counterexample(obligation);
            }
            if (verdict instanceof Verdict.NotInductive step) {
                return model.map(found -> adviser.ofFalse(obligation, found, Optional.of(step.step())));
            }
            if (model.isPresent() || !isThorough) {
                return model.map(found -> adviser.ofFalse(obligation, found, Optional.empty()));
            }
            Verdict.Unknown unknown = (Verdict.Unknown) verdict;
            OptionalInt held =
                    unknown.held().stream().mapToInt(Verdict.Held::to).findFirst();
            List<ProofObligation> siblings = claim.obligations().stream()
                    .filter(each -> ProofGate.isOpen(each.verdict()))
                    .flatMap(each -> obligation(each).stream())
                    .toList();
            return Optional.of(
                    adviser.ofOpen(obligation, new ProofAdviser.Failure(unknown.leaf(), held), failing, siblings));
        }

        /** The state that a run was to reach for the claim. */
        private Optional<GuidedClaim> wanted(ClaimReport claim) {
            return Stream.concat(
                            system.claims().stream()
                                    .filter(each -> each.kind() == GuidedClaim.Kind.REACHABLE
                                            && each.name().equals(claim.name())),
                            system.terminations().stream()
                                    .filter(chain -> chain.name().equals(claim.name()))
                                    .flatMap(chain -> chain.start().stream()))
                    .filter(each -> isThorough)
                    .findFirst();
        }

        private static Verdict with(Verdict verdict, ClaimAdvice finding) {

            if (finding.why().isPresent()) {
                return new Verdict.Unknown(finding.why().get(), Optional.empty(), "", finding.next());
            }
            if (verdict instanceof Verdict.NotInductive step) {
                return new Verdict.NotInductive(step.step(), step.parts(), finding.next());
            }
            Verdict.Unknown unknown = (Verdict.Unknown) verdict;
            return new Verdict.Unknown(unknown.why(), unknown.held(), unknown.leaf(), finding.next());
        }
    }
}
