package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.ValueKind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The one rule for the collections of states, messages, inputs and outputs: a copy must behave as the original does. */
public final class CopyableCollections {
    private CopyableCollections() {}

    /**
     * Checks the value itself, and not its elements. What is no collection passes.
     *
     * @throws dev.earshot.specs.ProtocolException if it is or shows a collection that has no such copy; the message
     *     follows the word "holds"
     */
    public static void require(Object value) {
        boolean isCollection = CollectionTraits.isOne(value)
                || (ValueKind.of(value.getClass()) == ValueKind.OTHER
                        && (value instanceof Collection<?> || value instanceof Map<?, ?>));
        if (!isCollection) {
            return;
        }
        Object source = CollectionViews.source(value);
        if (!CollectionTraits.isOne(source)) {
            throw Uncopyable.refusal("a " + source.getClass().getName()
                    + ", which cannot be copied; use a plain collection such as ArrayList, HashMap or List.copyOf");
        }
        if (source.getClass() == LinkedHashMap.class && isInAccessOrder((LinkedHashMap<?, ?>) source)) {
            throw Uncopyable.refusal("a LinkedHashMap in access order, which reading changes;"
                    + " use the order of insertion, and remove and put a key to move it");
        }
        ComparatorRegistry.key(CollectionTraits.of(value).comparator());
    }

    @SuppressWarnings({"unchecked", "NonApiType"})
    private static boolean isInAccessOrder(LinkedHashMap<?, ?> map) {
        Map<Integer, Integer> probe = (Map<Integer, Integer>) map.clone();
        probe.clear();
        List.of(0, 1, 0).forEach(key -> probe.put(key, key));
        return probe.keySet().iterator().next() == 1;
    }
}
