package dev.earshot.verifier.logic.formula;

import java.util.ArrayList;
import java.util.List;

/** Building and simplifying equalities and comparisons. */
final class Comparisons {
    private Comparisons() {}

    static Term eq(Term a, Term b) {
        Terms.sameSort("=", a, b);
        if (a == b) {
            return Literal.TRUE;
        }
        if (a.sort() == Sort.INT) {
            return new Linear().plus(a, 1).plus(b, -1).isZero();
        }
        if (a.sort() == Sort.BOOL) {
            return iff(a, b);
        }
        if (a instanceof Apply left && b instanceof Apply right && isConstructor(left) && isConstructor(right)) {
            return constructorsEqual(left, right);
        }
        return Apply.of(Operator.EQ, List.of(a, b), Sort.BOOL);
    }

    private static Term iff(Term a, Term b) {
        if (a instanceof Literal literal) {
            return literal.value() != 0 ? b : Terms.not(b);
        }
        if (b instanceof Literal literal) {
            return literal.value() != 0 ? a : Terms.not(a);
        }
        if (a == Terms.not(b)) {
            return Literal.FALSE;
        }
        return Apply.of(Operator.EQ, List.of(a, b), Sort.BOOL);
    }

    private static boolean isConstructor(Apply apply) {
        return apply.is(Shape.Kind.CONSTRUCT)
                || apply.is(Shape.Kind.NONE)
                || apply.is(Shape.Kind.SOME)
                || apply.is(Shape.Kind.CONSTANT);
    }

    private static Term constructorsEqual(Apply a, Apply b) {
        if (!a.symbol().equals(b.symbol())) {
            return Literal.FALSE;
        }
        List<Term> equalities = new ArrayList<>();
        for (int i = 0; i < a.arguments().size(); i++) {
            equalities.add(eq(a.argument(i), b.argument(i)));
        }
        return Terms.and(equalities);
    }

    static Term lt(Term a, Term b) {
        ordered("<", a, b);
        if (a == b) {
            return Literal.FALSE;
        }
        if (a.sort() == Sort.INT) {
            return new Linear().plus(b, 1).plus(a, -1).plus(Literal.of(-1), 1).isNotNegative();
        }
        if (a.sort() == Sort.BOOL) {
            return Terms.and(Terms.not(a), b);
        }
        Literal known = constantOrder(a, b, true);
        return known != null ? known : Apply.of(Operator.LT, List.of(a, b), Sort.BOOL);
    }

    static Term le(Term a, Term b) {
        ordered("<=", a, b);
        if (a == b) {
            return Literal.TRUE;
        }
        if (a.sort() == Sort.INT) {
            return new Linear().plus(b, 1).plus(a, -1).isNotNegative();
        }
        if (a.sort() == Sort.BOOL) {
            return Terms.or(Terms.not(a), b);
        }
        Literal known = constantOrder(a, b, false);
        return known != null ? known : Apply.of(Operator.LE, List.of(a, b), Sort.BOOL);
    }

    /** The comparison of two constants of an enumeration; null of other terms. */
    private static Literal constantOrder(Term a, Term b, boolean strict) {
        if (a instanceof Apply left
                && b instanceof Apply right
                && left.is(Shape.Kind.CONSTANT)
                && right.is(Shape.Kind.CONSTANT)) {
            int difference = ((Shape) left.symbol()).index() - ((Shape) right.symbol()).index();
            return Literal.of(strict ? difference < 0 : difference <= 0);
        }
        return null;
    }

    private static void ordered(String operation, Term a, Term b) {
        Terms.sameSort(operation, a, b);
        if (!Sort.isOrdered(a.sort())) {
            throw new IllegalArgumentException(operation + " needs an ordered sort, but " + a + " and " + b
                    + " have sort " + a.sort() + ", which is not ordered");
        }
    }
}
