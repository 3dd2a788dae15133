/**
 * What an inferred lemma can say: the clauses over the state of an algorithm, with their values in a state, their Java
 * and their names. Nothing here is trusted.
 *
 * <p>{@code StateSlots} lists the places in the state, among them the entries of collections at a key. {@code ClauseGrammar}
 * has the literals about them. {@code ConjectureGenerator} puts them together as the rounds suggest, and
 * {@code SeparatingClauseFinder} so that a given state is excluded.
 */
@NullMarked
package dev.earshot.verifier.infer.clauses;

import org.jspecify.annotations.NullMarked;
