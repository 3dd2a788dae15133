package dev.earshot.verifier.bytecode.values;

import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.Tense;

/**
 * A global state as code looks at it.
 *
 * @param moment which of the state functions it sees; null if it must not look at the state
 * @param phase the number of the phase
 * @param round the place of the round in the phase
 * @param hearing whether the heard-of sets of the round that starts here may be asked for
 * @param part the part of a sequence that it sees; null for the whole, to which the phase and the round always belong
 * @param started the second part whose initial state it sees in place of the present one, or null
 */
public record View(Tense moment, Term phase, int round, boolean hearing, SequencePart part, SequencePart started) {
    public View(Tense moment, Term phase, int round, boolean hearing) {
        this(moment, phase, round, hearing, null, null);
    }

    /** The same state, of another part. */
    public View of(SequencePart other) {
        return new View(moment, phase, round, hearing, other.path().isEmpty() ? null : other, started);
    }
}
