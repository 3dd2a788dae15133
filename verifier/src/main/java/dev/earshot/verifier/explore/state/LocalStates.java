package dev.earshot.verifier.explore.state;

import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.Mutability;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.StateKey;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The states of single processes met so far, compared by content, each with a number; shared by all threads. */
public final class LocalStates {
    private final Map<StateKey, Integer> ids = new HashMap<>();
    private volatile Object[][] values = new Object[64][];
    private int size;
    private volatile long bytes;
    private long held;

    /** Starts with the states of others, under the same numbers; with none if null. */
    public LocalStates(LocalStates known) {
        for (int id = 0; known != null && id < known.size(); id++) {
            id(known.values(id));
        }
    }

    /** The number of the state with these field values. */
    public synchronized int id(Object[] state) {
        StateKey key = StateKey.of(state);
        Integer known = ids.get(key);
        if (known != null) {
            return known;
        }
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size);
        }
        values[size] = state;
        ids.put(key, size);
        long parts = state.length + elements(state);
        held += parts;
        bytes += Memory.OF_ENTRY + parts * Memory.OF_VALUE;
        return size++;
    }

    /** The number of values in collections and arrays, at any depth. */
    public static long elements(Object... values) {
        long count = 0;
        for (Object value : values) {
            if (CompositeValues.isComposite(value)) {
                Object[] parts = CompositeValues.of(value);
                count += elements(parts)
                        + (CollectionTraits.isOne(value) || Mutability.canChange(value) ? parts.length + 2 : 0);
            }
        }
        return count;
    }

    /** The approximate size of the states in bytes. */
    public long bytes() {
        return bytes;
    }

    /** How many fields and elements a state has on average, rounded up. */
    public synchronized long meanValues() {
        return 1 + held / Math.max(1, size);
    }

    /** The field values of a state; not to be changed. */
    public Object[] values(int id) {
        return values[id];
    }

    public synchronized int size() {
        return size;
    }

    /** The field with the most values, as {@code ts (17 values)}. */
    public synchronized String widestField(StateFields<?> fields) {
        String widest = "none";
        int most = 0;
        for (int f = 0; f < fields.names().size(); f++) {
            Set<Object> seen = new HashSet<>();
            for (int id = 0; id < size; id++) {
                seen.add(Content.key(values[id][f]));
            }
            if (seen.size() > most) {
                most = seen.size();
                widest = fields.names().get(f) + " (" + most + " values)";
            }
        }
        return widest;
    }
}
