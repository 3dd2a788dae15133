package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.IntegerRange;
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
record UpperBound(AffineForm form, Set<IntegerRangeEnd> used, Origin origin) {
    /** Stands for no bound: it is far beyond {@code long}, also after a division by one. */
    static final BigInteger UNBOUNDED = BigInteger.ONE.shiftLeft(256);

    /** Where a number comes from, the least controlled last. */
    enum Origin {
        COMPUTED,
        INPUT,
        ALTERED
    }

    static UpperBound of(AffineForm form) {
        return new UpperBound(form, Set.of(), Origin.COMPUTED);
    }

    /** The bound on any number of a range, times a sign. */
    static UpperBound ofAny(IntegerRange range, int sign, Origin origin) {
        BigInteger end = sign > 0 ? range.high() : range.low();
        return new UpperBound(AffineForm.constant(end == null ? UNBOUNDED : end.abs()), Set.of(), origin);
    }

    UpperBound map(UnaryOperator<AffineForm> change) {
        return new UpperBound(change.apply(form), used, origin);
    }

    UpperBound plus(UpperBound other) {
        return from(other, form.plus(other.form));
    }

    UpperBound max(UpperBound other) {
        return from(other, form.max(other.form));
    }

    /** A bound that follows from this and the other. */
    UpperBound from(UpperBound other, AffineForm bound) {
        Set<IntegerRangeEnd> both = new LinkedHashSet<>(used);
        both.addAll(other.used);
        return new UpperBound(bound, both, origin.compareTo(other.origin) < 0 ? other.origin : origin);
    }
}
