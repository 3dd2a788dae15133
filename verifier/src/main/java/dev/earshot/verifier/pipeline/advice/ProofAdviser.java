package dev.earshot.verifier.pipeline.advice;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.infer.search.InvariantSuggestions;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.advice.ClaimAdvice.SuggestedStep;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.IntegerShrinker;
import dev.earshot.verifier.verdict.Diagnosis.Cause;
import dev.earshot.verifier.verdict.Example;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Advises on the open claims of one report. The advice depends on the order of the questions, since they share a budget
 * of effort, and on nothing else. It never changes whether a claim is proved.
 */
public final class ProofAdviser {
    /** The reason of an obligation that has a counterexample once the author's {@code using} has removed premises. */
    public static final String RESTRICTED = "it does not follow from what using(…) names";

    private final Session session;
    private final RoundSystem system;
    private final AdviceChecker trials;
    private final FalseObligationAdviser falseObligations;
    private final Map<ProofObligation, ComposedObligation> composed = new HashMap<>();

    /**
     * An adviser with a fresh budget.
     *
     * @param invalid the names of the obligations for which inference may be asked
     * @param inference gives invariants with which some of these are proved
     */
    public ProofAdviser(
            Protocol<?> protocol,
            Session session,
            Settings settings,
            Set<String> invalid,
            Supplier<InvariantSuggestions.ProvedSuggestions> inference) {
        this.session = session;
        this.system = session.model();
        this.trials = new AdviceChecker(settings, session.groups().allowed(), session::isCancelled, session.attempts());
        this.falseObligations = new FalseObligationAdviser(protocol, trials, invalid, inference);
    }

    /** Lets the advice on these obligations be about their composed forms, in whose symbols their models then are. */
    public ProofAdviser composing(Map<ProofObligation, ComposedObligation> forms) {
        composed.putAll(forms);
        return this;
    }

    private OpenObligation open(ProofObligation obligation) {
        return new OpenObligation(system, obligation, Optional.ofNullable(composed.get(obligation)));
    }

    /** The counterexample with numbers that are easier to read. */
    public Structure shrunk(ProofObligation obligation, Structure counterexample) {
        return composed.containsKey(obligation)
                ? IntegerShrinker.in(counterexample, composed.get(obligation).complete())
                : IntegerShrinker.in(counterexample, obligation);
    }

    /** Whether the author's {@code using} removes premises of the obligation. */
    public boolean isRestricted(ProofObligation obligation) {
        return !FalseObligationAdviser.leftOut(open(obligation)).isEmpty();
    }

    /** A counterexample to the obligation in a small group, if one is found. */
    public Optional<Structure> counterexample(ProofObligation obligation) {
        return obligation.alternatives().size() == 1
                ? trials.counterexample(open(obligation).sequent())
                : Optional.empty();
    }

    /**
     * For an obligation with a counterexample.
     *
     * @param step the counterexample as the real code executed it, if it did
     */
    public ClaimAdvice ofFalse(ProofObligation obligation, Structure counterexample, Optional<Trace> step) {
        return falseObligations.of(open(obligation), counterexample, step);
    }

    /**
     * What is known of a failed search for a proof.
     *
     * @param leaf the case that was not proved, as text; empty if no proof failed
     * @param held up to which n there is no counterexample
     */
    public record Failure(String leaf, OptionalInt held) {}

    /**
     * For an obligation without a proof or a counterexample.
     *
     * @param failing another claim that has a counterexample and that every proof rests on, if there is one
     * @param siblings all open obligations of the claim
     */
    public ClaimAdvice ofOpen(
            ProofObligation obligation, Failure failure, Optional<String> failing, List<ProofObligation> siblings) {
        OpenObligation open = open(obligation);
        if (obligation.alternatives().isEmpty()) {
            return unread(open);
        }
        if (failure.leaf().isEmpty() && session.possibility(open.asked()) != Session.Possibility.SEEN) {
            return new SatisfiabilityAdviser(system, trials).ofPremises(open);
        }
        if (obligation.kind() == ProofObligation.Kind.IN_RANGE) {
            // a counterexample has integers so far from 0 that it is seldom found
            return FalseObligationAdviser.overflow(open).of(Cause.CLAIM, OpenCaseExample.example(open, "", trials));
        }
        return obligation.kind() == ProofObligation.Kind.POSSIBLE
                ? new SatisfiabilityAdviser(system, trials).ofHeardOf(open)
                : new UndecidedObligationAdviser(open, trials)
                        .finding(
                                failure,
                                failing,
                                siblings.stream().map(this::open).toList());
    }

    /** For a reachable claim, or the start of a termination, that no run was found to reach. */
    public ClaimAdvice ofUnreached(GuidedClaim claim) {
        return new SatisfiabilityAdviser(system, trials).ofUnreached(claim);
    }

    /** Whether it is proved from the invariants that no run reaches the claim. */
    public boolean isNeverReached(GuidedClaim claim) {
        return new SatisfiabilityAdviser(system, trials).isNeverReached(claim);
    }

    private ClaimAdvice unread(OpenObligation open) {
        int round = open.obligation().round();
        boolean isOutput = open.obligation().origin() == OperationOrigin.OUTPUT;
        return new SuggestedStep(
                        "the code is outside the Java that verify reads, and no run was found in which it throws",
                        isOutput
                                ? "let output() give what the state holds, and compute the rest outside the algorithm"
                                : "let enough() use only the mailbox, the state and integer arithmetic")
                .of(
                        Cause.PROVER,
                        trials.state(new Premises(system).stepping(round))
                                .map(state -> new SolverModelView(system, state)
                                        .example(
                                                Example.Source.OPEN_CASE,
                                                "no counterexample, but a state in which that code runs",
                                                round)));
    }
}
