package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Sort;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A hash table of a function's values by the {@linkplain ValueCodes codes} of their arguments. Immutable. */
@NullMarked
final class CodeIndex {
    /** 2^64 divided by the golden ratio. Multiplying by it spreads small codes over the high bits. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private static final class Entry {
        final long[] arguments;
        final Value value;
        final @Nullable Entry next;

        Entry(long[] arguments, Value value, @Nullable Entry next) {
            this.arguments = arguments;
            this.value = value;
            this.next = next;
        }

        boolean isAt(long[] wanted) {
            for (int i = 0; i < arguments.length; i++) {
                if (arguments[i] != wanted[i]) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Its length is a power of two. */
    private final @Nullable Entry[] buckets;

    /** Leaves out the values whose arguments do not fit the parameters, since no term can ask for them. */
    CodeIndex(List<Sort> parameters, Map<List<Value>, Value> values) {
        buckets = new Entry[4 * Integer.highestOneBit(values.size() + 1)];
        values.forEach((arguments, value) -> {
            long[] codes = encode(arguments, parameters);
            if (codes != null) {
                int bucket = bucket(codes);
                buckets[bucket] = new Entry(codes, value, buckets[bucket]);
            }
        });
    }

    /** Returns the value at these codes, one for each parameter; null if there is none. */
    @Nullable
    Value get(long[] arguments) {
        for (Entry entry = buckets[bucket(arguments)]; entry != null; entry = entry.next) {
            if (entry.isAt(arguments)) {
                return entry.value;
            }
        }
        return null;
    }

    private int bucket(long[] arguments) {
        long hash = 0;
        for (long argument : arguments) {
            hash = (hash + argument) * SPREAD;
        }
        return (int) (hash >>> Integer.SIZE) & (buckets.length - 1);
    }

    private static long @Nullable [] encode(List<Value> arguments, List<Sort> parameters) {
        if (arguments.size() != parameters.size()) {
            return null;
        }
        long[] codes = new long[arguments.size()];
        for (int i = 0; i < codes.length; i++) {
            if (!ValueCodes.fits(arguments.get(i), parameters.get(i))) {
                return null;
            }
            codes[i] = ValueCodes.of(arguments.get(i));
        }
        return codes;
    }
}
