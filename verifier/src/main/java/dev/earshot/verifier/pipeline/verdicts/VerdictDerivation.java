package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.ClaimKind;
import dev.earshot.verifier.pipeline.proof.ObligationDecision;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.VerdictScopeBuilder;
import dev.earshot.verifier.verdict.VerdictScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the verdicts on claims from obligations and executions. The invariants are proved together, every other claim
 * about runs from them, and all of it under the assumptions: a claim is proved only if its own obligations and all of
 * these are. The verdicts are provisional until they have passed the {@link ProofGate}.
 */
final class VerdictDerivation {
    private final ProofProblem<?> problem;
    private final RoundSystem system;
    private final VerdictScopeBuilder scopes;
    private final String className;
    private final Map<ProofObligation, ObligationDecision> decided;
    private final Map<String, Trace> executions;
    private final Set<String> unreached;
    private final boolean isSearchedFully;

    /**
     * @param decisions of every obligation of the system
     * @param executions by claim: runs that break it, or that reach it
     * @param unreached the terminations that start from states which no run was seen to reach
     * @param isSearchedFully whether the searches for runs that reach a claim had their whole budget
     */
    VerdictDerivation(
            ProofProblem<?> problem,
            ObligationDecisions decisions,
            Map<String, Trace> executions,
            Set<String> unreached,
            boolean isSearchedFully) {
        this.problem = problem;
        this.system = problem.system();
        this.className = problem.className();
        this.decided = new LinkedHashMap<>(decisions.byObligation());
        Obligations.settled(system)
                .forEach((obligation, part) -> this.decided.put(
                        obligation,
                        new ObligationDecision(
                                new ObligationReport(
                                        Obligations.byProofOf(part, obligation.name()),
                                        Place.of(className, obligation.where()),
                                        ObligationDecision.proved(system),
                                        0,
                                        Duration.ZERO,
                                        false),
                                obligation.alternatives().stream().findFirst(),
                                Optional.empty(),
                                false,
                                ObligationDecision.InSmallGroups.NOT_APPLICABLE)));
        List<ProofObligation> forms = new ArrayList<>(this.decided.keySet());
        decisions.composed().values().forEach(it -> forms.add(it.composed()));
        this.scopes = new VerdictScopeBuilder(problem.protocol(), system, forms);
        this.executions = executions;
        this.unreached = unreached;
        this.isSearchedFully = isSearchedFully;
    }

    /** The obligations that have to be proved for a claim: its own, and those of others that it rests on. */
    private record Support(List<ProofObligation> own, List<ProofObligation> shared) {
        Stream<ProofObligation> all() {
            return Stream.concat(own.stream(), shared.stream());
        }
    }

    /**
     * What a claim rests on. Every claim about runs needs all invariants and lemmas, that every operation is defined,
     * and that the assumptions can be met. An assumption needs these only if it is shown from invariants.
     */
    private Support support(String name, ClaimKind kind) {
        List<ProofObligation> own = decided.keySet().stream()
                .filter(each -> each.claim().equals(name))
                .toList();
        boolean standsAlone = switch (kind) {
            case REACHABLE -> true;
            case ASSUMPTION -> !scopes.hasInvariants(sequents(name));
            case GIVEN, INVARIANT, LEMMA, DEFINEDNESS, PROPERTY, STEP, TERMINATION -> false;
        };
        return new Support(
                own,
                decided.keySet().stream()
                        .filter(each -> !standsAlone)
                        .filter(each -> each.isFoundation()
                                || (each.kind() == ProofObligation.Kind.POSSIBLE
                                        && system.assumptions().stream()
                                                .anyMatch(it -> it.name().equals(each.claim()))))
                        .toList());
    }

    /** Whether the proofs say that no run breaks the claim; that holds even where they may be vacuous. */
    boolean excludesRunsAgainst(String claim) {
        Support support = support(claim, ClaimKind.PROPERTY);
        return (claim.equals(Obligations.DEFINEDNESS) || !support.own().isEmpty())
                && support.all()
                        .allMatch(each -> each.kind() == ProofObligation.Kind.POSSIBLE
                                || decision(each).isProved());
    }

    /** The claims of those obligations that are known to be false, or for which all was tried. */
    private List<String> unproved(List<ProofObligation> obligations) {
        return obligations.stream()
                .filter(obligation -> isFailed(obligation) || isBroken(obligation))
                .map(ProofObligation::claim)
                .distinct()
                .toList();
    }

