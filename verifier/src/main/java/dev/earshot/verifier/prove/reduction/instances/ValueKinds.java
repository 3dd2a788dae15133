package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.schemes.BinderNames;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells integers and values of different meanings apart, such as ballots and votes. Two functions or variables are of
 * one kind if a chain of comparisons and applications links them.
 */
final class ValueKinds {
    private record Argument(Symbol function, int index) {}

    /** Named binders share their variables. */
    private record Local(Symbol name, Var variable) {}

    private final Map<Object, Object> parents = new HashMap<>();
    private final Set<Object> keys = new HashSet<>();

    /** @param premises without binders */
    ValueKinds(List<Term> premises, BinderNames names) {
        premises.forEach(premise -> link(premise, Function.N));
        for (NamedBinder named : names.all()) {
            link(named.body(), named.name());
            for (int i = 0; i < named.parameters().size(); i++) {
                join(List.of(
                        new Argument(named.name(), i),
                        new Local(named.name(), named.parameters().get(i))));
            }
        }
        List<Object> places = List.copyOf(keys);
        keys.clear();
        places.forEach(place -> keys.add(root(place)));
    }

    /** Whether the function is a field, or the entries of one, at some moment. */
    static boolean isOfState(Symbol symbol) {
        return symbol instanceof Function function
                && (function.role() == Role.STATE
                        || function.role() == Role.STATE_PRIMED
                        || function.role() == Role.INITIAL);
    }

    /** Whether some collection in the state has keys or indices of this kind. */
    boolean isOfKeys(Object kind) {
        return keys.contains(kind);
    }

    Object ofResult(Symbol function) {
        return root(function);
    }

    Object ofArgument(Symbol function, int index) {
        return root(new Argument(function, index));
    }

    Object ofVariable(NamedBinder named, int index) {
        return root(new Local(named.name(), named.variables().get(index)));
    }

    private void link(Term formula, Symbol owner) {
        Rewriting.visit(formula, part -> {
            if (!(part instanceof Apply apply)) {
                return;
            }
            if (apply.symbol() instanceof Function) {
                for (int i = 0; i < apply.arity(); i++) {
                    List<Object> linked = new ArrayList<>(List.of(new Argument(apply.symbol(), i)));
                    sources(apply.argument(i), owner, linked, new HashSet<>());
                    join(linked);
                    if (isOfState(apply.symbol())
                            && apply.argument(i).sort() != Sort.PID
                            && apply.argument(i).sort() != Sort.BOOL) {
                        keys.add(new Argument(apply.symbol(), i));
                    }
                }
            } else if (apply.is(Operator.EQ) || apply.is(Operator.LE) || apply.is(Operator.LT)) {
                List<Object> linked = new ArrayList<>();
                apply.arguments().forEach(side -> sources(side, owner, linked, new HashSet<>()));
                join(linked);
            }
        });
    }

    private static void sources(Term term, Symbol owner, List<Object> into, Set<Term> seen) {
        if (term.sort() == Sort.BOOL || term.sort() == Sort.PID || !seen.add(term)) {
            return;
        }
        if (term instanceof Var variable) {
            into.add(new Local(owner, variable));
        } else if (term instanceof Apply apply && apply.symbol() instanceof Function) {
            into.add(apply.symbol());
        } else if (term instanceof Apply apply) {
            apply.arguments().forEach(argument -> sources(argument, owner, into, seen));
        }
    }

    private void join(List<Object> linked) {
        for (Object each : linked) {
            Object root = root(each);
            Object first = root(linked.get(0));
            if (!root.equals(first)) {
                parents.put(root, first);
            }
        }
    }

    private Object root(Object member) {
        Object root = member;
        for (Object parent = parents.get(root); parent != null; parent = parents.get(root)) {
            root = parent;
        }
        return root;
    }
}
