package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.prove.reduction.schemes.BinderNames;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the premises that only say what one function is: the update of a field, or the meaning of a mailbox operation.
 * Such a premise is needed only at the arguments at which that function matters.
 */
final class Definitions {
    /**
     * A premise {@code !some(…)} that defines a function.
     *
     * @param denied the atom that the premise denies
     * @param places for each argument of the function, which of the binder's variables stands there
     */
    record Definition(Apply denied, NamedBinder some, List<Integer> places) {
        /** The values of the binder's variables for this use of the function; null for those that stay free. */
        @Nullable
        Term[] values(Apply use) {
            @Nullable Term[] values = new Term[some.variables().size()];
            for (int i = 0; i < places.size(); i++) {
                values[places.get(i)] = use.argument(i);
            }
            return values;
        }
    }

    private static final Set<Role> BY_EQUATIONS =
            EnumSet.of(Role.STATE_PRIMED, Role.INITIAL, Role.ENVIRONMENT, Role.HEARD);

    private final BinderNames names;
    private final Map<Symbol, List<Definition>> byFunction = new HashMap<>();
    private final Map<Symbol, Set<Function>> equations = new HashMap<>();
    private final Set<Term> defining = new HashSet<>();

    /** @param premises with their binders, all of which have names */
    Definitions(List<Term> premises, BinderNames names) {
        this.names = names;
        Map<Bind, List<Apply>> meanings = new LinkedHashMap<>();
        for (Term premise : premises) {
            if (Terms.not(premise) instanceof Bind denied && !takeEquation(denied)) {
                meanings.put(denied, operations(denied));
            }
        }
        takeMeanings(meanings);
    }

    List<Definition> of(Symbol function) {
        return byFunction.getOrDefault(function, List.of());
    }

    /** Whether one equation defines the function. */
    boolean hasEquation(Symbol function) {
        return equations.containsKey(function);
    }

    /** Whether the premise, with its binders, is a definition. */
    boolean isDefining(Term premise) {
        return defining.contains(premise);
    }

    private boolean takeEquation(Bind denied) {
        if (Terms.not(denied.body()) instanceof Apply equation
                && equation.is(Operator.EQ)
                && equation.argument(0).operands(Operator.ADD).get(0) instanceof Apply left
                && left.symbol() instanceof Function function
                && BY_EQUATIONS.contains(function.role())
                && left.arity() == denied.variables().size()
                && isAtVariables(left, denied)
                && !hasEquation(function)) {
            Set<Function> used = Rewriting.functions(equation.argument(1));
            if (!dependsOn(used, function, new HashSet<>())) {
                equations.put(function, used);
                take(denied, left);
                return true;
            }
        }
        return false;
    }

    private boolean dependsOn(Set<Function> used, Function function, Set<Function> seen) {
        return used.stream()
                .anyMatch(it -> it.equals(function)
                        || (seen.add(it) && dependsOn(equations.getOrDefault(it, Set.of()), function, seen)));
    }

    /** The meaning of one operation may mention earlier ones, whose own meanings mention fewer. */
    private void takeMeanings(Map<Bind, List<Apply>> meanings) {
        Map<Symbol, Integer> fewest = new HashMap<>();
        meanings.values().forEach(uses -> uses.forEach(use -> fewest.merge(use.symbol(), uses.size(), Math::min)));
        meanings.forEach((denied, uses) -> uses.stream()
                .filter(use -> fewest.getOrDefault(use.symbol(), 0) == uses.size())
                .forEach(use -> take(denied, use)));
    }

    private static List<Apply> operations(Bind denied) {
        List<Apply> uses = new ArrayList<>();
        Rewriting.visit(denied.body(), part -> {
            if (part instanceof Apply use
                    && use.symbol() instanceof Function function
                    && function.role() == Role.OPERATOR
                    && isAtVariables(use, denied)) {
                uses.add(use);
            }
        });
        return uses;
    }

    private static boolean isAtVariables(Apply use, Bind binder) {
        return use.arity() > 0
                && use.free().size() == use.arity()
                && binder.variables().containsAll(use.arguments());
    }

    private void take(Bind denied, Apply use) {
        List<Integer> places = use.arguments().stream()
                .map(it -> denied.variables().indexOf(it))
                .toList();
        Definition definition =
                new Definition((Apply) names.named(denied), names.use(denied).named(), places);
        byFunction.computeIfAbsent(use.symbol(), any -> new ArrayList<>()).add(definition);
        defining.add(Terms.not(denied));
    }
}
