package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.infer.groups.QuorumTable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * A state as seen from one process p, and perhaps one key: for each literal, the processes q of which it holds, as bits.
 * A literal about another kind of key is true, so that the view contradicts no clause about such keys.
 */
public final class LiteralValuation {
    /** The processes are the bits of a byte that is not negative. */
    public static final int LARGEST_GROUP = 7;

    /** Stands for the number of the {@link KeySpace} of what speaks of no key. */
    static final int NO_KEY = -1;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOWEST_BITS = 0x0101010101010101L;

    /** Its length is a multiple of 8. */
    public final byte[] masks;

    final int n;
    final QuorumTable quorums;

    /** The number of the space of its key. */
    final int space;
    /** The views with the same key, by their process. Empty if they are not known. */
    final List<LiteralValuation> peers;
    /** The views of the same process at the keys that all processes have alike. Empty if the view has a key. */
    final List<LiteralValuation> atKeys = new ArrayList<>(0);

    LiteralValuation(byte[] masks, int n, QuorumTable quorums, int space, List<LiteralValuation> peers) {
        this.masks = masks;
        this.n = n;
        this.quorums = quorums;
        this.space = space;
        this.peers = peers;
    }

    /** The masks of a view in which all of so many literals are true. */
    static byte[] allTrue(int literals, int n) {
        byte[] masks = new byte[(literals + Long.BYTES - 1) / Long.BYTES * Long.BYTES];
        Arrays.fill(masks, (byte) ((1 << n) - 1));
        return masks;
    }

    public int everyone() {
        return (1 << n) - 1;
    }

    /** Whether so many processes, which are given as bits, reach the threshold. */
    boolean reaches(int threshold, int processes) {
        return quorums.reaches(threshold, processes);
    }

    /** The view in which all other literals are true, so that it contradicts only clauses of these. */
    public LiteralValuation restrictedTo(BitSet literals) {
        byte[] weaker = masks.clone();
        for (int i = literals.nextClearBit(0); i < weaker.length; i = literals.nextClearBit(i + 1)) {
            weaker[i] = (byte) everyone();
        }
        return new LiteralValuation(weaker, n, quorums, space, List.of());
    }

    /** A hash that does not depend on the order of the processes. */
    public long fingerprint() {
        long sum = quorums.fingerprint();
        for (int q = 0; q < n; q++) {
            long hash = space + 2L;
            for (int i = 0; i < masks.length; i += Long.BYTES) {
                long bits = ((long) WORDS.get(masks, i) >>> q) & LOWEST_BITS;
                hash = Long.rotateLeft((hash ^ bits) * 0x9E3779B97F4A7C15L, 29);
            }
            sum += (hash ^ (hash >>> 29)) * (hash | 1);
        }
        return sum;
    }
}
