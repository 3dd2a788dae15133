package dev.earshot.verifier.infer.auxiliary;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * A constant plus multiples of {@link AffineSymbols}. No symbol is negative, so larger factors give a larger number.
 *
 * @param factors the constant, then the factors of the phase, of n, and of the parameters; missing ones are 0
 */
record AffineForm(List<BigInteger> factors) {
    static final int CONSTANT = 0;
    static final int PHASE = 1;
    static final AffineForm ZERO = new AffineForm(List.of());

    AffineForm {
        int size = factors.size();
        while (size > 0 && factors.get(size - 1).signum() == 0) {
            size--;
        }
        factors = List.copyOf(factors.subList(0, size));
    }

    static AffineForm constant(BigInteger value) {
        return ZERO.with(CONSTANT, value);
    }

    BigInteger factor(int index) {
        return index < factors.size() ? factors.get(index) : BigInteger.ZERO;
    }

    AffineForm with(int index, BigInteger factor) {
        List<BigInteger> changed = new ArrayList<>(factors);
        changed.addAll(Collections.nCopies(Math.max(0, index + 1 - factors.size()), BigInteger.ZERO));
        changed.set(index, factor);
        return new AffineForm(changed);
    }

    AffineForm plus(AffineForm other) {
        return combined(other, BigInteger::add);
    }

    /** A bound on both. */
    AffineForm max(AffineForm other) {
        return combined(other, BigInteger::max);
    }

    AffineForm times(BigInteger by) {
        return mapped(factor -> factor.multiply(by));
    }

    /** A bound on the quotient by a positive number, rounded down. */
    AffineForm over(BigInteger divisor) {
        return mapped(factor -> floor(factor.negate(), divisor).negate())
                .with(CONSTANT, floor(factor(CONSTANT), divisor));
    }

    /** This number, expressed in terms of a phase that is one larger. */
    AffineForm inNextPhase() {
        return with(CONSTANT, factor(CONSTANT).subtract(factor(PHASE)));
    }

    boolean isNeverPositive() {
        return factors.stream().allMatch(factor -> factor.signum() <= 0);
    }

    private static BigInteger floor(BigInteger dividend, BigInteger divisor) {
        return dividend.subtract(dividend.mod(divisor)).divide(divisor);
    }

    private AffineForm mapped(UnaryOperator<BigInteger> change) {
        return new AffineForm(factors.stream().map(change).toList());
    }

    private AffineForm combined(AffineForm other, BinaryOperator<BigInteger> operation) {
        List<BigInteger> result = new ArrayList<>();
        for (int i = 0; i < Math.max(factors.size(), other.factors.size()); i++) {
            result.add(operation.apply(factor(i), other.factor(i)));
        }
        return new AffineForm(result);
    }
}
