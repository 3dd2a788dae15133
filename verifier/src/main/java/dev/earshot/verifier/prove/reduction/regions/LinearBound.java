package dev.earshot.verifier.prove.reduction.regions;

import dev.earshot.verifier.logic.formula.Term;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Says that the terms with their factors, plus the constant, are at least 0. */
public record LinearBound(Map<Term, Long> factors, long constant) {
    /** Copies the factors, in their order. */
    public LinearBound {
        factors = Collections.unmodifiableMap(new LinkedHashMap<>(factors));
    }

    long factor(Term term) {
        return factors.getOrDefault(term, 0L);
    }
}
