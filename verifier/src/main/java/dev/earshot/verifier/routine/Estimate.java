package dev.earshot.verifier.routine;

import dev.earshot.verifier.formula.IntegerRange;
import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * An upper bound on an integer term.
 *
 * @param used the bounds on the state from which it follows
 * @param origin why it is as large as it is
 */
record Estimate(Affine form, Set<Side> used, Origin origin) {
    /** Stands for no bound: it is far beyond {@code long}, also after a division by one. */
    static final BigInteger UNBOUNDED = BigInteger.ONE.shiftLeft(256);

    /** Where a number comes from, the least controlled last. */
    enum Origin {
        COMPUTED,
        INPUT,
        ALTERED
    }

    static Estimate of(Affine form) {
        return new Estimate(form, Set.of(), Origin.COMPUTED);
    }

    /** The bound on any number of a range, times a sign. */
    static Estimate ofAny(IntegerRange range, int sign, Origin origin) {
        BigInteger end = sign > 0 ? range.high() : range.low();
        return new Estimate(Affine.constant(end == null ? UNBOUNDED : end.abs()), Set.of(), origin);
    }

    Estimate map(UnaryOperator<Affine> change) {
        return new Estimate(change.apply(form), used, origin);
    }

    Estimate plus(Estimate other) {
        return from(other, form.plus(other.form));
    }

    Estimate max(Estimate other) {
        return from(other, form.max(other.form));
    }

    /** A bound that follows from this and the other. */
    Estimate from(Estimate other, Affine bound) {
        Set<Side> both = new LinkedHashSet<>(used);
        both.addAll(other.used);
        return new Estimate(bound, both, origin.compareTo(other.origin) < 0 ? other.origin : origin);
    }
}
