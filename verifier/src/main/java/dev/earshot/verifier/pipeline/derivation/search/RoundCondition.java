package dev.earshot.verifier.pipeline.derivation.search;

/**
 * A conjunction of conditions on the heard-of sets of one round. The numbers are sets of the thresholds of a
 * {@link ConditionOrder}, as bits.
 *
 * @param each every process hears so many
 * @param coordinator its coordinator hears so many
 * @param kernel so many are heard by all
 * @param isUniform whether all hear the same set
 * @param hearsCoordinator whether every process hears its coordinator
 */
public record RoundCondition(int each, int coordinator, int kernel, boolean isUniform, boolean hearsCoordinator) {
    static final RoundCondition NOTHING = new RoundCondition(0, 0, 0, false, false);
    static final RoundCondition UNIFORM = new RoundCondition(0, 0, 0, true, false);
    static final RoundCondition HEARS_COORDINATOR = new RoundCondition(0, 0, 0, false, true);

    RoundCondition without(RoundCondition other) {
        return new RoundCondition(
                each & ~other.each,
                coordinator & ~other.coordinator,
                kernel & ~other.kernel,
                isUniform && !other.isUniform,
                hearsCoordinator && !other.hearsCoordinator);
    }

    /** Whether the other has all its conjuncts. */
    boolean isWithin(RoundCondition other) {
        return without(other).equals(NOTHING);
    }
}
