package dev.earshot.verifier.pipeline.advice;

import static dev.earshot.verifier.pipeline.advice.AdviceFormatting.quoted;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.Guidance.Witness;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.logic.transition.WitnessInstantiation;
import dev.earshot.verifier.pipeline.advice.ClaimAdvice.SuggestedStep;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.verdict.Diagnosis.Cause;
import dev.earshot.verifier.verdict.Example;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Advises on obligations that have neither a proof nor a counterexample. */
final class UndecidedObligationAdviser {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("w", Sort.PID);

    /** The processes that are tried as witnesses, by the lambda that names them. */
    private static final Map<String, Term> WITNESSES = new LinkedHashMap<>();

    static {
        Term position = Terms.apply(Function.POSITION, P);
        Term one = Terms.integer(1);
        WITNESSES.put("(g, p, q) -> q.id().equals(p.id())", P);
        WITNESSES.put("(g, q) -> q.id().equals(q.inTurn(0))", inTurn(Terms.integer(0)));
        WITNESSES.put("(g, q) -> q.id().equals(q.inTurn(g.n() - 1))", inTurn(Terms.sub(Terms.n(), one)));
        WITNESSES.put(
                "(g, q) -> q.id().equals(q.rotating(g.phase()))",
                Terms.apply(Vocabulary.COORDINATOR, Vocabulary.phase()));
        WITNESSES.put("(g, p, q) -> q.id().equals(p.left())", inTurn(Terms.sub(position, one)));
        WITNESSES.put("(g, p, q) -> q.id().equals(p.right())", inTurn(Terms.add(position, one)));
    }

    private final OpenObligation open;
    private final AdviceChecker trials;

    UndecidedObligationAdviser(OpenObligation open, AdviceChecker trials) {
        this.open = open;
        this.trials = trials;
    }

    private static Term inTurn(Term number) {
        return Terms.apply(Function.IN_TURN, number);
    }

    /**
     * The advice.
     *
     * @param failing a claim that this one rests on and that has a counterexample, if there is one
     * @param siblings all open obligations of the claim, so that one piece of advice can close them all
     */
    ClaimAdvice finding(ProofAdviser.Failure failure, Optional<String> failing, List<OpenObligation> siblings) {
        Optional<Example> misfit = misfit();
        String evidence = misfit.isPresent()
                ? "the witness at " + places() + " is wrong in this state"
                : evidence(failure.held());
        SuggestedStep step = failing.map(claim -> new SuggestedStep(
                        evidence,
                        "fix " + quoted(claim) + " first: while it fails, other proofs get only a short attempt"))
                .or(() -> witnesses(evidence, siblings))
                .or(() -> misfit.map(
                        state -> new SuggestedStep(evidence, "correct that witness, or add one for such states")))
                .or(() -> fewerPremises(evidence))
                .orElseGet(() -> new SuggestedStep(evidence, byHand()));
        return misfit.isPresent()
                ? step.of(Cause.CLAIM, misfit)
                : step.of(Cause.PROVER, OpenCaseExample.example(open, failure.leaf(), trials));
    }

    private String evidence(OptionalInt checked) {
        int known = checked.orElse(0);
        int held =
                known >= AdviceChecker.SHOWN ? known : Math.max(known, trials.holdsAmongSmallIntegers(open.sequent()));
        if (held <= 1) {
            return "no counterexample was found, but the search of small groups did not finish either";
        }
        String none = "there is no counterexample to induction with few values up to n=" + held;
        List<Labelled> constraints = new Premises(open.system()).constraints();
        for (Function parameter : open.system().parameters()) {
            Labelled positive = new Labelled("positive", Terms.ge(Terms.apply(parameter), Terms.integer(1)));
            int first = trials.smallestGroup(OpenObligation.both(constraints, List.of(positive)))
                    .orElse(0);
            if (first > held) {
                return none + ", but that says little: " + Vocabulary.fieldOf(parameter) + " >= 1 needs n=" + first;
            }
        }
        return none
                + (held < AdviceChecker.SHOWN
                        ? ", but it is not known whether it holds for three processes"
                        : ", so no invariant is missing at these sizes");
    }

    private List<Witness> given() {
        return open.reading()
                .map(at -> open.claim().orElseThrow().guidance().witnesses(at.round()))
                .orElse(List.of());
    }

    private String places() {
        return AdviceFormatting.joined(
                given().stream().map(it -> it.where().toString()).distinct().toList());
    }

    /** A state in which none of the author's witnesses is right. */
    private Optional<Example> misfit() {
        return open.reading()
                .filter(at -> !given().isEmpty())
                .flatMap(at -> trials.counterexample(open.showing(WitnessInstantiation.only(given(), at.formula()))))
                .map(state -> open.example(
                        state, Example.Source.OPEN_CASE, "a state in which the witness does not give the claim"));
    }

    private List<Witness> choosing(GuidedClaim.At at, Term process) {
        return List.of(new Witness(at.round(), open.obligation().where(), P, Q, Terms.eq(Q, process)));
    }

    private boolean fits(GuidedClaim.At at, Term process) {
        return !WitnessInstantiation.only(choosing(at, process), at.formula()).equals(at.formula());
    }

