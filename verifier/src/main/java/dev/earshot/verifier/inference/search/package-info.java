/**
 * Finds the invariants that a specification lacks, and writes them as Java. Nothing here is trusted: each result is proved
 * again like an invariant of the author's.
 *
 * <p>A lemma is used only while it holds in all executed states ({@code ReachableStateSamples}), and is returned only once its own goals
 * are proved for all n ({@code ProofGraph}).
 *
 * <p>Take agreement of OneThirdRule. It is not inductive: from a state in which p has decided 0 and all hold 1, q decides
 * 1. The guard {@code 3 * in.countOf(x) > 2 * n()} suggests that more than 2n/3 processes hold what p has decided
 * ({@code ConjectureGenerator}). No run contradicts that, and it is inductive among four processes ({@code Houdini}). With it, the
 * goal "the round keeps agreement" has no counterexample. So the lemma gets two goals of its own, for the start and for the
 * round, and the prover closes all three. Had no conjecture helped, {@code SeparatingClauseFinder} would have searched the clauses of
 * {@code ClauseGrammar} for one that is false in that state and true in all examples.
 */
@NullMarked
package dev.earshot.verifier.inference.search;

import org.jspecify.annotations.NullMarked;
