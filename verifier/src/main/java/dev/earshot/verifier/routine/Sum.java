package dev.earshot.verifier.routine;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Term;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An integer term taken apart into multiples of atoms and a constant.
 *
 * @param factors none is 0; in the order of the term
 */
record Sum(Map<Term, BigInteger> factors, BigInteger constant) {
    static final Sum ZERO = new Sum(Map.of(), BigInteger.ZERO);

    static Sum of(Term term) {
        if (term instanceof Literal literal) {
            return ZERO.plus(literal.value());
        }
        if (term instanceof Apply sum && sum.is(Operator.ADD)) {
            return sum.arguments().stream().map(Sum::of).reduce(ZERO, Sum::plus);
        }
        if (term instanceof Apply product && product.is(Operator.MUL)) {
            return of(product.argument(1)).times(((Literal) product.argument(0)).value());
        }
        return new Sum(Map.of(term, BigInteger.ONE), BigInteger.ZERO);
    }

    Sum plus(long more) {
        return new Sum(factors, constant.add(BigInteger.valueOf(more)));
    }

    Sum plus(Sum other) {
        Map<Term, BigInteger> both = new LinkedHashMap<>(factors);
        other.factors.forEach((atom, factor) -> both.merge(atom, factor, BigInteger::add));
        both.values().removeIf(factor -> factor.signum() == 0);
        return new Sum(both, constant.add(other.constant));
    }

    Sum minus(Sum other) {
        return plus(other.times(-1));
    }

    Sum times(long by) {
        return times(BigInteger.valueOf(by));
    }

    /** The multiple by a number other than 0. */
    Sum times(BigInteger by) {
        Map<Term, BigInteger> scaled = new LinkedHashMap<>(factors);
        scaled.replaceAll((atom, factor) -> factor.multiply(by));
        return new Sum(scaled, constant.multiply(by));
    }

    BigInteger factor(Term atom) {
        return factors.getOrDefault(atom, BigInteger.ZERO);
    }
}
