package dev.earshot.specs.engine.values;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses the order of what {@code Set.of}, {@code Map.copyOf} and their like return, which each JVM seeds anew. */
public final class SetOfOrder {
    private SetOfOrder() {}

    /** Such a set or map in {@link ContentOrder} or in its reverse; any other value as it is. */
    public static @Nullable Object chosen(@Nullable Object value, boolean descending) {
        if (value == null || value instanceof List<?> || !CollectionTraits.isImmutable(value)) {
            return value;
        }
        @Nullable Object[] parts = CompositeValues.of(value);
        int width = value instanceof Map<?, ?> ? 2 : 1;
        Map<@Nullable Object, @Nullable Object> ordered = new LinkedHashMap<>();
        for (int i = 0; i < parts.length; i += width) {
            int at = descending ? parts.length - width - i : i;
            ordered.put(parts[at], parts[at + width - 1]);
        }
        return width == 2
                ? new UnorderedCollectionStandIns.FixedMap(ordered)
                : new UnorderedCollectionStandIns.FixedSet(ordered.keySet());
    }
}
