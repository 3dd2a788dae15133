package dev.earshot.verifier.infer.roles;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the functions by which an algorithm turns a process into a number. A loop from 0 to n is read as one over the
 * positions of the processes, but that alone does not make an array a table with a place for each process.
 */
public final class ProcessNumberings {
    private ProcessNumberings() {}

    /** Those of {@link Function#NUMBER} and {@link Function#POSITION} that the formulas apply to more than a loop's counter. */
    public static Set<Function> in(List<Term> formulas) {
        Set<Term> processes = new HashSet<>();
        Set<Apply> numbers = new LinkedHashSet<>();
        formulas.forEach(formula -> Rewriting.visit(formula, part -> {
            if (part instanceof Apply use && (use.is(Function.NUMBER) || use.is(Function.POSITION))) {
                numbers.add(use);
            } else if (part instanceof Apply use && use.symbol() instanceof Function function) {
                // the further arguments of a mailbox operation are the counters of the loops around it
                processes.addAll(
                        function.role() == Role.OPERATOR
                                ? use.arguments().stream().limit(1).toList()
                                : use.arguments());
            } else if (part instanceof Apply use) {
                processes.addAll(use.arguments());
            }
        }));
        Set<Function> numberings = new LinkedHashSet<>();
        numbers.stream()
                .filter(it -> !mayBeCounter(it.argument(0)) || processes.contains(it.argument(0)))
                .forEach(it -> numberings.add((Function) it.symbol()));
        return numberings;
    }

    private static boolean mayBeCounter(Term process) {
        return process instanceof Var || (process instanceof Apply turn && turn.is(Function.IN_TURN));
    }
}
