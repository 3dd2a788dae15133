package dev.earshot.verifier.logic.formula.walk;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Term;
import java.util.HashMap;
import java.util.Map;

/**
 * How many parts are evaluated at most when a term is, each shared part once for each value of the variables around it.
 */
public final class EvaluationCost {
    private EvaluationCost() {}

    /** The cost in a group of n processes. */
    public static double of(Term term, int n) {
        return of(term, n, new HashMap<>());
    }

    private static double of(Term term, int n, Map<Term, Double> known) {
        if (known.containsKey(term)) {
            return 0;
        }
        double cost = 1;
        if (term instanceof Bind bind) {
            cost = Math.pow(n, bind.variables().size()) * (1 + of(bind.body(), n, known));
        } else if (term instanceof Apply apply) {
            for (Term argument : apply.arguments()) {
                cost += of(argument, n, known);
            }
        }
        known.put(term, cost);
        return cost;
    }
}
