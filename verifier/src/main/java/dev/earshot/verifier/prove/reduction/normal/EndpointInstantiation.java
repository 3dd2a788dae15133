package dev.earshot.verifier.prove.reduction.normal;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Writes out the instances of a quantifier over integers that its body singles out. After {@code log.add(v)}, "some
 * entry is v" tests {@code i = size}, and no term of the sequent would lead the solver to that index.
 */
@NullMarked
final class EndpointInstantiation {
    private static final int MOST = 3;

    private EndpointInstantiation() {}

    /** An equivalent term: {@code exists i. F(i)} becomes {@code F(t) || exists i. F(i)} if F tests {@code i = t}. */
    static Term instantiated(Term term) {
        if (!(term instanceof Bind bind
                && bind.variables().size() == 1
                && bind.variable().sort() == Sort.INT)) {
            return term;
        }
        Var index = bind.variable();
        Set<Term> tested = new LinkedHashSet<>();
        Rewriting.visit(bind.body(), part -> {
            if (part instanceof Apply equal
                    && equal.is(Operator.EQ)
                    && equal.arguments().contains(index)) {
                Term other = equal.argument(equal.argument(0).equals(index) ? 1 : 0);
                if (bind.free().containsAll(other.free())) {
                    tested.add(other);
                }
            }
        });
        List<Term> all = new ArrayList<>();
        tested.stream().limit(MOST).forEach(value -> all.add(Rewriting.substitute(bind.body(), index, value)));
        all.add(bind);
        return bind.is(Binder.EXISTS) ? Terms.or(all) : Terms.and(all);
    }
}