    private Optional<SuggestedStep> witnesses(String evidence, List<OpenObligation> siblings) {
        return witness().map(own -> {
            Set<String> statements = new LinkedHashSet<>(List.of(own));
            siblings.stream()
                    .filter(other -> !other.equals(open)
                            && other.obligation().alternatives().size() == 1)
                    .forEach(other -> new UndecidedObligationAdviser(other, trials)
                            .witness()
                            .ifPresent(statements::add));
            return new SuggestedStep(
                    evidence, "paste this into specify; with it this obligation is proved", List.copyOf(statements));
        });
    }

    /** The statement of a witness with which the obligation is proved. */
    private Optional<String> witness() {
        return open.reading()
                .flatMap(at -> WITNESSES.entrySet().stream()
                        .filter(each -> fits(at, each.getValue()) && isProvedBy(at, each.getValue()))
                        .findFirst())
                .map(found -> open.proof() + ".witness(" + found.getKey() + ");");
    }

    private boolean isProvedBy(GuidedClaim.At at, Term process) {
        List<Witness> chosen = choosing(at, process);
        GuidedClaim guided =
                open.claim().orElseThrow().guided(new GuidedClaim.Guidance(false, Optional.empty(), chosen, List.of()));
        return trials.holds(open.showing(WitnessInstantiation.only(chosen, at.formula())))
                && trials.proves(open.showing(WitnessInstantiation.goal(guided, at)));
    }

    /**
     * Tries the claim's obligations of this kind with the stated premises that small groups need, and then with one more,
     * which only larger groups may need.
     */
    private Optional<SuggestedStep> fewerPremises(String evidence) {
        if (open.isInitial() || open.claim().isEmpty()) {
            return Optional.empty();
        }
        ComposedObligations composed = new ComposedObligations(open.system());
        List<Sequent> whole = Obligations.of(open.system()).stream()
                .filter(each -> each.claim().equals(open.obligation().claim())
                        && each.kind() == open.kind()
                        && new OpenObligation(open.system(), each, Optional.empty())
                                .name()
                                .equals(open.name()))
                .map(each -> open.inSameForm(composed, each))
                .toList();
        List<GuidedClaim> stated = open.system().claims().stream()
                .filter(claim -> !claim.name().equals(open.name())
                        && !without(whole, List.of(claim)).equals(whole))
                .toList();
        List<GuidedClaim> idle = new ArrayList<>();
        for (GuidedClaim claim : stated) {
            idle.add(claim);
            if (!without(whole, idle).stream().allMatch(trials::holds)) {
                idle.remove(claim);
            }
        }
        List<List<GuidedClaim>> tries = new ArrayList<>(List.of(idle));
        idle.forEach(back ->
                tries.add(idle.stream().filter(claim -> !claim.equals(back)).toList()));
        return tries.stream()
                .filter(dropped ->
                        !dropped.isEmpty() && without(whole, dropped).stream().allMatch(trials::proves))
                .findFirst()
                .map(dropped -> stated.stream()
                        .filter(claim -> !dropped.contains(claim))
                        .map(GuidedClaim::name)
                        .toList())
                .map(names -> new SuggestedStep(
                        evidence,
                        "paste this into specify"
                                + (open.claim().get().guidance().using().isPresent()
                                        ? ", in place of its using(…)"
                                        : "")
                                + "; with fewer premises this obligation is proved",
                        List.of(open.proof() + ".using(" + AdviceFormatting.arguments(names) + ");")));
    }

    private static List<Sequent> without(List<Sequent> sequents, List<GuidedClaim> claims) {
        return sequents.stream()
                .map(sequent -> new Sequent(
                        sequent.name(),
                        sequent.hypotheses().stream()
                                .filter(premise ->
                                        claims.stream().noneMatch(claim -> OpenObligation.isOf(premise, claim)))
                                .toList(),
                        sequent.goal()))
                .toList();
    }

    /** The kind of guidance that fits the obligation, where nothing that was tried gave a proof. */
    private String byHand() {
        boolean lacksWitness = open.reading()
                .filter(at -> fits(at, P) || fits(at, inTurn(Terms.integer(0))))
                .filter(at -> open.claim().orElseThrow().guidance().witnesses().isEmpty())
                .isPresent();
        if (open.step() > 0) {
            return new LemmaHints(open, trials).intermediate();
        }
        if (open.claim().filter(GuidedClaim::isLemma).isPresent()) {
            return "weaken this lemma to what the other proofs need, or simplify the code of "
                    + open.round().name() + " that it speaks of";
        }
        if (open.isAcrossRound()) {
            return new LemmaHints(open, trials).lemma();
        }
        if (lacksWitness) {
            return "say which process the claim's existential stands for: " + open.proof() + ".witness((g, q) -> …)";
        }
        if (open.kind() == ProofObligation.Kind.INITIAL) {
            return "split the invariant into smaller ones, to see which part the prover cannot derive from init";
        }
        return open.isInitial()
                ? "state what this operation needs of the inputs with spec.given"
                : new LemmaHints(open, trials).invariant();
    }
}
