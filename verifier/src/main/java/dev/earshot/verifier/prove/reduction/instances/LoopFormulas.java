package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells which index matters in the formula of a loop, whether that is a quantifier or is written out for each index. */
final class LoopFormulas {
    private final Map<List<Object>, List<Term>> lowerBounds = new HashMap<>();
    private final Map<Apply, Map<Term, List<Term>>> deciding = new HashMap<>();

    /**
     * The terms of the state from which on the body may hold of this variable. If it holds of some index, it holds of a
     * least one, which is often where a list ends. There are none if the variable has to be in a set.
     */
    List<Term> lowerBounds(NamedBinder some, int index) {
        return lowerBounds.computeIfAbsent(List.of(some.name(), index), any -> {
            Set<Term> bounds = new LinkedHashSet<>();
            collectBounds(some.body(), true, some.variables().get(index), bounds);
            return bounds.stream().anyMatch(it -> it.sort() == Sort.BOOL)
                    ? List.of()
                    : bounds.stream().filter(it -> !it.free().isEmpty()).toList();
        });
    }

    /** Collects the bounds, and the tests of membership. */
    private static void collectBounds(Term formula, boolean holds, Var variable, Set<Term> into) {
        if (!(formula instanceof Apply apply) || !formula.free().contains(variable)) {
            return;
        }
        if (apply.is(Operator.NOT) || apply.is(Operator.AND) || apply.is(Operator.OR)) {
            apply.arguments().forEach(it -> collectBounds(it, holds != apply.is(Operator.NOT), variable, into));
        } else if ((apply.is(Operator.LT) || apply.is(Operator.LE))
                && variable.sort() == Sort.INT
                && apply.argument(holds ? 1 : 0).equals(variable)) {
            into.add(Terms.add(apply.argument(holds ? 0 : 1), Terms.integer(apply.is(Operator.LT) == holds ? 1 : 0)));
        } else if (holds && ValueKinds.isOfState(apply.symbol())) {
            into.add(apply);
        }
    }

    /**
     * What must keep its value for this operand to decide the junction. A loop that leaves at the first failure gives
     * {@code a && (!a || b)}, which is false if b is, whatever a is.
     */
    List<Term> deciding(Apply junction, Term operand) {
        return deciding.computeIfAbsent(junction, LoopFormulas::shortened).getOrDefault(operand, List.of(operand));
    }

    /** The operands that repeat earlier ones, each with its other parts. */
    private static Map<Term, List<Term>> shortened(Apply junction) {
        Operator inner = dual((Operator) junction.symbol());
        Map<Term, List<Term>> shorter = new HashMap<>();
        Set<Set<Term>> earlier = new HashSet<>();
        for (Term operand : junction.arguments()) {
            List<Term> parts = operands(operand, inner);
            List<Term> own = parts.stream()
                    .filter(it -> !earlier.contains(Set.copyOf(operands(Terms.not(it), inner))))
                    .toList();
            earlier.add(Set.copyOf(own));
            if (own.size() < parts.size()) {
                shorter.put(operand, own);
            }
        }
        return shorter;
    }

    /** The operands of a conjunction or disjunction, also if it is written as the negation of the other. */
    private static List<Term> operands(Term formula, Operator junction) {
        return Terms.not(formula) instanceof Apply other && other.is(dual(junction))
                ? other.arguments().stream().map(Terms::not).toList()
                : formula.operands(junction);
    }

    private static Operator dual(Operator junction) {
        return junction == Operator.AND ? Operator.OR : Operator.AND;
    }
}
