package dev.earshot.verifier.kernel;

import dev.earshot.verifier.formula.Term;

/** A formula that the kernel accepts without a derivation, as an instance of a trusted scheme. */
public sealed interface Lemma permits Pairs, Progression, Ring {
    /** True in every structure, for all values of its free variables. */
    Term formula();
}
