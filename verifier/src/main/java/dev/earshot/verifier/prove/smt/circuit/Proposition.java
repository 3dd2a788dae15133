package dev.earshot.verifier.prove.smt.circuit;

/**
 * The output of a gate of a {@link Circuit}, or its negation.
 *
 * @param gate the index of the gate
 */
public record Proposition(int gate, boolean isNegated) {
    public static final Proposition TRUE = new Proposition(0, false);
    public static final Proposition FALSE = TRUE.not();

    public Proposition not() {
        return new Proposition(gate, !isNegated);
    }

    // spelled out, since the methods of a record are slow until they are compiled
    @Override
    public boolean equals(Object other) {
        return other instanceof Proposition that && gate == that.gate && isNegated == that.isNegated;
    }

    @Override
    public int hashCode() {
        return 2 * gate + (isNegated ? 1 : 0);
    }
}
