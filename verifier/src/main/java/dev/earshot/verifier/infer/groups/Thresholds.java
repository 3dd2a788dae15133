package dev.earshot.verifier.infer.groups;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;

/**
 * A threshold is a formula which says that a set of processes is large. Most speak of its size, as {@code n < 2 * COUNT}
 * does. Others count its members in subgroups or ask for a certain member, and join such tests by "and" and "or".
 */
public final class Thresholds {
    /** Stands for the size of the set. */
    public static final Var COUNT = Var.fresh("count", Sort.INT);

    public static final Term SOME = Terms.lt(Terms.integer(0), COUNT);
    public static final Term ALL = Terms.le(Terms.n(), COUNT);

    /** Stands for membership in the set. */
    static final Function MEMBER = Function.of("member", List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT);

    private Thresholds() {}

    /** Stands for the number of the members of the set that pass a test. */
    public static Term countWhere(Var process, Term test) {
        return Terms.count(process, Terms.and(Terms.apply(MEMBER, process), test));
    }

    /** Stands for the test that a certain process is in the set. */
    public static Term includes(Term process) {
        return Terms.apply(MEMBER, process);
    }

    /** That the processes with a property reach the threshold. */
    public static Term reachedBy(Term threshold, Var process, Term member) {
        if (threshold.equals(COUNT)) {
            return Terms.count(process, member);
        }
        if (threshold instanceof Apply test && test.is(MEMBER)) {
            return Rewriting.substitute(member, process, test.argument(0));
        }
        if (threshold instanceof Bind count) {
            Term inSubgroup = Rewriting.replace(
                    Rewriting.instantiate(count, List.of(process)),
                    (function, at) -> function.equals(MEMBER) ? Literal.TRUE : Terms.apply(function, at));
            return Terms.count(process, Terms.and(inSubgroup, member));
        }
        return threshold instanceof Apply apply
                ? Terms.rebuild(
                        apply.symbol(),
                        apply.arguments().stream()
                                .map(it -> reachedBy(it, process, member))
                                .toList())
                : threshold;
    }

    /** That a set of this size reaches a threshold which speaks of nothing but its size. */
    public static Term reachedAt(Term threshold, Term count) {
        return Rewriting.substitute(threshold, COUNT, count);
    }
}
