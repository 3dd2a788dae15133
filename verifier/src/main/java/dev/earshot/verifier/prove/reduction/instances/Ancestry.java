package dev.earshot.verifier.prove.reduction.instances;

import java.util.Arrays;

/**
 * The witnesses that some terms are built from. Their total weight is the cost of speaking of those terms, and the search
 * prefers instances of low cost.
 */
final class Ancestry {
    static final Ancestry NONE = new Ancestry(new int[0], 0, false);

    private static final int WEIGHT_BITS = 6;

    /** In ascending order: the number of each witness, followed by the bits of its weight. */
    private final int[] witnesses;

    private final int cost;

    /** Whether one of them is where two quorums meet. Such a process usually ends an argument. */
    private final boolean isClosing;

    private Ancestry(int[] witnesses, int cost, boolean isClosing) {
        this.isClosing = isClosing;
        this.witnesses = witnesses;
        this.cost = cost;
    }

    /** One witness, with a number of its own and a weight below 64. */
    static Ancestry of(int number, int weight, boolean isClosing) {
        return new Ancestry(new int[] {(number << WEIGHT_BITS) | weight}, weight, isClosing);
    }

    int cost() {
        return cost;
    }

    /** What a further witness weighs more because it is built from these. */
    int surcharge() {
        return isClosing ? Costs.AFTER_CLOSING : 0;
    }

    Ancestry with(Ancestry other) {
        if (witnesses.length == 0 || other.witnesses.length == 0) {
            return witnesses.length == 0 ? other : this;
        }
        int[] merged = new int[witnesses.length + other.witnesses.length];
        int size = 0;
        int total = 0;
        for (int i = 0, j = 0; i < witnesses.length || j < other.witnesses.length; ) {
            int mine = i < witnesses.length ? witnesses[i] : Integer.MAX_VALUE;
            int theirs = j < other.witnesses.length ? other.witnesses[j] : Integer.MAX_VALUE;
            int next = Math.min(mine, theirs);
            i += mine == next ? 1 : 0;
            j += theirs == next ? 1 : 0;
            merged[size++] = next;
            total += next & ((1 << WEIGHT_BITS) - 1);
        }
        return size == witnesses.length
                ? this
                : new Ancestry(Arrays.copyOf(merged, size), total, isClosing || other.isClosing);
    }
}
