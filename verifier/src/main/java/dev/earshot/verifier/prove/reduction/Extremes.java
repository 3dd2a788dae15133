package dev.earshot.verifier.prove.reduction;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The processes with the least and the greatest value of a function, which a group has since it is finite. They are
 * named where a goal asks for some process, as in "somebody has the least".
 */
final class Extremes {
    private static final Set<Role> OF_STATES = Set.of(Role.STATE, Role.INITIAL, Role.ENVIRONMENT);

    private Extremes() {}

    /** What holds of them, for the functions of states in the clauses; nothing if the goal asks for no process. */
    static List<Clause> of(List<Clause> clauses, Term goal) {
        if (!asksForProcess(goal)) {
            return List.of();
        }
        Set<Function> functions = new LinkedHashSet<>();
        for (Clause clause : clauses) {
            Rewriting.visit(clause.matrix(), part -> {
                if (part instanceof Apply apply && apply.symbol() instanceof Function function && isOrdered(function)) {
                    functions.add(function);
                }
            });
        }
        List<Clause> extremes = new ArrayList<>();
        Var p = Var.fresh("p", Sort.PID);
        for (Function function : functions) {
            Term value = Terms.apply(function, p);
            // numbered, since functions may differ in role or sort only
            String name = function.name() + " " + extremes.size();
            Term least = Terms.apply(function, process("least " + name));
            Term greatest = Terms.apply(function, process("greatest " + name));
            List<List<Term>> patterns = List.of(List.of(value));
            extremes.add(new Clause("least", List.of(p), Terms.le(least, value), patterns));
            extremes.add(new Clause("greatest", List.of(p), Terms.le(value, greatest), patterns));
        }
        return extremes;
    }

    private static boolean asksForProcess(Term goal) {
        return goal instanceof Bind bind
                && bind.is(Binder.EXISTS)
                && bind.variables().stream().anyMatch(variable -> variable.sort() == Sort.PID);
    }

    private static boolean isOrdered(Function function) {
        return OF_STATES.contains(function.role())
                && function.parameters().equals(List.of(Sort.PID))
                && (function.result() == Sort.INT || function.result() instanceof Sort.Values);
    }

    private static Term process(String name) {
        return Terms.apply(Function.of(name, List.of(), Sort.PID, Role.SKOLEM));
    }
}
