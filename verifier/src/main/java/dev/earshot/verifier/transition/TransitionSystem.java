package dev.earshot.verifier.transition;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.api.RecordAttachment;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Term;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An algorithm and its claims as logic.
 *
 * <p>The list of rounds also knows which of them run only once. A system that is built from a copy of that list has no
 * opening rounds, although it equals the original: pass {@code rounds()} on as it is.
 *
 * @param name the simple name of its class
 * @param variables the state of a process, in the order of the fields
 * @param parameters the numbers fixed by the operator, in the order of the fields
 * @param constraints what the parameters and n satisfy
 * @param initial the initial states
 * @param rounds the opening rounds, then those of a phase, in order
 * @param presence invariants about null references that were found by {@link Presence}; the claims have been simplified
 *     by them, so they are to be proved with the other invariants. Others that the author did not state may follow.
 * @param assumptions what the heard-of sets of every round satisfy
 * @param enforced what the runtime waits for, if anything
 * @param claims invariants, properties, steps and reachable claims, in the order stated
 * @param terminations the chains of good rounds, in the order stated
 */
public record TransitionSystem(
        String name,
        List<StateVariable> variables,
        List<Function> parameters,
        List<StatedClaim> constraints,
        InitialState initial,
        List<RoundRelation> rounds,
        List<StatedClaim> presence,
        List<StatedClaim> assumptions,
        Optional<Enforced> enforced,
        List<StatedClaim> claims,
        List<GoodRounds> terminations) {
    /** Copies the lists. */
    public TransitionSystem {
        variables = List.copyOf(variables);
        parameters = List.copyOf(parameters);
        constraints = List.copyOf(constraints);
        rounds = RecordAttachment.copyOf(rounds);
        presence = List.copyOf(presence);
        assumptions = List.copyOf(assumptions);
        claims = List.copyOf(claims);
        terminations = List.copyOf(terminations);
    }

    /**
     * The same with only those stated invariants that have one of these names. Those about null references stay, since
     * the formulas have been simplified by them.
     */
    public TransitionSystem withInvariants(Set<String> names) {
        return model().withInvariants(names).view();
    }

    /**
     * The same with only those claims and terminations that have one of these names, and with all invariants and
     * lemmas, on which they rest.
     */
    public TransitionSystem withClaims(Set<String> names) {
        return model().withClaims(names).view();
    }

    /** The same where every proof may use every invariant, and lemmas are plain step claims. Witnesses stay. */
    public TransitionSystem unguided() {
        return model().unguided().view();
    }

    /** The same with more claims. */
    public TransitionSystem with(List<StatedClaim> more) {
        return model().with(GuidedClaim.models(more)).view();
    }

    /** The same with more invariants that the author did not state. */
    public TransitionSystem withFound(List<StatedClaim> more) {
        return model().withFound(GuidedClaim.models(more)).view();
    }

    /** Whether a claim, an assumption, a constraint or a witness speaks of the function. */
    public boolean speaksOf(Function function) {
        return model().speaksOf(function);
    }

    /**
     * The names of all that is stated of it: constraints, assumptions, and claims, those about null references among
     * them.
     */
    public Set<String> stated() {
        return model().stated();
    }

    /** The state functions, in the order of the fields. */
    public List<Function> functions() {
        return model().functions();
    }

    /** Shifts a formula about the start of a round to the end of the round with this place in the phase. */
    public Term after(int round, Term formula) {
        return model().after(round, formula);
    }

    /**
     * Shifts a formula about the start of a round to the initial state: over {@code x0}, in phase 0, with every process
     * alive.
     */
    public Term initially(Term formula) {
        return model().initially(formula);
    }

    /** The system printed for people. */
    public String print() {
        return model().print();
    }

    /**
     * The system as the verifier works on it.
     *
     * @hidden
     */
    @Internal
    public RoundSystem model() {
        RoundSystem.Attached attached = RecordAttachment.of(rounds, RoundSystem.Attached.class)
                .orElseGet(() -> new RoundSystem.Attached(
                        SequentialCompositionFacts.of(0, rounds.size(), List.of()), UnreadCounters.NONE));
        return new RoundSystem(
                name,
                variables,
                parameters,
                GuidedClaim.models(constraints),
                initial,
                rounds,
                GuidedClaim.models(presence),
                GuidedClaim.models(assumptions),
                enforced,
                GuidedClaim.models(claims),
                terminations.stream().map(GoodRoundChain::of).toList(),
                attached.sequencing(),
                attached.counters());
    }
}
