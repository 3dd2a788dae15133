package dev.earshot.specs.lockstep;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.values.Mutability;
import dev.earshot.specs.engine.values.StateAliases;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The one key of the state of a process: the {@linkplain Content content} of its fields, and their {@linkplain
 * StateAliases aliases}. States with equal keys behave alike. Nothing may change the values.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class StateKey {
    private final @Nullable Object[] values;
    private final @Nullable Object[] keys;
    /** Null if nothing in the state can change, so that no alias matters. */
    private final @Nullable List<Integer> aliases;

    private final int hash;

    private StateKey(@Nullable Object[] values) {
        this.values = values;
        this.keys = new Object[values.length];
        boolean isMutable = false;
        for (int i = 0; i < values.length; i++) {
            keys[i] = ContentKey.of(values[i]);
            isMutable = isMutable || Mutability.changeablePart(values[i]) != null;
        }
        this.aliases = isMutable ? StateAliases.pattern(values) : null;
        this.hash = hash(keys);
    }

    /**
     * The key of the state with these field values.
     *
     * @throws dev.earshot.specs.ProtocolException if a value cannot be compared by content
     */
    public static StateKey of(@Nullable Object[] values) {
        return new StateKey(values);
    }

    /** The state with these values. Most rounds change few processes, so it is the earlier object if that has them. */
    static StateKey of(@Nullable Object[] values, @Nullable StateKey earlier) {
        return earlier != null && earlier.has(values) ? earlier : new StateKey(values);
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

    /** Whether these values have this key. */
    @SuppressWarnings("ReferenceEquality") // most values are the same objects
    boolean has(@Nullable Object[] others) {
        for (int i = 0; i < values.length; i++) {
            if (others[i] != values[i] && !Content.same(others[i], values[i])) {
                return false;
            }
        }
        return aliases == null || aliases.equals(StateAliases.pattern(others));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof StateKey that
                        && hash == that.hash
                        && Arrays.equals(keys, that.keys)
                        && Objects.equals(aliases, that.aliases));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
