package dev.earshot.verifier.tla;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the terms that give a term if they are put in for some variables of a pattern. */
final class TermPattern {
    private final Set<Var> holes;
    private final Map<Var, Term> found = new HashMap<>();

    /** For each bound variable of the pattern, that of the term. */
    private final Map<Var, Var> bound = new HashMap<>();

    private final Set<List<Term>> matched = new HashSet<>();

    private TermPattern(Set<Var> holes) {
        this.holes = holes;
    }

    /** A term for each hole that occurs; empty if the term is not built like the pattern, up to its bound variables. */
    static Optional<Map<Var, Term>> match(Term pattern, Set<Var> holes, Term term) {
        TermPattern search = new TermPattern(holes);
        return search.matches(pattern, term) ? Optional.of(search.found) : Optional.empty();
    }

    private boolean matches(Term pattern, Term term) {
        if (!pattern.sort().equals(term.sort())) {
            return false;
        }
        if (pattern instanceof Var variable) {
            if (bound.containsKey(variable)) {
                return bound.get(variable).equals(term);
            }
            return Collections.disjoint(term.free(), bound.values())
                    && term.equals(holes.contains(variable) ? found.computeIfAbsent(variable, any -> term) : variable);
        }
        if (pattern instanceof Apply a && term instanceof Apply b) {
            // the first difference ends the search, so a pair that is met again has matched
            return a.is(b.symbol())
                    && a.arity() == b.arity()
                    && (!matched.add(List.of(a, b))
                            || IntStream.range(0, a.arity()).allMatch(i -> matches(a.argument(i), b.argument(i))));
        }
        return (pattern instanceof Bind a && term instanceof Bind b) ? matchesBinder(a, b) : pattern.equals(term);
    }

    private boolean matchesBinder(Bind pattern, Bind term) {
        if (!pattern.is(term.binder()) || !sorts(pattern).equals(sorts(term))) {
            return false;
        }
        for (int i = 0; i < pattern.variables().size(); i++) {
            bound.put(pattern.variables().get(i), term.variables().get(i));
        }
        matched.clear();
        boolean matches = matches(pattern.body(), term.body());
        matched.clear();
        pattern.variables().forEach(bound::remove);
        return matches;
    }

    private static List<Sort> sorts(Bind bind) {
        return bind.variables().stream().map(Var::sort).toList();
    }
}
