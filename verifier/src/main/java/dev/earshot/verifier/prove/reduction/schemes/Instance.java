package dev.earshot.verifier.prove.reduction.schemes;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.Clause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A scheme with ground values for its variables, in their order. */
public record Instance(Scheme scheme, List<Term> values) {
    /** The matrix of the scheme at these values. */
    public Term formula() {
        Clause clause = scheme.clause();
        return Rewriting.substitute(clause.matrix(), substitution(clause.variables(), values));
    }

    static Map<Var, Term> substitution(List<Var> variables, List<? extends Term> values) {
        Map<Var, Term> all = new HashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            all.put(variables.get(i), values.get(i));
        }
        return all;
    }
}
