package dev.earshot.verifier.prove.reduction.schemes;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The lexicographic order by which an existential formula compares its process with that of an enclosing formula.
 *
 * <p>In {@code exists p. !exists q. ts(p) < ts(q)}, the inner formula asks for a process that beats p by {@code ts}. If
 * its witness were arbitrary, a search would need one that beats the witness, and so on for ever. So {@link Schemes} takes
 * the best process as the witness. Any order is sound for that; this class only guesses a useful one.
 */
final class WitnessOrder {
    /** @param value over the scope of the existential formula */
    record Key(Term value, boolean isLeast) {}

    private final NamedBinder some;
    private final Var process;

    /** Each puts the process of an enclosing formula in the place of {@link #process}, with the arguments of that use. */
    private final List<Map<Var, Term>> identifications = new ArrayList<>();

    /** What the equations read. A key that is tested for a tie precedes those that are not. */
    private final Set<Set<Function>> precedence = new LinkedHashSet<>();

    private final Map<Set<Function>, Key> keys = new LinkedHashMap<>();
    private final Set<Term> seen = new HashSet<>();

    private WitnessOrder(NamedBinder some, BinderNames names) {
        this.some = some;
        this.process = some.variables().get(0);
        names.all().forEach(this::noteUsesIn);
    }

    /** The keys, the most significant first; none if the formula makes no such comparison. */
    static List<Key> of(NamedBinder some, BinderNames names) {
        if (some.variables().size() != 1
                || some.variables().get(0).sort() != Sort.PID
                || some.parameters().isEmpty()) {
            return List.of();
        }
        WitnessOrder order = new WitnessOrder(some, names);
        order.collect(some.body());
        order.precedence.addAll(order.keys.keySet());
        return order.precedence.stream()
                .map(order.keys::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * The order in which the process comes first that most others pass in the count. For {@code |{q : ts(w) <= ts(q)}|}, that is
     * the process with the least {@code ts}.
     *
     * @param process the variable of the keys, which have no other
     */
    static List<Key> ranking(NamedBinder count, BinderNames names, Var process) {
        // an integer parameter shifts the key of every process alike
        Map<Var, Term> values = new HashMap<>(Map.of(count.variables().get(0), process));
        count.parameters().stream()
                .filter(parameter -> parameter.sort() == Sort.INT)
                .forEach(parameter -> values.put(parameter, Terms.integer(0)));
        return of(count, names).stream()
                .map(key -> new Key(Rewriting.substitute(key.value(), values), !key.isLeast()))
                .filter(key -> key.value().free().stream().allMatch(process::equals))
                .toList();
    }

    private void noteUsesIn(NamedBinder outer) {
        Rewriting.visit(outer.body(), part -> {
            if (part instanceof Apply use && use.is(some.name())) {
                outer.scope().stream()
                        .filter(it -> it.sort() == Sort.PID && use.free().contains(it))
                        .forEach(it -> identifications.add(
                                Instance.substitution(some.scope(), Schemes.joined(use.arguments(), List.of(it)))));
            }
        });
    }

    /** Finds the comparisons that help to make the formula true. */
    private void collect(Term formula) {
        if (!(formula instanceof Apply whole) || !formula.free().contains(process) || !seen.add(formula)) {
            return;
        }
        boolean isNegated = whole.is(Operator.NOT);
        if (!((isNegated ? whole.argument(0) : whole) instanceof Apply apply)) {
            return;
        }
        if (apply.is(Operator.AND) || apply.is(Operator.OR) || apply.is(Operator.ITE)) {
            apply.arguments().forEach(it -> collect(isNegated ? Terms.not(it) : it));
        } else if ((apply.is(Operator.EQ) || apply.is(Operator.LT) || apply.is(Operator.LE)) && isOfOneKey(apply)) {
            if (apply.is(Operator.EQ)) {
                precedence.add(Rewriting.functions(apply));
            } else {
                keys.putIfAbsent(Rewriting.functions(apply), key(apply, isNegated));
            }
        }
    }

    /** Two processes are compared by one key if the result is known wherever they are the same. */
    private boolean isOfOneKey(Apply comparison) {
        return identifications.stream().anyMatch(it -> Rewriting.substitute(comparison, it) instanceof Literal);
    }

    private Key key(Apply comparison, boolean isNegated) {
        Term left = comparison.argument(0);
        Term right = comparison.argument(1);
        if (left.sort() == Sort.INT) {
            return new Key(Terms.sub(right, left), isNegated);
        }
        return right.free().contains(process) ? new Key(right, isNegated) : new Key(left, !isNegated);
    }
}
