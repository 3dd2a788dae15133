package dev.earshot.verifier.prove.reduction.quorums;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A formula that holds for all values of its variables.
 *
 * @param patterns an instance is made when all terms of one of them match
 */
public record TriggeredAxiom(String name, Term matrix, List<List<Term>> patterns) {
    /** Copies the list; a formula without variables needs no pattern. */
    public TriggeredAxiom {
        patterns = matrix.free().isEmpty() ? List.of() : List.copyOf(patterns);
    }

    static TriggeredAxiom of(String name, Term matrix, Term... pattern) {
        return new TriggeredAxiom(name, matrix, List.of(List.of(pattern)));
    }

    /** Those of the matrix and of the patterns. */
    public List<Var> variables() {
        Set<Var> variables = new LinkedHashSet<>(matrix.free());
        patterns.forEach(pattern -> pattern.forEach(term -> variables.addAll(term.free())));
        return List.copyOf(variables);
    }
}
