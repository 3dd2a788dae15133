package dev.earshot.verifier.obligation;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.api.RecordAttachment;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.transition.CodePlace;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Something to be proved for a claim. One that is built from a copy of {@code alternatives()} no longer knows which code
 * it is about.
 *
 * @param kind why it is to be proved
 * @param claim the name of the claim that it belongs to
 * @param name what reports call it; unique in its algorithm
 * @param where the line of the claim, or of the operation that must be defined
 * @param round the place in the phase of the round it is about; of a property, of the round that starts
 * @param alternatives any of these being valid is enough; tried in order, usually one; none if the code that it is
 *     about cannot be read, so that it cannot be proved
 * @param consistent the formulas that must be satisfiable together, or the proof is vacuous
 */
public record Obligation(
        Kind kind,
        String claim,
        String name,
        CodePlace where,
        int round,
        List<Sequent> alternatives,
        List<Labelled> consistent) {
    /** Why something is to be proved. */
    public enum Kind {
        /** The initial states satisfy an invariant. */
        INITIAL,
        /** A round keeps an invariant, or satisfies a lemma. */
        KEPT,
        /** A property follows from the invariants. */
        FOLLOWS,
        /** A claim holds across a round. */
        STEP,
        /** A partial operation is defined where the code executes it. */
        DEFINED,
        /** An integer stays within its type where the code computes it. */
        IN_RANGE,
        /** A good round leads from one claim to the next. */
        LINK,
        /** What the runtime enforces implies an assumption. */
        ENFORCED,
        /** An assumption, or the condition of a good round, can be met from every state in question. */
        POSSIBLE
    }

    /** Whether every claim about all runs depends on it. */
    public boolean isFoundation() {
        return model().isFoundation();
    }

    /** Whether a proof of it is void if an invariant is false. */
    public boolean restsOnInvariants() {
        return model().restsOnInvariants();
    }

    /** Copies the lists. */
    public Obligation {
        alternatives = RecordAttachment.copyOf(alternatives);
        consistent = List.copyOf(consistent);
    }

    /**
     * The obligation as the verifier works on it.
     *
     * @hidden
     */
    @Internal
    public ProofObligation model() {
        Optional<ProofObligation> made = RecordAttachment.of(alternatives, ProofObligation.class);
        return new ProofObligation(
                kind,
                claim,
                name,
                where,
                round,
                alternatives,
                consistent,
                made.map(ProofObligation::origin).orElse(OperationOrigin.STATEMENT),
                made.map(ProofObligation::ranges).orElse(List.of()),
                made.map(ProofObligation::link).orElse(OptionalInt.empty()),
                made.filter(ProofObligation::isOfUnreadCounter).isPresent());
    }
}
