package dev.earshot.verifier;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.advice.Adviser;
import dev.earshot.verifier.advice.Finding;
import dev.earshot.verifier.diagnosis.Diagnosis;
import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Binder;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.MailboxOperator;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.StateVariable;
import dev.earshot.verifier.transition.StatedClaim;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.TransitionSystem;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hints for the author when no proof is found, derived from the claims and the rounds. */
final class Advice {
    /** More names than this help nobody. */
    private static final int FEW = 3;

    private final TransitionSystem system;
    private final Set<String> invariants = new HashSet<>();
    /** What the invariants speak of. */
    private final Set<Function> known = new HashSet<>();

    Advice(TransitionSystem system) {
        this.system = system;
        for (StatedClaim claim : system.claims()) {
            if (claim.isInvariant()) {
                invariants.add(claim.name());
                claim.at().forEach(at -> known.addAll(Rewriting.functions(at.formula())));
            }
        }
    }

    /**
     * The claims with a diagnosis and a next step for each that is unknown or not inductive.
     *
     * @param outcomes what the prover last answered, for the obligations that are not proved
     */
    static <P extends RoundProcess<?, ?>> List<ClaimReport> advised(
            List<ClaimReport> claims,
            Protocol<P> protocol,
            Session session,
            Prover prover,
            Options options,
            List<Obligation> obligations,
            Map<Obligation, Outcome> outcomes) {
        if (claims.stream().noneMatch(claim -> isOpen(claim.verdict()))) {
            return claims;
        }
        // a refutation is the answer, and inference cannot succeed beside it
        boolean mayInfer =
                !options.quick() && claims.stream().noneMatch(claim -> claim.verdict() instanceof Verdict.Refuted);
        Adviser adviser = new Adviser(protocol, session, options.proving(), () -> mayInfer ? List.of() : List.of());
        Asking asking = new Asking(adviser, session.system(), obligations, outcomes, failing(claims), options.quick());
        return claims.stream()
                .map(claim -> isOpen(claim.verdict()) ? asking.advised(claim) : claim)
                .toList();
    }

    private static boolean isOpen(Verdict verdict) {
        return verdict instanceof Verdict.Unknown || verdict instanceof Verdict.NotInductive;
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
            Adviser adviser,
            TransitionSystem system,
            List<Obligation> obligations,
            Map<Obligation, Outcome> outcomes,
            Optional<String> failing,
            boolean isQuick) {
        ClaimReport advised(ClaimReport claim) {
            Optional<ObligationReport> cause = claim.obligations().stream()
                    .filter(each -> isCause(each.verdict(), claim.verdict()))
                    .findFirst();
            Optional<Finding> finding = cause.isPresent()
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
            return new ClaimReport(claim.name(), claim.kind(), claim.where(), verdict, claim.scope(), told);
        }

        /** An unknown claim has the reason of one obligation, and the bounds of all. */
        private static boolean isCause(Verdict own, Verdict ofClaim) {
            return own instanceof Verdict.Unknown one && ofClaim instanceof Verdict.Unknown all
                    ? one.why().equals(all.why()) && one.leaf().equals(all.leaf())
                    : own.equals(ofClaim);
        }

        private Optional<Obligation> obligation(ObligationReport report) {
            return obligations.stream()
                    .filter(each -> each.name().equals(report.name()))
                    .findFirst();
        }

        /** A step is not called a counterexample to induction if its first state may violate a stated invariant. */
        private Verdict undiagnosed(ObligationReport report) {
            return report.verdict() instanceof Verdict.NotInductive
                            && obligation(report).filter(adviser::isRestricted).isPresent()
                    ? new Verdict.Unknown(Adviser.RESTRICTED, Optional.empty(), "")
                    : report.verdict();
        }

        private Optional<Finding> finding(Obligation obligation, ClaimReport claim) {
            Verdict verdict = claim.verdict();
            Optional<Structure> model = Optional.empty();
            if (obligation.kind() != Obligation.Kind.POSSIBLE) {
                model = outcomes.get(obligation) instanceof Outcome.Refuted refuted
                        ? Optional.of(refuted.structure())
                        : verdict instanceof Verdict.Unknown unknown
                                        && !unknown.leaf().isEmpty()
                                ? Optional.empty()
                                : adviser.counterexample(obligation);
            }
            if (verdict instanceof Verdict.NotInductive step) {
                return model.map(found -> adviser.ofFalse(obligation, found, Optional.of(step.step())));
            }
            if (model.isPresent() || isQuick) {
                return model.map(found -> adviser.ofFalse(obligation, found, Optional.empty()));
            }
            Verdict.Unknown unknown = (Verdict.Unknown) verdict;
            OptionalInt held =
                    unknown.held().stream().mapToInt(Verdict.Held::to).findFirst();
            List<Obligation> siblings = claim.obligations().stream()
                    .filter(each -> isOpen(each.verdict()))
                    .flatMap(each -> obligation(each).stream())
                    .toList();
            return Optional.of(adviser.ofOpen(obligation, unknown.leaf(), held, failing, siblings));
        }

        /** The state that a run was to reach for the claim. */
        private Optional<StatedClaim> wanted(ClaimReport claim) {
            return Stream.concat(
                            system.claims().stream()
                                    .filter(each -> each.kind() == StatedClaim.Kind.REACHABLE
                                            && each.name().equals(claim.name())),
                            system.terminations().stream()
                                    .filter(chain -> chain.name().equals(claim.name()))
                                    .flatMap(chain -> chain.start().stream()))
                    .filter(each -> !isQuick)
                    .findFirst();
        }

        private static Verdict with(Verdict verdict, Finding finding) {
            Optional<Diagnosis> diagnosis = Optional.of(finding.diagnosis());
            if (finding.why().isPresent()) {
                return new Verdict.Unknown(finding.why().get(), Optional.empty(), "", finding.next(), diagnosis);
            }
            if (verdict instanceof Verdict.NotInductive step) {
                return new Verdict.NotInductive(step.step(), step.parts(), finding.next(), diagnosis);
            }
            Verdict.Unknown unknown = (Verdict.Unknown) verdict;
            return new Verdict.Unknown(unknown.why(), unknown.held(), unknown.leaf(), finding.next(), diagnosis);
        }
    }