    /** Whether it is known to be false, or all was tried to prove it. */
    private boolean isFailed(ProofObligation obligation) {
        ObligationDecision decision = decision(obligation);
        return !decision.isProved() && !decision.isPassedOver();
    }

    /** Whether a run breaks what is proved from invariants that are false, as well as what is not proved. */
    private boolean isBroken(ProofObligation obligation) {
        return obligation.isFoundation() && executions.containsKey(obligation.claim());
    }

    List<ClaimReport> claims() {
        List<ClaimReport> claims = new ArrayList<>();
        // what is given is told with each claim; here only if it is not seen to be possible
        system.constraints().stream()
                .filter(constraint -> !unproved(
                                support(constraint.name(), ClaimKind.GIVEN).own())
                        .isEmpty())
                .forEach(constraint -> claims.add(report(constraint, ClaimKind.GIVEN)));
        system.assumptions().stream()
                .filter(assumption -> !of(assumption.name()).isEmpty())
                .forEach(assumption -> claims.add(report(assumption, ClaimKind.ASSUMPTION)));
        system.presence().forEach(invariant -> claims.add(report(invariant, ClaimKind.INVARIANT)));
        List<ObligationReport> definedness = of(Obligations.DEFINEDNESS);
        if (!definedness.isEmpty()) {
            Place where = new Place(
                    definedness.get(0).where().className(),
                    definedness.get(0).where().file(),
                    0);
            claims.add(report(Obligations.DEFINEDNESS, ClaimKind.DEFINEDNESS, where, scopes.ofRuns(List.of())));
        }
        system.claims().forEach(claim -> claims.add(report(claim, ClaimKind.of(claim))));
        for (GoodRoundChain chain : system.terminations()) {
            VerdictScope scope = scopes.ofTermination(chain, sequents(chain.name()));
            claims.add(report(chain.name(), ClaimKind.TERMINATION, Place.of(className, chain.where()), scope));
        }
        return claims;
    }

    private ClaimReport report(GuidedClaim claim, ClaimKind kind) {
        List<Sequent> own = sequents(claim.name());
        VerdictScope scope = kind == ClaimKind.ASSUMPTION
                ? scopes.ofAssumption(own, smallestGroup(claim.name()))
                : scopes.ofRuns(own);
        return report(claim.name(), kind, Place.of(className, claim.where()), scope);
    }

    private int smallestGroup(String claim) {
        return decided.entrySet().stream()
                .filter(it -> it.getKey().claim().equals(claim))
                .flatMap(it -> it.getValue().shown().stream().map(it.getKey()::smallestGroup))
                .reduce(1, Math::max);
    }

    /** For each obligation of the claim, the sequent that was proved, or else the first; and its composed form. */
    private List<Sequent> sequents(String claim) {
        List<Sequent> sequents = new ArrayList<>();
        decided.forEach((obligation, decision) -> {
            if (obligation.claim().equals(claim)) {
                decision.shown()
                        .or(() -> obligation.alternatives().stream().findFirst())
                        .ifPresent(sequents::add);
                decision.composed().ifPresent(it -> sequents.add(it.sequent()));
            }
        });
        return sequents;
    }

    private List<ObligationReport> of(String claim) {
        return decided.entrySet().stream()
                .filter(entry -> entry.getKey().claim().equals(claim))
                .map(entry -> entry.getValue().report())
                .toList();
    }

    private ClaimReport report(String name, ClaimKind kind, Place where, VerdictScope scope) {
        List<ObligationReport> obligations = of(name);
        Verdict verdict = verdict(name, kind, new Verdict.Proved(scope.constraints()));
        List<ObligationReport> told = verdict instanceof Verdict.Refuted
                ? obligations.stream().map(VerdictDerivation::ofFalseClaim).toList()
                : obligations;
        boolean isExecuted = kind == ClaimKind.REACHABLE || verdict instanceof Verdict.Refuted;
        return new ClaimReport(name, kind.id(), where, verdict, isExecuted ? scope.ofRun() : scope, told);
    }

    /**
     * An obligation may hold in a group where its claim is false, since it takes the invariants for true. To say so
     * misleads.
     */
    private static ObligationReport ofFalseClaim(ObligationReport it) {
        return it.verdict() instanceof Verdict.Unknown open
                ? new ObligationReport(
                        it.name(),
                        it.where(),
                        new Verdict.Unknown(open.why(), Optional.empty(), open.leaf(), open.hint()),
                        it.effort(),
                        it.time(),
                        it.cached())
                : it;
    }

