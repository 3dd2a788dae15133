package dev.earshot.verifier.prove.smt.circuit;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** A constant plus multiples of unknown integers. Arithmetic throws an {@link ArithmeticException} on overflow. */
public final class LinearForm {
    public static final LinearForm ZERO = of(0);
    public static final LinearForm ONE = of(1);

    private final SortedMap<String, Long> factors;
    private final long constant;
    private final int hash;

    private LinearForm(SortedMap<String, Long> factors, long constant) {
        this.factors = factors;
        this.constant = constant;
        int mixed = Long.hashCode(constant);
        for (Map.Entry<String, Long> term : factors.entrySet()) {
            mixed = (mixed * 1_000_003 + term.getKey().hashCode()) * 8_191 + Long.hashCode(term.getValue());
        }
        this.hash = mixed;
    }

    public static LinearForm of(long constant) {
        return new LinearForm(Collections.emptySortedMap(), constant);
    }

    /** The unknown of this name. */
    public static LinearForm unknown(String name) {
        return new LinearForm(new TreeMap<>(Map.of(name, 1L)), 0);
    }

    /** By the name of each unknown in ascending order, its factor, which is not 0. */
    public Map<String, Long> factors() {
        return Collections.unmodifiableMap(factors);
    }

    public long constant() {
        return constant;
    }

    public boolean isConstant() {
        return factors.isEmpty();
    }

    /** Returns {@code this + times * other}. */
    public LinearForm plus(long times, LinearForm other) {
        SortedMap<String, Long> sum = other.isConstant() ? factors : new TreeMap<>(factors);
        other.factors.forEach((name, factor) -> {
            long total = Math.addExact(sum.getOrDefault(name, 0L), Math.multiplyExact(times, factor));
            if (total == 0) {
                sum.remove(name);
            } else {
                sum.put(name, total);
            }
        });
        return new LinearForm(sum, Math.addExact(constant, Math.multiplyExact(times, other.constant)));
    }

    public LinearForm plus(long number) {
        return new LinearForm(factors, Math.addExact(constant, number));
    }

    public LinearForm minus(LinearForm other) {
        return plus(-1, other);
    }

    public LinearForm times(long factor) {
        return ZERO.plus(factor, this);
    }

    /** The value for these values of the unknowns. */
    public long value(ToLongFunction<String> unknowns) {
        long sum = constant;
        for (Map.Entry<String, Long> term : factors.entrySet()) {
            sum = Math.addExact(sum, Math.multiplyExact(term.getValue(), unknowns.applyAsLong(term.getKey())));
        }
        return sum;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LinearForm form
                && hash == form.hash
                && constant == form.constant
                && factors.equals(form.factors);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return factors + " + " + constant;
    }
}
