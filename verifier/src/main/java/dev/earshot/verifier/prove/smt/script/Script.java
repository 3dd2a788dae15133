package dev.earshot.verifier.prove.smt.script;

/**
 * One part of a proof, for a second solver.
 *
 * @param text a complete script in SMT-LIB 2 that ends in {@code (check-sat)} and has to be unsatisfiable
 * @param quantified whether it keeps quantifiers, so that the solver has to find the instances itself
 */
public record Script(String text, boolean quantified) {}
