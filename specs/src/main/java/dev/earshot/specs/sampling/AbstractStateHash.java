package dev.earshot.specs.sampling;

import dev.earshot.specs.lockstep.Content;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The shape of a global state: how the values of each field are spread over the processes, and which fields share
 * values. It leaves out the values themselves and the names of processes.
 */
@NullMarked
final class AbstractStateHash {
    /** Fields beyond these are not compared with each other. */
    private static final int COMPARED_FIELDS = 12;

    private AbstractStateHash() {}

    /**
     * A hash of the shape.
     *
     * @param round which rounds are told apart
     * @param values by process and field
     */
    static long of(int round, List<Object[]> values) {
        int n = values.size();
        int fields = n == 0 ? 0 : values.get(0).length;
        long shape = mixed(mixed(0, round), n);
        // by value and field, how many processes hold it
        Map<Object, int[]> seen = new HashMap<>();
        for (int f = 0; f < fields; f++) {
            int distinct = 0;
            int most = 0;
            int blank = 0;
            for (Object[] process : values) {
                Object value = process[f] instanceof Optional<?> option ? option.orElse(null) : process[f];
                if (value == null || Boolean.FALSE.equals(process[f])) {
                    blank++;
                } else {
                    int[] holders = seen.computeIfAbsent(Content.key(value), key -> new int[fields]);
                    distinct += holders[f]++ == 0 ? 1 : 0;
                    most = Math.max(most, holders[f]);
                }
            }
            // where values compete, the exact count decides which thresholds can be met
            shape = mixed(mixed(shape, Math.min(distinct, 3) + 4 * share(blank, n)), distinct > 1 ? most : 0);
        }
        int[] sharing = new int[Math.min(fields, COMPARED_FIELDS)];
        for (int[] holders : seen.values()) {
            for (int f = 0; f < sharing.length; f++) {
                for (int g = 0; g < sharing.length && holders[f] > 0; g++) {
                    // some value of f is held in g by no majority
                    sharing[f] |= 2 * holders[g] <= n ? 1 << g : 0;
                }
            }
        }
        return mixed(shape, Arrays.hashCode(sharing));
    }

    /** None, no majority, a majority, or all. */
    private static int share(int count, int n) {
        if (count == 0 || count == n) {
            return count == 0 ? 0 : 3;
        }
        return 2 * count <= n ? 1 : 2;
    }

    private static long mixed(long hash, int more) {
        return Long.rotateLeft((hash + more + 1) * 0x9e3779b97f4a7c15L, 29);
    }
}
