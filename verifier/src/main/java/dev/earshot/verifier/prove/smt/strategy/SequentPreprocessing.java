package dev.earshot.verifier.prove.smt.strategy;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.reduction.normal.SequentNormaliser;

/** How a strategy rewrites a sequent before it is split. */
public enum SequentPreprocessing {
    /** Not at all. */
    PLAIN,
    /** To its normal form. */
    NORMAL;

    /** A sequent that is valid only if the given one is. */
    public Sequent of(Sequent plain) {
        return switch (this) {
            case PLAIN -> plain;
            case NORMAL -> SequentNormaliser.of(plain);
        };
    }
}
