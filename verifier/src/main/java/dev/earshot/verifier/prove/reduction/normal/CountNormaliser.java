package dev.earshot.verifier.prove.reduction.normal;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Normalises the conditions of counts, so that counts of the same processes become the same set. */
public final class CountNormaliser {
    private CountNormaliser() {}

    /** An equal term, in which what is the same for all processes stands outside the count, and the rest is sorted. */
    static Term normalised(Term term) {
        if (!(term instanceof Bind count && count.is(Binder.COUNT))) {
            return term;
        }
        Var element = count.variable();
        List<Term> all = conjuncts(count.body());
        List<Term> inside = new ArrayList<>();
        List<Term> outside = new ArrayList<>();
        for (Term conjunct : all) {
            for (Term part : conjuncts(resolved(conjunct, all))) {
                (part.free().contains(element) ? inside : outside).add(part);
            }
        }
        return Terms.ite(
                Terms.and(outside), Terms.count(element, sorted(Terms.and(inside), element)), Terms.integer(0));
    }

    /** Formulas whose conjunction is equivalent to this one. */
    public static List<Term> conjuncts(Term formula) {
        Set<Term> parts = new LinkedHashSet<>();
        collect(formula, parts, new HashSet<>());
        return List.copyOf(parts);
    }

    private static void collect(Term formula, Set<Term> parts, Set<Term> seen) {
        if (!seen.add(formula)) {
            return;
        }
        if (formula instanceof Apply all && all.is(Operator.AND)) {
            all.arguments().forEach(part -> collect(part, parts, seen));
        } else if (Terms.not(formula) instanceof Apply any && any.is(Operator.OR)) {
            any.arguments().forEach(part -> collect(Terms.not(part), parts, seen));
        } else {
            parts.add(formula);
        }
    }

    /** Drops the disjuncts that a fact excludes, as in the equality of two options. */
    private static Term resolved(Term formula, List<Term> facts) {
        return formula instanceof Apply any && any.is(Operator.OR)
                ? Terms.or(any.arguments().stream()
                        .filter(it -> !facts.contains(Terms.not(it)))
                        .toList())
                : formula;
    }

    private static Term sorted(Term condition, Var element) {
        Comparator<Term> order = Comparator.comparingInt(new TermShapeHash(element)::of);
        return Rewriting.rewrite(
                condition,
                part -> part instanceof Apply apply && TermShapeHash.isCommutative(apply)
                        ? Terms.rebuild(
                                apply.symbol(),
                                apply.arguments().stream().sorted(order).toList())
                        : part);
    }
}