    private Verdict verdict(String name, ClaimKind kind, Verdict.Proved proved) {
        Trace trace = executions.get(name);
        if (kind == ClaimKind.REACHABLE) {
            return trace != null
                    ? new Verdict.Witnessed(trace)
                    : unknown("no run was found that reaches it"
                            + (isSearchedFully
                                    ? " within the budgets of the explorer, sampling and the solver"
                                    : " by a short search; the full one waits until all obligations are proved"));
        }
        if (trace != null) {
            return problem.refutedBy(trace);
        }
        Support support = withoutEchoes(support(name, kind));
        Optional<Verdict> failed = support.own().stream()
                .filter(this::isFailed)
                // the reason of an obligation without a proof comes first
                .sorted(Comparator.comparing(this::hasProof))
                .map(obligation -> decision(obligation).report().verdict())
                .reduce(VerdictDerivation::worse);
        boolean lacksOthers = failed.filter(Verdict.Unknown.class::isInstance).isPresent()
                && support.own().stream().allMatch(this::hasProof)
                && support.shared().stream().anyMatch(each -> isFailed(each) && !hasProof(each) && each.isFoundation());
        if (failed.isPresent() && !lacksOthers) {
            return failed.get();
        }
        if (of(name).isEmpty()) {
            return unknown("it has no proof obligation");
        }
        List<String> unproved = unproved(support.shared().stream()
                .filter(each -> !support.own().contains(each))
                .toList());
        if (!unproved.isEmpty()) {
            return new Verdict.Given(unproved, unproved.stream().anyMatch(this::isBroken));
        }
        if (!support.all().allMatch(each -> decision(each).isProved())) {
            throw new AssertionError("an obligation that \"" + name + "\" rests on was skipped");
        }
        return unreached.contains(name)
                ? unknown("the proof may be vacuous: no run of up to seven processes was found that reaches its start: "
                        + start(name))
                : proved;
    }

    /** An invariant that fails initially can make proofs from it vacuous. Its failure is the cause, and stays. */
    private Support withoutEchoes(Support support) {
        if (support.all().noneMatch(it -> it.kind() == ProofObligation.Kind.INITIAL && isFailed(it) && !hasProof(it))) {
            return support;
        }
        Predicate<ProofObligation> stays =
                it -> !(hasProof(it) && decision(it).report().verdict() instanceof Verdict.Vacuous);
        return new Support(
                support.own().stream().filter(stays).toList(),
                support.shared().stream().filter(stays).toList());
    }

    /** Whether it is valid, even if its premises are not known to be satisfiable. */
    private boolean hasProof(ProofObligation obligation) {
        return decision(obligation).shown().isPresent();
    }

    private boolean isBroken(String claim) {
        return executions.containsKey(claim)
                || of(claim).stream()
                        .map(ObligationReport::verdict)
                        .anyMatch(verdict -> verdict instanceof Verdict.Refuted || verdict instanceof Verdict.Vacuous);
    }

    private String start(String termination) {
        return system.terminations().stream()
                .filter(chain -> chain.name().equals(termination))
                .flatMap(chain -> chain.start().stream())
                .map(start -> "\"" + start.name() + "\" (" + start.where() + ")")
                .collect(Collectors.joining());
    }

    private static Verdict unknown(String why) {
        return new Verdict.Unknown(why, Optional.empty(), "");
    }

    /** What two failed obligations say of their claim. It is known to hold only where both are. */
    static Verdict worse(Verdict first, Verdict second) {
        if (first instanceof Verdict.Unknown one && second instanceof Verdict.Unknown other) {
            return new Verdict.Unknown(
                    one.why(),
                    one.held().flatMap(held -> other.held().map(it -> held.meet(it))),
                    one.leaf(),
                    one.hint());
        }
        return rank(first) <= rank(second) ? first : second;
    }

    private static int rank(Verdict verdict) {
        if (verdict instanceof Verdict.Refuted) {
            return 0;
        }
        if (verdict instanceof Verdict.Vacuous) {
            return 1;
        }
        return verdict instanceof Verdict.NotInductive ? 2 : 3;
    }

    private ObligationDecision decision(ProofObligation obligation) {
        return Objects.requireNonNull(decided.get(obligation));
    }
}
