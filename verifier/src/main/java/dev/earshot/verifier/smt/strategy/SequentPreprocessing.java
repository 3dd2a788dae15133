package dev.earshot.verifier.smt.strategy;

import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.reduction.normal.SequentNormaliser;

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
