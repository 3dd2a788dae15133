package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Sequent;
import org.jspecify.annotations.NullMarked;

/**
 * An obligation together with the rounds before it.
 *
 * @param single the obligation about one round, which a proof of the composed one discharges
 * @param composed the same obligation with the composed sequent as its only alternative
 * @param complete that sequent with the definitions outside the goal's cone; a model of it has every field at every step
 * @param phase the rounds in whose symbols the sequents are
 * @param step the number of earlier rounds, at least 1
 */
@NullMarked
public record ComposedObligation(
        ProofObligation single, ProofObligation composed, Sequent complete, ComposedPhase phase, int step) {
    /** What is to be proved. */
    public Sequent sequent() {
        return composed.alternatives().get(0);
    }
}
