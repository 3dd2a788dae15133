package dev.earshot.verifier.logic.formula;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Integers from a lowest to a highest one; an end that is null is open. The range computed for a term contains all its
 * values.
 */
public record IntegerRange(BigInteger low, BigInteger high) {
    /** All integers. */
    public static final IntegerRange ALL = new IntegerRange(null, null);

    /** The integers from the first to the second, both included. */
    public static IntegerRange of(long low, long high) {
        return new IntegerRange(BigInteger.valueOf(low), BigInteger.valueOf(high));
    }

    /** The values of a primitive integer type or its box; all integers for any other class. */
    public static IntegerRange ofType(Class<?> type) {
        if (type == int.class || type == Integer.class) {
            return of(Integer.MIN_VALUE, Integer.MAX_VALUE);
        }
        if (type == short.class || type == Short.class) {
            return of(Short.MIN_VALUE, Short.MAX_VALUE);
        }
        if (type == byte.class || type == Byte.class) {
            return of(Byte.MIN_VALUE, Byte.MAX_VALUE);
        }
        return type == long.class || type == Long.class ? of(Long.MIN_VALUE, Long.MAX_VALUE) : ALL;
    }

    /** What is known of variables, and of constants and functions whatever their arguments are. */
    public interface Known {
        /** The values of the term; {@link #ALL} if nothing is known. */
        IntegerRange of(Term leaf);
    }

    /** Whether each integer of the other is in this. */
    public boolean contains(IntegerRange other) {
        boolean above = low == null || other.low != null && other.low.compareTo(low) >= 0;
        boolean below = high == null || other.high != null && other.high.compareTo(high) <= 0;
        return above && below;
    }

    /** The values of an integer term. */
    public static IntegerRange of(Term term, Known known) {
        return of(term, known, new HashMap<>());
    }

    private static IntegerRange of(Term term, Known known, Map<Term, IntegerRange> done) {
        IntegerRange found = done.get(term);
        if (found == null) {
            found = computed(term, known, done);
            done.put(term, found);
        }
        return found;
    }

    private static IntegerRange computed(Term term, Known known, Map<Term, IntegerRange> done) {
        if (term instanceof Literal literal) {
            return of(literal.value(), literal.value());
        }
        if (!(term instanceof Apply apply) || !(apply.symbol() instanceof Operator operator)) {
            return known.of(term);
        }
        return switch (operator) {
            case ADD -> sum(apply.arguments(), known, done);
            case MUL -> of(apply.argument(1), known, done).times(factor(apply));
            case DIV -> of(apply.argument(0), known, done).over(((Literal) apply.argument(1)).value());
            case ITE -> of(apply.argument(1), known, done).or(of(apply.argument(2), known, done));
            case NOT, AND, OR, EQ, LT, LE -> ALL;
        };
    }

    private static long factor(Apply product) {
        return ((Literal) product.argument(0)).value();
    }

    private static IntegerRange sum(List<Term> summands, Known known, Map<Term, IntegerRange> done) {
        IntegerRange sum = of(0, 0);
        for (Term summand : summands) {
            sum = sum.plus(of(summand, known, done));
        }
        return sum.and(remainder(summands));
    }

    /** A sum {@code a + -d * (a / d) + c} is c more than the remainder of a division, whose size is below d. */
    private static IntegerRange remainder(List<Term> summands) {
        for (Term summand : summands) {
            if (summand instanceof Apply product
                    && product.is(Operator.MUL)
                    && product.argument(1) instanceof Apply quotient
                    && quotient.is(Operator.DIV)) {
                long divisor = ((Literal) quotient.argument(1)).value();
                Linear difference = new Linear().plus(quotient.argument(0), -1);
                summands.stream().filter(other -> other != summand).forEach(other -> difference.plus(other, 1));
                if (factor(product) == -divisor && difference.toTerm() instanceof Literal more) {
                    return of(1 - divisor, divisor - 1).plus(of(more.value(), more.value()));
                }
            }
        }
        return ALL;
    }

    private IntegerRange plus(IntegerRange other) {
        return new IntegerRange(
                low == null || other.low == null ? null : low.add(other.low),
                high == null || other.high == null ? null : high.add(other.high));
    }

    private IntegerRange times(long factor) {
        if (factor == 0) {
            return of(0, 0);
        }
        BigInteger by = BigInteger.valueOf(factor);
        BigInteger first = low == null ? null : low.multiply(by);
        BigInteger second = high == null ? null : high.multiply(by);
        return factor > 0 ? new IntegerRange(first, second) : new IntegerRange(second, first);
    }

    /** The range of a division by a positive number, which rounds towards zero. */
    private IntegerRange over(long divisor) {
        BigInteger by = BigInteger.valueOf(divisor);
        return new IntegerRange(low == null ? null : low.divide(by), high == null ? null : high.divide(by));
    }

    private IntegerRange or(IntegerRange other) {
        return new IntegerRange(
                low == null || other.low == null ? null : low.min(other.low),
                high == null || other.high == null ? null : high.max(other.high));
    }

    /** The intersection of both ranges. */
    private IntegerRange and(IntegerRange other) {
        return new IntegerRange(
                low == null ? other.low : other.low == null ? low : low.max(other.low),
                high == null ? other.high : other.high == null ? high : high.min(other.high));
    }
}
