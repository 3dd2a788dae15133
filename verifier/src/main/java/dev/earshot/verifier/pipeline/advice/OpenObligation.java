package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.search.NextStatement;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.verdict.Example;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An obligation that is not proved, with its place in the algorithm.
 *
 * @param composed its form with the earlier rounds of its phase, if that is the one that is open
 */
record OpenObligation(RoundSystem system, ProofObligation obligation, Optional<ComposedObligation> composed) {
    /** The sequent with more hypotheses, which may speak of any field. */
    Sequent assuming(List<Labelled> more) {
        Sequent whole = whole();
        return new Sequent(whole.name(), both(whole.hypotheses(), more), whole.goal());
    }

    /** The sequent with the definitions of the fields outside the cone of its goal. */
    private Sequent whole() {
        return composed.map(ComposedObligation::complete).orElseGet(this::sequent);
    }

    static List<Labelled> both(List<Labelled> first, List<Labelled> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Whether the premise is the claim, at the start or at the end of the round. */
    static boolean isOf(Labelled premise, GuidedClaim claim) {
        return premise.label().equals(claim.name()) || premise.label().equals(claim.name() + ", after");
    }

    Sequent sequent() {
        return asked().alternatives().get(0);
    }

    /** The form that is open. */
    ProofObligation asked() {
        return composed.map(ComposedObligation::composed).orElse(obligation);
    }

    /** The number of rounds before its own that the sequent has. */
    int step() {
        return composed.map(ComposedObligation::step).orElse(0);
    }

    /** The round in a step of the sequent. */
    RoundRelation round(int step) {
        return composed.map(it -> it.phase().round(step)).orElseGet(this::round);
    }

    /** A formula about a single round, in the symbols of a step of the sequent. */
    Term at(int step, Term formula) {
        return composed.map(it -> it.phase().at(step, formula)).orElse(formula);
    }

    /** What a model of the sequent says of a step. */
    SolverModelView view(Structure model, int step) {
        return new SolverModelView(
                system, composed.map(it -> it.phase().projected(model, step)).orElse(model));
    }

    /** The state at which the obligation's own round starts in a model of the sequent. */
    Example example(Structure model, Example.Source source, String what) {
        return view(model, step()).example(source, what, obligation.round());
    }

    /** The form of another system's obligation that corresponds to this one's. */
    Sequent inSameForm(ComposedObligations ofSystem, ProofObligation other) {
        return composed.isPresent()
                ? ofSystem.sequent(other)
                : other.alternatives().get(0);
    }

    ProofObligation.Kind kind() {
        return obligation.kind();
    }

    RoundRelation round() {
        return system.rounds().get(obligation.round());
    }

    /** The round at whose end the first state of the sequent is, as in {@code Vote.class}. */
    String previous() {
        return NextStatement.previous(system, round(0).index());
    }

    String literal(RoundRelation round) {
        return NextStatement.literal(system, round);
    }

    /** Whether it is about what a round does. */
    boolean isAcrossRound() {
        return kind() == ProofObligation.Kind.KEPT
                || kind() == ProofObligation.Kind.STEP
                || kind() == ProofObligation.Kind.LINK;
    }

    /** Whether it is about the initial state, which no invariant restricts. */
    boolean isInitial() {
        return kind() == ProofObligation.Kind.INITIAL
                || obligation.origin() == OperationOrigin.INIT
                || obligation.origin() == OperationOrigin.GIVEN;
    }

    Optional<GoodRoundChain> termination() {
        return system.terminations().stream()
                .filter(chain -> chain.name().equals(obligation.claim()))
                .findFirst();
    }

    /** The claim that the author stated, whose proof can be guided; for a termination, that of the good round. */
    Optional<GuidedClaim> claim() {
        if (kind() == ProofObligation.Kind.LINK) {
            return termination().stream()
                    .flatMap(chain -> chain.links().stream())
                    .map(GoodRoundChain.Link::reached)
                    .filter(reached -> reached.name().equals(sequent().goal().label()))
                    .findFirst();
        }
        return system.claims().stream()
                .filter(claim -> claim.name().equals(obligation.claim()))
                .findFirst();
    }

    /** The name of that claim in {@code spec.proof(…)} and in runs. */
    String name() {
        return kind() == ProofObligation.Kind.LINK
                ? obligation.claim() + ": " + sequent().goal().label()
                : obligation.claim();
    }

    /** As in {@code spec.proof("agreement")}. */
    String proof() {
        return "spec.proof(" + AdviceFormatting.quoted(name()) + ")";
    }

    /** The reading of the claim that is the goal. */
    Optional<GuidedClaim.At> reading() {
        return claim().flatMap(claim ->
                claim.at(isShifted(claim) ? system.places().place(obligation.round() + 1) : obligation.round()));
    }

    private boolean isShifted(GuidedClaim claim) {
        return isAcrossRound() && claim.kind() != GuidedClaim.Kind.STEP;
    }

    /** The sequent with another formula in place of the claim's reading. */
    Sequent showing(Term formula) {
        Term goal = kind() == ProofObligation.Kind.INITIAL
                ? system.initially(formula)
                : claim().filter(this::isShifted).isPresent() ? system.after(obligation.round(), formula) : formula;
        return whole().withGoal(sequent().goal().label(), at(step(), goal));
    }
}
