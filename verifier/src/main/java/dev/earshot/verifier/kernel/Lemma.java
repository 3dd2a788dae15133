package dev.earshot.verifier.kernel;

import dev.earshot.verifier.formula.Term;

/** An instance of a trusted scheme. */
public sealed interface Lemma permits Pairs, Progression, Ring {
    /** True in every structure, for all values of its free variables. */
    Term formula();
}
