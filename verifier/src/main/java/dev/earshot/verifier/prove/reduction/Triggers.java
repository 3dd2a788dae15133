package dev.earshot.verifier.prove.reduction;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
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
 * Chooses the terms that trigger an instance of a clause.
 *
 * <p>A clause that defines the state after the round, or the result of a mailbox operation, is used only for processes
 * for which that term is mentioned; otherwise every proof would unfold the round for every process. Other clauses are
 * used for every process in sight, and for values that have been seeded.
 */
final class Triggers {
    private static final int COMBINATIONS = 12;
    /** Functions that clauses define, what is defined in terms of others first. */
    private static final List<Role> DEFINED = List.of(Role.NAME, Role.STATE_PRIMED, Role.OPERATOR);

    private Triggers() {}

    /** Whether the function is defined by the clauses that mention it. */
    static boolean isDefined(Function function) {
        return function.role() == Role.STATE_PRIMED || function.role() == Role.OPERATOR;
    }

    /** Of a field after the round, the field before it; any other function itself. */
    static Function before(Function function) {
        String name = function.name();
        return function.role() == Role.STATE_PRIMED && name.endsWith("'")
                ? function.as(name.substring(0, name.length() - 1), Role.STATE)
                : function;
    }

    /** The mark of terms of this sort that clauses are to be used for. */
    static Function seed(Sort sort) {
        return Function.of("seed " + sort, List.of(sort), Sort.BOOL, Role.SEED);
    }

    /**
     * The patterns of a clause; the negated goal is no definition, so it is used for all processes in sight.
     *
     * @param marked variables for which only what is marked counts as in sight
     */
    static List<List<Term>> of(List<Var> variables, Term matrix, boolean isGoal, Set<Var> marked) {
        if (variables.isEmpty()) {
            return List.of();
        }
        Set<Apply> applications = new LinkedHashSet<>();
        Rewriting.visit(matrix, part -> {
            if (part instanceof Apply apply && !apply.free().isEmpty() && isPattern(apply)) {
                applications.add(apply);
            }
        });
        List<Set<Term>> combinations = List.of(Set.of());
        for (Var variable : variables) {
            Set<Apply> seen = marked.contains(variable) ? Set.of() : applications;
            combinations =
                    product(combinations, isGoal ? sights(variable, seen) : alternatives(variable, applications, seen));
        }
        return MinimalSets.first(COMBINATIONS, combinations).stream()
                .<List<Term>>map(List::copyOf)
                .toList();
    }

    /**
     * More patterns for a clause that says what a proxy stands for: where the proxy comes up, its other terms may not
     * have.
     */
    static List<List<Term>> ofProxy(List<Var> variables, Term matrix) {
        List<List<Term>> patterns = new ArrayList<>();
        Rewriting.visit(matrix, part -> {
            if (part instanceof Apply not
                    && not.is(Operator.NOT)
                    && not.argument(0) instanceof Apply proxy
                    && proxy.symbol() instanceof Function function
                    && function.role() == Role.PROXY
                    && !proxy.free().isEmpty()) {
                List<Term> pattern = new ArrayList<>(List.of(proxy));
                variables.stream()
                        .filter(it -> !proxy.free().contains(it))
                        .forEach(it -> pattern.add(Terms.apply(seed(it.sort()), it)));
                patterns.add(pattern);
            }
        });
        return patterns;
    }

    /** More patterns for a clause on all values with a positive tally: that tally. */
    static List<List<Term>> ofTallies(List<Var> variables, Term matrix) {
        List<List<Term>> patterns = new ArrayList<>();
        if (variables.size() > 1 && matrix instanceof Apply any && any.is(Operator.OR)) {
            for (Term disjunct : any.arguments()) {
                if (disjunct instanceof Apply none
                        && none.is(Operator.LE)
                        && none.argument(1).equals(Terms.integer(0))
                        && none.argument(0) instanceof Apply size
                        && size.is(Sets.CARD)
                        && size.argument(0) instanceof Apply set
                        && set.arguments().containsAll(variables)
                        && isPattern(set)) {
                    patterns.add(List.of(set));
                }
            }
        }
        return patterns;
    }

    /** Only uninterpreted functions can be matched; a witness that depends on variables would feed itself. */
    static boolean isPattern(Apply apply) {
        boolean[] good = {true};
        Rewriting.visit(apply, part -> {
            if (part instanceof Apply inner) {
                boolean uninterpreted = inner.symbol() instanceof Function function
                        && function.role() != Role.PROXY
                        && (function.role() != Role.SKOLEM || inner.free().isEmpty());
                good[0] &= uninterpreted;
            }
        });
        return good[0];
    }

    private static List<Term> alternatives(Var variable, Set<Apply> applications, Set<Apply> seen) {
        for (Role role : variable.sort() == Sort.PID ? DEFINED : List.of(Role.NAME)) {
            List<Term> defined = new ArrayList<>();
            for (Apply apply : applications) {
                if (((Function) apply.symbol()).role() == role
                        && apply.arguments().contains(variable)) {
                    defined.add(apply);
                }
            }
            if (!defined.isEmpty() && !(role == Role.STATE_PRIMED && isSender(variable, applications))) {
                return defined;
            }
        }
        return sights(variable, seen);
    }

    /**
     * Whether the clause defines something of a receiver by what this process sends. Then it only reads the fields of
     * the process, also those that an earlier round has written.
     */
    private static boolean isSender(Var variable, Set<Apply> applications) {
        return applications.stream()
                .filter(heard -> ((Function) heard.symbol()).role() == Role.HEARD
                        && heard.arity() == 2
                        && heard.argument(1).equals(variable)
                        && !heard.argument(0).equals(variable))
                .anyMatch(heard -> applications.stream()
                        .anyMatch(other -> isDefined((Function) other.symbol())
                                && other.arguments().contains(heard.argument(0))));
    }

    /** Every application of which the variable is a part; with a field after the round, the field before it. */
    private static List<Term> sights(Var variable, Set<Apply> applications) {
        Set<Term> all = new LinkedHashSet<>();
        for (Apply apply : applications) {
            if (variable.sort() == Sort.PID ? apply.free().contains(variable) : isKey(variable, apply)) {
                all.add(apply);
                all.add(Terms.apply(before((Function) apply.symbol()), apply.arguments()));
            }
        }
        all.add(Terms.apply(seed(variable.sort()), variable));
        return List.copyOf(all);
    }

    /** Whether the variable is a key of a collection that a process has. */
    private static boolean isKey(Var variable, Apply apply) {
        return apply.arguments().indexOf(variable) > 0
                && List.of(Role.STATE, Role.STATE_PRIMED, Role.INITIAL, Role.ENVIRONMENT, Role.OPERATOR)
                        .contains(((Function) apply.symbol()).role());
    }

    private static List<Set<Term>> product(List<Set<Term>> combinations, List<Term> alternatives) {
        List<Set<Term>> product = new ArrayList<>();
        for (Set<Term> combination : combinations) {
            for (Term alternative : alternatives) {
                Set<Term> larger = new LinkedHashSet<>(combination);
                larger.add(alternative);
                product.add(larger);
            }
        }
        return product;
    }
}
