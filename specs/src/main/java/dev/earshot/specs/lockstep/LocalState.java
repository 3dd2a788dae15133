package dev.earshot.specs.lockstep;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The field values of one process, compared by {@linkplain Content content}. Nothing changes them. */
@NullMarked
final class LocalState {
    private final @Nullable Object[] values;
    private final @Nullable Object[] keys;
    private final int hash;

    /** @throws dev.earshot.specs.ProtocolException if a value cannot be compared by content */
    private LocalState(@Nullable Object[] values) {
        this.values = values;
        this.keys = Content.keys(values).toArray();
        this.hash = hash(keys);
    }

    /** The state with these values. Most rounds change few processes, so it is the earlier object if that has them. */
    static LocalState of(@Nullable Object[] values, @Nullable LocalState earlier) {
        return earlier != null && earlier.has(values) ? earlier : new LocalState(values);
    }

    /** A hash that, unlike that of {@link Arrays}, tells apart the many arrays of small numbers. */
    static int hash(@Nullable Object[] parts) {
        long mixed = 0;
        for (Object part : parts) {
            mixed = (mixed + (part == null ? 1 : part.hashCode())) * 0x9e3779b97f4a7c15L;
            mixed ^= mixed >>> 29;
        }
        return Long.hashCode(mixed);
    }

    @Nullable
    Object[] values() {
        return values;
    }

    /** Whether these values have the content of its own. */
    @SuppressWarnings("ReferenceEquality") // most values are the same objects
    boolean has(@Nullable Object[] others) {
        for (int i = 0; i < values.length; i++) {
            if (others[i] != values[i] && !Content.same(others[i], values[i])) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof LocalState that && hash == that.hash && Arrays.equals(keys, that.keys));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
