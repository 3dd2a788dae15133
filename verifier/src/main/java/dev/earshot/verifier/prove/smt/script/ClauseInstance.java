package dev.earshot.verifier.prove.smt.script;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.reduction.Clause;
import java.util.List;

/**
 * A clause with a value for each of its variables. It follows from the clause, whatever the values are.
 *
 * @param values ground terms, in the order and of the sorts of the variables
 */
public record ClauseInstance(Clause clause, List<Term> values) {
    /** @throws IllegalArgumentException if the values do not fit the variables */
    public ClauseInstance {
        values = List.copyOf(values);
        boolean sorted = values.stream()
                .map(Term::sort)
                .toList()
                .equals(clause.variables().stream().map(Term::sort).toList());
        if (!sorted || values.stream().anyMatch(value -> !value.free().isEmpty())) {
            throw new IllegalArgumentException(
                    values + " are no ground terms of the sorts of the variables " + clause.variables());
        }
    }
}
