/**
 * Finds the invariants that a specification lacks, and writes them as Java. Nothing here is trusted: each result has
 * obligations like an invariant of the author's.
 *
 * <p>A lemma is used only while it holds in all known states of runs ({@code ReachableStateSamples}), and is returned only
 * once its own goals are proved for all n ({@code ProofGraph}). Goals span a whole phase, so lemmas are about the start of a
 * phase, and about the fields that it reads before it writes them ({@code FieldCones}).
 *
 * <p>Take agreement of LastVoting. A phase does not keep it: from a state in which q has decided 0 and all hold 1, p
 * decides 1. Many clauses exclude that state and no sample. The cheapest says that all hold what q has decided, and with it
 * the goal has no counterexample ({@code SupportingLemmaFinder}). But a phase does not keep that clause either, and the solver
 * finds a run of two phases that breaks it ({@code LemmaRefuter}). The run's states join the samples. Now the cheapest
 * clause is the lock: if p holds another value than q has decided, a majority has a later timestamp than p. With the bound
 * on timestamps it is inductive among three processes, and the prover closes each goal ({@code GoalProver}).
 */
@NullMarked
package dev.earshot.verifier.infer.search;

import org.jspecify.annotations.NullMarked;
