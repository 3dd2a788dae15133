package dev.earshot.verifier.prove.reduction.kernel;

import dev.earshot.verifier.logic.formula.Term;

/** A formula that the kernel accepts without a derivation, as an instance of a trusted scheme. */
public sealed interface TrustedLemma permits DoubleCountingLemma, ResidueCountLemma, RingPositionLemma {
    /** True in every structure, for all values of its free variables. */
    Term formula();
}
