package dev.earshot.verifier.prove.reduction.normal;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Puts the sides of each equation in one order, so that no strategy can tell {@code a = b} from {@code b = a}.
 *
 * <p>The side with the innermost variable comes first: {@code |{q : d(p) = x(q)}|} becomes {@code |{q : x(q) = d(p)}|}.
 * Where that does not decide, a function that the equation may define comes first, as in {@code x'(p) = x(p)}.
 */
public final class EquationOrientation {
    /** Of two functions, the one whose role is earlier here is more likely defined by the other. */
    private static final List<Role> DEFINED = List.of(Role.STATE_PRIMED, Role.INITIAL, Role.HEARD, Role.ENVIRONMENT);

    /** @param scope the term's free variables, the innermost first */
    private record Scoped(Term term, List<Var> scope) {}

    private final Map<Scoped, Term> done = new HashMap<>();
    private final TermMemo<Integer> shapes = new TermMemo<>();
    private final Comparator<Term> byForm =
            Comparator.comparingInt(EquationOrientation::rank).thenComparingInt(this::shape);

    private EquationOrientation() {}

    /** An equivalent sequent, which is the same for all orders of the sides of its equations. */
    public static Sequent of(Sequent sequent) {
        EquationOrientation orientation = new EquationOrientation();
        return new Sequent(
                sequent.name(),
                sequent.hypotheses().stream().map(orientation::oriented).toList(),
                orientation.oriented(sequent.goal()));
    }

    /** An equal term. */
    static Term of(Term term) {
        return new EquationOrientation().oriented(term, List.copyOf(term.free()));
    }

    private Labelled oriented(Labelled part) {
        return new Labelled(part.label(), oriented(part.formula(), List.of()));
    }

    private Term oriented(Term term, List<Var> outer) {
        if (!(term instanceof Bind) && !(term instanceof Apply apply && apply.arity() > 0)) {
            return term;
        }
        List<Var> scope = outer;
        if (outer.size() != term.free().size()) {
            scope = new ArrayList<>(outer);
            scope.retainAll(term.free());
        }
        Scoped key = new Scoped(term, scope);
        Term known = done.get(key);
        if (known == null) {
            known = term instanceof Bind bind ? below(bind, scope) : rebuilt((Apply) term, scope);
            done.put(key, known);
        }
        return known;
    }

    private Term below(Bind bind, List<Var> outer) {
        List<Var> scope = new ArrayList<>(bind.variables());
        scope.addAll(outer);
        scope.retainAll(bind.body().free());
        Term body = oriented(bind.body(), scope);
        return body.equals(bind.body()) ? bind : Terms.rebind(bind.binder(), bind.variables(), body);
    }

    private Term rebuilt(Apply apply, List<Var> scope) {
        List<Term> arguments = new ArrayList<>(apply.arity());
        for (Term argument : apply.arguments()) {
            arguments.add(oriented(argument, scope));
        }
        if (apply.is(Operator.EQ) && precedes(arguments.get(1), arguments.get(0), scope)) {
            return Terms.eq(arguments.get(1), arguments.get(0));
        }
        return arguments.equals(apply.arguments()) ? apply : Terms.rebuild(apply.symbol(), arguments);
    }

    private boolean precedes(Term one, Term other, List<Var> scope) {
        for (Var variable : scope) {
            if (one.free().contains(variable) != other.free().contains(variable)) {
                return one.free().contains(variable);
            }
        }
        int order = byForm.compare(one, other);
        return (order != 0 ? order : Arrays.compare(depths(one, scope), depths(other, scope))) < 0;
    }

    private static int[] depths(Term side, List<Var> scope) {
        return side.free().stream().mapToInt(scope::indexOf).toArray();
    }

    private static int rank(Term side) {
        if (side instanceof Apply apply && apply.symbol() instanceof Function function) {
            return DEFINED.contains(function.role()) ? DEFINED.indexOf(function.role()) : DEFINED.size();
        }
        return DEFINED.size() + 1;
    }

    /** A hash that ignores the names of variables. */
    private int shape(Term term) {
        if (term instanceof Bind bind) {
            return shapes.of(term, any -> 31 * shape(bind.body()) + 1);
        }
        if (!(term instanceof Apply apply)) {
            return term instanceof Var ? 0 : term.hashCode();
        }
        return shapes.of(term, any -> {
            String name = apply.symbol() instanceof Function function
                    ? function.name()
                    : apply.symbol().toString();
            int hash = name.hashCode();
            for (Term argument : apply.arguments()) {
                hash = 31 * hash + shape(argument);
            }
            return hash;
        });
    }
}
