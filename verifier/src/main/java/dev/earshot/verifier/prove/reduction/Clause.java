package dev.earshot.verifier.prove.reduction;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.quorums.TriggeredAxiom;
import java.util.List;

/**
 * A formula that holds for all values of its variables, with the terms that trigger instances of it.
 *
 * @param origin the hypothesis or axiom it comes from
 * @param variables all that are free in the matrix
 * @param matrix without binders
 * @param patterns alternatives; an instance is made when all terms of one alternative match; none if there are no
 *     variables
 * @param weight by how many generations an instance is younger than the terms that trigger it; the solver puts off
 *     instances of late generations
 */
public record Clause(String origin, List<Var> variables, Term matrix, List<List<Term>> patterns, int weight) {
    /** The clause of these parts. */
    public Clause {
        variables = List.copyOf(variables);
        patterns = patterns.stream().map(List::copyOf).toList();
        if (patterns.isEmpty() != variables.isEmpty()) {
            throw new IllegalArgumentException(
                    "clause " + origin + " over " + variables + " has the patterns " + patterns);
        }
    }

    /** A clause of weight 1. */
    public Clause(String origin, List<Var> variables, Term matrix, List<List<Term>> patterns) {
        this(origin, variables, matrix, patterns, 1);
    }

    static Clause of(TriggeredAxiom rule) {
        return new Clause(rule.name(), rule.variables(), rule.matrix(), rule.patterns());
    }

    /** The clause as a formula. */
    public Term formula() {
        return Terms.forAll(variables, matrix);
    }

    @Override
    public String toString() {
        return origin + ": " + formula() + (patterns.isEmpty() ? "" : "  on " + patterns);
    }
}
