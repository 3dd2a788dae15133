package dev.earshot.verifier.logic.formula;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A sum of integer terms with integer factors, and a constant; normal forms of sums and comparisons. An intermediate
 * constant may exceed the range of literals, as in {@code x - min} where min is the smallest literal.
 *
 * <p>Throws an {@link ArithmeticException} where a factor or a literal would exceed that range.
 */
final class Linear {
    private static final BigInteger SMALLEST = BigInteger.valueOf(Long.MIN_VALUE);

    private final Map<Term, Long> factors = new LinkedHashMap<>();
    private BigInteger constant = BigInteger.ZERO;

    /** Adds the term this many times. */
    Linear plus(Term term, long times) {
        if (times == 0) {
            return this;
        }
        if (term instanceof Literal literal) {
            constant = constant.add(BigInteger.valueOf(times).multiply(BigInteger.valueOf(literal.value())));
        } else if (term instanceof Apply apply && apply.is(Operator.ADD)) {
            apply.arguments().forEach(argument -> plus(argument, times));
        } else if (term instanceof Apply apply && apply.is(Operator.MUL)) {
            plus(apply.argument(1), Math.multiplyExact(times, ((Literal) apply.argument(0)).value()));
        } else {
            long factor = Math.addExact(factors.getOrDefault(term, 0L), times);
            if (factor == 0) {
                factors.remove(term);
            } else {
                factors.put(term, factor);
            }
        }
        return this;
    }

    Term toTerm() {
        List<Term> summands = new ArrayList<>();
        factors.forEach((term, factor) -> summands.add(monomial(factor, term)));
        if (constant.signum() != 0 || summands.isEmpty()) {
            summands.add(Literal.of(constant.longValueExact()));
        }
        return summands.size() == 1 ? summands.get(0) : Apply.of(Operator.ADD, summands, Sort.INT);
    }

    private static Term monomial(long factor, Term term) {
        return factor == 1 ? term : Apply.of(Operator.MUL, List.of(Literal.of(factor), term), Sort.INT);
    }

    /** Whether this sum is 0: without common factors, each term on the side where its factor is positive. */
    Term isZero() {
        if (factors.isEmpty()) {
            return Literal.of(constant.signum() == 0);
        }
        long divisor = commonFactor();
        BigInteger[] rest = constant.divideAndRemainder(BigInteger.valueOf(divisor));
        if (rest[1].signum() != 0) {
            return Literal.FALSE;
        }
        Linear left = new Linear();
        Linear right = new Linear();
        split(divisor, left, right);
        Linear known = new Linear();
        known.constant = rest[0];
        if (left.factors.isEmpty()) {
            return equal(right, known);
        }
        if (rest[0].signum() > 0 && !right.factors.isEmpty()) {
            left.constant = rest[0];
        } else {
            right.constant = rest[0].negate();
        }
        return equal(left, right);
    }

    private static Term equal(Linear left, Linear right) {
        return Apply.of(Operator.EQ, List.of(left.toTerm(), right.toTerm()), Sort.BOOL);
    }

    /** Whether this sum is at least 0, written as {@code a < b} where that saves a constant, else {@code a <= b}. */
    Term isNotNegative() {
        if (factors.isEmpty()) {
            return Literal.of(constant.signum() >= 0);
        }
        long divisor = commonFactor();
        BigInteger by = BigInteger.valueOf(divisor);
        BigInteger rest = constant.subtract(constant.mod(by)).divide(by);
        Linear greater = new Linear();
        Linear smaller = new Linear();
        split(divisor, greater, smaller);
        // 2^63 <= a can only be written as 2^63 - 1 < a
        boolean saves = rest.equals(BigInteger.ONE.negate()) || rest.equals(SMALLEST);
        boolean strict = rest.signum() < 0 && (saves || !smaller.factors.isEmpty());
        BigInteger slack = strict ? rest.add(BigInteger.ONE) : rest;
        if (greater.factors.isEmpty()) {
            greater.constant = slack;
        } else if (smaller.factors.isEmpty() || slack.signum() < 0) {
            smaller.constant = slack.negate();
        } else {
            greater.constant = slack;
        }
        return Apply.of(strict ? Operator.LT : Operator.LE, List.of(smaller.toTerm(), greater.toTerm()), Sort.BOOL);
    }

    private void split(long divisor, Linear positive, Linear negative) {
        factors.forEach((term, factor) -> {
            if (factor > 0) {
                positive.factors.put(term, factor / divisor);
            } else {
                negative.factors.put(term, Math.negateExact(factor) / divisor);
            }
        });
    }

    private long commonFactor() {
        long divisor = 0;
        for (long factor : factors.values()) {
            divisor = gcd(divisor, Math.absExact(factor));
        }
        return divisor;
    }

    private static long gcd(long a, long b) {
        return b == 0 ? a : gcd(b, a % b);
    }
}