    /** A sentence that names what an invariant should mention; empty if that is not evident. */
    String missing(Obligation obligation) {
        List<String> sentences = new ArrayList<>();
        Term goal = goal(obligation);
        Set<Function> spoken = Rewriting.functions(goal);
        if ((spoken.contains(Vocabulary.ALIVE) || spoken.contains(Vocabulary.ALIVE_AFTER))
                && !known.contains(Vocabulary.ALIVE)) {
            sentences.add(
                    "it speaks of who is alive, of whom no invariant says anything: an invariant is missing of what"
                            + " those that are alive have in common, or of how many are not, such as"
                            + " g -> g.forAll(p -> g.count(q -> !g.alive(q)) <= p.f)");
        }
        Set<Function> read = read(obligation, spoken);
        List<String> fields = system.variables().stream()
                .filter(field -> field.functions().stream().anyMatch(read::contains)
                        && field.functions().stream().noneMatch(known::contains))
                .map(StateVariable::name)
                .toList();
        if (!fields.isEmpty()) {
            sentences.add("it depends on " + String.join(", ", fields)
                    + ", of which no invariant says anything (earshot infer looks for one)");
        }
        return String.join("; ", sentences);
    }

    /** The fields before the round that the goal depends on. */
    private Set<Function> read(Obligation obligation, Set<Function> spoken) {
        Set<Function> read = new HashSet<>(spoken);
        RoundRelation round = system.rounds().get(obligation.round());
        for (Layout.Update update : round.updates()) {
            if (spoken.contains(Tense.AFTER.of(update.function()))) {
                read.addAll(Rewriting.functions(update.value()));
            }
        }
        for (MailboxOperator operator : round.operators()) {
            if (read.contains(operator.function())) {
                read.addAll(Rewriting.functions(operator.member()));
                read.addAll(Rewriting.functions(operator.key()));
                read.addAll(Rewriting.functions(operator.rank()));
            }
        }
        return read;
    }

    /**
     * What can be tried where there is neither a proof nor a counterexample, as a sentence; empty if nothing is plain.
     */
    String toTry(Obligation obligation, Outcome.Unknown unknown) {
        List<String> sentences = new ArrayList<>();
        String missing = missing(obligation);
        if (!missing.isEmpty()) {
            sentences.add(missing);
        }
        if (obligation.kind() == Obligation.Kind.KEPT && system.rounds().size() > 1) {
            int count = system.rounds().size();
            String before = system.rounds()
                    .get((obligation.round() + count - 1) % count)
                    .name();
            sentences.add("it is " + system.rounds().get(obligation.round()).name()
                    + " that is not proved to keep it: say more of the states in which that round starts, by an invariant"
                    + " .after(" + before + ".class)");
        }
        int parts = parts(goal(obligation));
        if (parts > 1) {
            sentences.add("it says " + parts + " things at once: as claims of their own they tell which of them fails");
        }
        List<String> used = unknown.premises().stream()
                .filter(label -> invariants.contains(label) && !label.equals(obligation.claim()))
                .distinct()
                .toList();
        if (invariants.size() > 1 && used.size() <= FEW) {
            sentences.add(
                    used.isEmpty()
                            ? "small groups need no other invariant for it"
                            : "small groups need no other invariants for it than "
                                    + used.stream()
                                            .map(name -> "\"" + name + "\"")
                                            .collect(Collectors.joining(", ")));
        }
        return String.join("; ", sentences);
    }

    /** How many things are claimed of all. */
    private static int parts(Term goal) {
        Term claimed = goal;
        while (claimed instanceof Bind bind && bind.is(Binder.FOR_ALL)) {
            claimed = bind.body();
        }
        return claimed instanceof Apply apply && apply.is(Operator.AND)
                ? apply.arguments().size()
                : 1;
    }

    private static Term goal(Obligation obligation) {
        return obligation.alternatives().get(0).goal().formula();
    }

    /**
     * Which invariant is missing for an assumption to be possible: nothing is known of who is alive, on whom it
     * depends.
     */
    static String possible(Obligation obligation) {
        List<Labelled> given =
                obligation.consistent().subList(0, obligation.consistent().size() - 1);
        Labelled condition = obligation.consistent().get(given.size());
        boolean depends = Rewriting.functions(condition.formula()).contains(Vocabulary.ALIVE);
        boolean known =
                given.stream().anyMatch(it -> Rewriting.functions(it.formula()).contains(Vocabulary.ALIVE));
        return depends && !known
                ? "; it depends on who is alive, of whom no invariant says anything: an invariant is missing such as"
                        + " g -> g.forAll(p -> g.count(q -> !g.alive(q)) <= p.f), where f is how many may crash"
                : "";
    }
}
