package dev.earshot.specs.engine.values;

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
        if (!(value instanceof Collection<?> || value instanceof Map<?, ?>)) {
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

    /** The same for a value of which only the elements are read. They tell all about a list, whatever its class. */
    public static void requireUnlessList(Object value) {
        if (!(value instanceof List<?>)) {
            require(value);
        }
    }

    @SuppressWarnings({"unchecked", "NonApiType"})
    private static boolean isInAccessOrder(LinkedHashMap<?, ?> map) {
        Map<Integer, Integer> probe = (Map<Integer, Integer>) map.clone();
        probe.clear();
        List.of(0, 1, 0).forEach(key -> probe.put(key, key));
        return probe.keySet().iterator().next() == 1;
    }
}
