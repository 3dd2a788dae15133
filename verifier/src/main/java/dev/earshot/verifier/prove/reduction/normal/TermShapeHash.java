package dev.earshot.verifier.prove.reduction.normal;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Hashes how a term depends on one variable. Parts without it, the order of operands and primes make no difference.
 * Outlines only choose among sound steps, so a collision can lose a proof and cannot make one.
 */
public final class TermShapeHash {
    private final Var element;
    private final TermMemo<Integer> known = new TermMemo<>();

    /** For terms over this variable. */
    public TermShapeHash(Var element) {
        this.element = element;
    }

    /** The outline of the body of a binder with one variable. */
    public static int ofBody(Bind bind) {
        return new TermShapeHash(bind.variable()).of(bind.body());
    }

    /** The term's outline, which is equal in every JVM, and largest for a term without the variable. */
    public int of(Term term) {
        return term.free().contains(element) ? known.of(term, this::hash) : Integer.MAX_VALUE;
    }

    private int hash(Term term) {
        if (!(term instanceof Apply apply)) {
            return term instanceof Bind bind ? 31 * of(bind.body()) + 1 : 0;
        }
        List<Integer> arguments =
                new ArrayList<>(apply.arguments().stream().map(this::of).toList());
        if (isCommutative(apply)) {
            Collections.sort(arguments);
        }
        String name = apply.symbol() instanceof Function function
                ? function.name().replace("'", "")
                : apply.symbol().toString();
        return 31 * arguments.hashCode() + name.hashCode();
    }

    static boolean isCommutative(Apply apply) {
        return apply.is(Operator.AND) || apply.is(Operator.OR) || apply.is(Operator.EQ);
    }
}
