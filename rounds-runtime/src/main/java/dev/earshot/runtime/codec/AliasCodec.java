package dev.earshot.runtime.codec;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.values.StateAliases;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes which places of a state hold the same object. That follows the fields, and is left out if none do.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class AliasCodec {
    private AliasCodec() {}

    /** Whether the states of the algorithm can hold mutable objects. */
    public static boolean isNeeded(Protocol<?> protocol) {
        return protocol.fields().isMutable();
    }

    /** Writes the aliases of a state whose fields have been written. */
    public static void write(@Nullable Object[] state, ByteWriter out) {
        List<Integer> pattern = StateAliases.pattern(state);
        if (!pattern.isEmpty()) {
            out.writeNumber(pattern.size() / 2);
            pattern.forEach(out::writeNumber);
        }
    }

    /**
     * The state with these fields, and with the aliases in the rest of the bytes.
     *
     * @throws MalformedException if those are not of this state
     */
    public static @Nullable Object[] read(@Nullable Object[] fields, ByteReader in) {
        if (in.remaining() == 0) {
            return fields;
        }
        List<Integer> pattern = new ArrayList<>();
        for (long left = 2 * in.readNumber(1, in.remaining()); left > 0; left--) {
            pattern.add((int) in.readNumber(0, Integer.MAX_VALUE));
        }
        try {
            return StateAliases.restored(fields, pattern);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the aliases of a state do not fit it: " + e.getMessage(), e);
        }
    }
}
