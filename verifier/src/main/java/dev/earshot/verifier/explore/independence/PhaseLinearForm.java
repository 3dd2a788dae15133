package dev.earshot.verifier.explore.independence;

import org.jspecify.annotations.NullMarked;

/**
 * One form that an integer can have: a multiple of the phase, plus or minus a stored phase, plus an offset that does not
 * grow with the phase.
 *
 * @param phase the factor of the current phase
 * @param added by how much the timestamp that is added grows in each phase; 0 if there is none
 * @param subtracted by how much the timestamp that is subtracted grows in each phase; 0 if there is none
 * @param least of the offset; may be infinite
 */
@NullMarked
record PhaseLinearForm(long phase, long added, long subtracted, double least, double greatest) {
    /** Any number that has nothing to do with phases. */
    static final PhaseLinearForm ANY = between(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);

    /** Computed from phases in another way. No comparison and no field admits it. */
    static final PhaseLinearForm WILD =
            new PhaseLinearForm(0, 1, 1, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);

    /** Doubles are exact below this. Larger offsets are rounded outward. */
    private static final double EXACT = 0x1p52;

    private static final long LARGEST_FACTOR = 1 << 20;

    PhaseLinearForm {
        // adding 0 turns a negative zero into a positive one
        least = Math.abs(least) < EXACT ? least + 0 : Math.nextDown(least);
        greatest = Math.abs(greatest) < EXACT ? greatest + 0 : Math.nextUp(greatest);
    }

    static PhaseLinearForm between(double least, double greatest) {
        return new PhaseLinearForm(0, 0, 0, least, greatest);
    }

    static PhaseLinearForm timestamp(long scale) {
        return new PhaseLinearForm(0, scale, 0, 0, 0);
    }

    boolean isPlain() {
        return phase == 0 && !hasTimestamp();
    }

    boolean hasTimestamp() {
        return added != 0 || subtracted != 0;
    }

    PhaseLinearForm plus(PhaseLinearForm other) {
        return (added != 0 && other.added != 0) || (subtracted != 0 && other.subtracted != 0)
                ? WILD
                : new PhaseLinearForm(
                        phase + other.phase,
                        added + other.added,
                        subtracted + other.subtracted,
                        least + other.least,
                        greatest + other.greatest);
    }

    PhaseLinearForm plus(long constant) {
        return plus(between((double) constant, (double) constant));
    }

    PhaseLinearForm negated() {
        return new PhaseLinearForm(-phase, /* added= */ subtracted, /* subtracted= */ added, -greatest, -least);
    }

    PhaseLinearForm times(long factor) {
        if (factor == 1 || factor == -1) {
            return factor == 1 ? this : negated();
        }
        if (hasTimestamp() || Math.abs((double) phase * factor) > LARGEST_FACTOR) {
            return WILD;
        }
        return new PhaseLinearForm(
                phase * factor,
                0,
                0,
                Math.min(least * factor, greatest * factor),
                Math.max(least * factor, greatest * factor));
    }

    /** A multiple of the truncated quotient, as in a remainder. Its offset may repeat with the phase. */
    PhaseLinearForm divided(long divisor, long factor) {
        if (divisor <= 0 || hasTimestamp()) {
            return isPlain() ? ANY : WILD;
        }
        double lower = Math.floor(least / divisor);
        if (phase % divisor == 0) {
            double upper = least >= 0 && phase >= 0 ? Math.floor(greatest / divisor) : Math.ceil(greatest / divisor);
            return new PhaseLinearForm(phase / divisor, 0, 0, lower, upper).times(factor);
        }
        PhaseLinearForm multiple = plus(between(1.0 - divisor, divisor - 1.0)).times(factor);
        return multiple.phase % divisor == 0 ? multiple.divided(divisor, 1) : WILD;
    }

    /** The least form that covers both, which differ in their offsets only. */
    PhaseLinearForm spanning(PhaseLinearForm other) {
        return new PhaseLinearForm(
                phase, added, subtracted, Math.min(least, other.least), Math.max(greatest, other.greatest));
    }
}
