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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the variables for processes that stand only for their positions. A loop over the indices of an array of length n
 * is read as one over the processes, so {@code log[s]} is {@code log(p, position(s))}. Such an s is an index: it sends
 * nothing and has no fields. A formula about all indices is worth testing only at those that a reason reads.
 */
final class LoopCounters {
    private record Argument(Symbol function, int index) {}

    /** Named binders share their variables. */
    private record Local(Symbol name, Term variable) {}

    /** The root of all that is used as a process. */
    private static final Object PROCESS = Sort.PID;

    private final Map<Object, Object> parents = new HashMap<>();
    private final boolean isAnyAnIndex;

    LoopCounters(BinderNames names) {
        Set<Local> indices = new HashSet<>();
        for (NamedBinder named : names.all()) {
            for (int i = 0; i < named.parameters().size(); i++) {
                join(
                        new Argument(named.name(), i),
                        new Local(named.name(), named.parameters().get(i)));
            }
            if (named.isCount()) {
                join(new Local(named.name(), named.variables().get(0)), PROCESS);
            }
            Rewriting.visit(named.body(), part -> {
                if (part instanceof Apply apply) {
                    link(apply, named.name());
                    indices(apply).forEach(it -> indices.add(new Local(named.name(), it)));
                }
            });
        }
        this.isAnyAnIndex = indices.stream().anyMatch(it -> !root(it).equals(PROCESS));
    }

    /** Whether some counter indexes an array. If none does, no variable or argument is taken for a counter. */
    boolean exist() {
        return isAnyAnIndex;
    }

    boolean isVariable(NamedBinder named, int index) {
        Var variable = named.variables().get(index);
        return isAnyAnIndex
                && variable.sort() == Sort.PID
                && !root(new Local(named.name(), variable)).equals(PROCESS);
    }

    /** Whether the function takes a counter at this place, where it takes a process. */
    boolean isArgument(Symbol function, int index) {
        return isAnyAnIndex && !root(new Argument(function, index)).equals(PROCESS);
    }

    /** The variables at whose positions the application reads a collection. */
    private static List<Term> indices(Apply use) {
        return use.arguments().stream()
                .filter(it -> ValueKinds.isOfState(use.symbol()) && it instanceof Apply at && at.is(Function.POSITION))
                .map(it -> ((Apply) it).argument(0))
                .filter(Var.class::isInstance)
                .toList();
    }

    private void link(Apply apply, Symbol owner) {
        for (int i = 0; i < apply.arity() && !apply.is(Function.POSITION); i++) {
            Term argument = apply.argument(i);
            if (argument.sort() != Sort.PID) {
                continue;
            }
            Object place = passesOn(apply.symbol()) ? new Argument(apply.symbol(), i) : PROCESS;
            if (apply.symbol() instanceof Function) {
                join(new Argument(apply.symbol(), i), place);
            }
            if (argument instanceof Var) {
                join(new Local(owner, argument), place);
            }
        }
    }

    /** Whether only its definition tells what the symbol takes. */
    private static boolean passesOn(Symbol symbol) {
        return !(symbol instanceof Operator)
                && symbol instanceof Function function
                && (function.role() == Role.NAME || function.role() == Role.OPERATOR);
    }

    private void join(Object one, Object other) {
        Object first = root(one);
        Object second = root(other);
        if (!first.equals(second)) {
            parents.put(first.equals(PROCESS) ? second : first, first.equals(PROCESS) ? first : second);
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
