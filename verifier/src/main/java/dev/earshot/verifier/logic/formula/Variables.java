package dev.earshot.verifier.logic.formula;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Sets of variables of terms, shared between terms where equal; and the one rule that holds of every term: no variable
 * occurs in it both free and bound.
 *
 * <p>It follows that no binder shadows another. So a traversal below binders never confuses two variables, and a
 * subterm means the same in every position where its variables are not bound.
 */
final class Variables {
    private Variables() {}

    /** All variables of these sets, in order of first occurrence. */
    static Set<Var> union(List<Term> terms, Function<Term, Set<Var>> of) {
        Set<Var> union = Set.of();
        for (int i = 0, size = terms.size(); i < size; i++) {
            Set<Var> more = of.apply(terms.get(i));
            if (more == union || more.isEmpty()) {
                continue;
            }
            if (union.isEmpty()) {
                union = more;
            } else if (!union.containsAll(more)) {
                Set<Var> larger = new LinkedHashSet<>(union);
                larger.addAll(more);
                union = Collections.unmodifiableSet(larger);
            }
        }
        return union;
    }

    static Set<Var> without(Set<Var> free, List<Var> bound) {
        if (Collections.disjoint(free, bound)) {
            return free;
        }
        Set<Var> rest = new LinkedHashSet<>(free);
        bound.forEach(rest::remove);
        return Collections.unmodifiableSet(rest);
    }

    static Set<Var> with(Set<Var> bound, List<Var> more) {
        if (bound.containsAll(more)) {
            return bound;
        }
        Set<Var> larger = new LinkedHashSet<>(bound);
        larger.addAll(more);
        return Collections.unmodifiableSet(larger);
    }

    /**
     * Equal terms such that what is bound in one of them is free in none, so that they can be the parts of one term.
     */
    static List<Term> apart(List<Term> terms) {
        Set<Var> bound = union(terms, Term::bound);
        if (bound.isEmpty()) {
            return terms;
        }
        Set<Var> both = null;
        for (Term term : terms) {
            for (Var variable : term.free()) {
                if (bound.contains(variable)) {
                    both = both == null ? new LinkedHashSet<>() : both;
                    both.add(variable);
                }
            }
        }
        return both == null ? terms : renamed(terms, both, bound);
    }

    private static List<Term> renamed(List<Term> terms, Set<Var> both, Set<Var> bound) {
        Set<Var> taken = new HashSet<>(bound);
        taken.addAll(union(terms, Term::free));
        Map<Var, Var> variants = new HashMap<>();
        for (Var variable : both) {
            Var variant = variable.variant(taken);
            taken.add(variant);
            variants.put(variable, variant);
        }
        Map<Term, Term> done = new HashMap<>();
        List<Term> apart = new ArrayList<>();
        terms.forEach(term -> apart.add(rebound(term, variants, done)));
        return apart;
    }

    /** The term with other variables bound; the variants occur in it nowhere. */
    private static Term rebound(Term term, Map<Var, Var> variants, Map<Term, Term> done) {
        if (Collections.disjoint(term.bound(), variants.keySet())) {
            return term;
        }
        Term known = done.get(term);
        if (known != null) {
            return known;
        }
        Term result;
        if (term instanceof Apply apply) {
            List<Term> arguments = new ArrayList<>();
            apply.arguments().forEach(argument -> arguments.add(rebound(argument, variants, done)));
            result = Apply.of(apply.symbol(), arguments, apply.sort());
        } else {
            Bind bind = (Bind) term;
            Map<Var, Term> own = new HashMap<>();
            List<Var> variables = new ArrayList<>();
            for (Var variable : bind.variables()) {
                Var variant = variants.getOrDefault(variable, variable);
                variables.add(variant);
                if (variant != variable) {
                    own.put(variable, variant);
                }
            }
            Term body = Rewriting.substitute(rebound(bind.body(), variants, done), own);
            result = Bind.of(bind.binder(), variables, body);
        }
        done.put(term, result);
        return result;
    }
}
