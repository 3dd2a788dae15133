package dev.earshot.verifier.logic.formula.structure;

import org.jspecify.annotations.NullMarked;

/** A compiled subterm. It is immutable: whatever an evaluation changes is in the frame. */
@NullMarked
@FunctionalInterface
interface Computation {
    /** Returns the {@linkplain ValueCodes code} of the subterm's value. */
    long run(EvaluationFrame frame);
}
