package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Term;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An integer term taken apart into multiples of atoms and a constant.
 *
 * @param factors none is 0; in the order of the term
 */
record LinearSum(Map<Term, BigInteger> factors, BigInteger constant) {
    static final LinearSum ZERO = new LinearSum(Map.of(), BigInteger.ZERO);

    static LinearSum of(Term term) {
        if (term instanceof Literal literal) {
            return ZERO.plus(literal.value());
        }
        if (term instanceof Apply sum && sum.is(Operator.ADD)) {
            return sum.arguments().stream().map(LinearSum::of).reduce(ZERO, LinearSum::plus);
        }
        if (term instanceof Apply product && product.is(Operator.MUL)) {
            return of(product.argument(1)).times(((Literal) product.argument(0)).value());
        }
        return new LinearSum(Map.of(term, BigInteger.ONE), BigInteger.ZERO);
    }

    LinearSum plus(long more) {
        return new LinearSum(factors, constant.add(BigInteger.valueOf(more)));
    }

    LinearSum plus(LinearSum other) {
        Map<Term, BigInteger> both = new LinkedHashMap<>(factors);
        other.factors.forEach((atom, factor) -> both.merge(atom, factor, BigInteger::add));
        both.values().removeIf(factor -> factor.signum() == 0);
        return new LinearSum(both, constant.add(other.constant));
    }

    LinearSum minus(LinearSum other) {
        return plus(other.times(-1));
    }

    LinearSum times(long by) {
        return times(BigInteger.valueOf(by));
    }

    /** The multiple by a number other than 0. */
    LinearSum times(BigInteger by) {
        Map<Term, BigInteger> scaled = new LinkedHashMap<>(factors);
        scaled.replaceAll((atom, factor) -> factor.multiply(by));
        return new LinearSum(scaled, constant.multiply(by));
    }

    BigInteger factor(Term atom) {
        return factors.getOrDefault(atom, BigInteger.ZERO);
    }
}
