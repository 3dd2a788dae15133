package dev.earshot.verifier.prove.smt.strategy;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.reduction.normal.SequentNormaliser;
import dev.earshot.verifier.prove.reduction.systems.PositionCandidates;

/** How a strategy rewrites a sequent before it is split. */
public enum SequentPreprocessing {
    /** Not at all. */
    PLAIN,
    /** To its normal form. */
    NORMAL,
    /** So that the goal names the processes at some positions. */
    CANDIDATES;

    /** An equivalent sequent, of one that still has its divisions. */
    public Sequent beforeFlattening(Sequent sequent) {
        return this == CANDIDATES ? PositionCandidates.inGoal(sequent) : sequent;
    }

    /** A sequent that is valid only if the given one is. */
    public Sequent of(Sequent plain) {
        return switch (this) {
            case PLAIN, CANDIDATES -> plain;
            case NORMAL -> SequentNormaliser.of(plain);
        };
    }
}
