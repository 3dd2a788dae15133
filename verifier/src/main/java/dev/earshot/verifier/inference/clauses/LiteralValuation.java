package dev.earshot.verifier.inference.clauses;

import java.util.Arrays;
import java.util.BitSet;

/** A state as seen from one process p: for each literal, the processes q of which it holds, as bits. */
public final class LiteralValuation {
    /** The processes are the bits of a byte that is not negative. */
    public static final int LARGEST_GROUP = 7;

    public final byte[] masks;
    final int n;
    /** For each threshold, the least count that reaches it. */
    final int[] leastCounts;

    LiteralValuation(byte[] masks, int n, int[] leastCounts) {
        this.masks = masks;
        this.n = n;
        this.leastCounts = leastCounts;
    }

    public int everyone() {
        return (1 << n) - 1;
    }

    /** The view in which all other literals are true, so that it contradicts only clauses of these. */
    public LiteralValuation restrictedTo(BitSet literals) {
        byte[] weaker = masks.clone();
        for (int i = literals.nextClearBit(0); i < weaker.length; i = literals.nextClearBit(i + 1)) {
            weaker[i] = (byte) everyone();
        }
        return new LiteralValuation(weaker, n, leastCounts);
    }

    /** A hash that does not depend on the order of the processes. */
    public long fingerprint() {
        long sum = Arrays.hashCode(leastCounts);
        for (int q = 0; q < n; q++) {
            long hash = 1;
            for (byte mask : masks) {
                hash = hash * 0x9E3779B97F4A7C15L + ((mask >> q) & 1);
            }
            sum += (hash ^ (hash >>> 29)) * (hash | 1);
        }
        return sum;
    }
}
