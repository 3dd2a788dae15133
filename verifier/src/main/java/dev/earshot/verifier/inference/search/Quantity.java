package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;

/**
 * Something that invariants compare: a field, a part of one, or a number.
 *
 * @param guard where it has a value; elsewhere its Java throws
 * @param isCarried whether it is an integer that the code treats as a value and not as a number
 */
record Quantity(Term term, String java, Style style, Formula guard, boolean isCarried) {
    Quantity(Term term, String java, Style style, Formula guard) {
        this(term, java, style, guard, false);
    }

    /** How Java compares it. */
    enum Style {
        OPERATORS,
        /** A box: by operators, but two boxes are equal by {@code equals}. */
        BOXED,
        EQUALS,
        COMPARE_TO
    }

    static Quantity number(Term term, String java) {
        return new Quantity(term, java, Style.OPERATORS, Formula.Junction.TRUE);
    }

    boolean isNumber() {
        return isInteger() && !isCarried;
    }

    private boolean isInteger() {
        return term.sort() == Sort.INT && style != Style.COMPARE_TO;
    }

    boolean isOrdered() {
        return isInteger() || style == Style.COMPARE_TO;
    }

    boolean isLike(Quantity other) {
        return term.sort().equals(other.term.sort())
                && isNumber() == other.isNumber()
                && isInteger() == other.isInteger();
    }

    /** Without the guards, like the other comparisons. */
    Formula equalTo(Quantity other) {
        Term equal = Terms.eq(term, other.term);
        if (style == Style.OPERATORS || other.style == Style.OPERATORS) {
            return Formula.comparison(equal, java, "==", other.java);
        }
        // an Integer equals no Long
        return isInteger()
                ? Formula.comparison(equal, "(long) " + java, "==", other.java)
                : Formula.flag(equal, java + ".equals(" + other.java + ")");
    }

    Formula atMost(Quantity other) {
        return ordered(Terms.le(term, other.term), "<=", other);
    }

    Formula below(Quantity other) {
        return ordered(Terms.lt(term, other.term), "<", other);
    }

    private Formula ordered(Term order, String operator, Quantity other) {
        return isInteger()
                ? Formula.comparison(order, java, operator, other.java)
                : Formula.comparison(order, java + ".compareTo(" + other.java + ")", operator, "0");
    }
}
