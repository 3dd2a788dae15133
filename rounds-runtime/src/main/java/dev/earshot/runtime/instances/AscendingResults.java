package dev.earshot.runtime.instances;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Merges the pages of results that the peers send to a new incarnation. It learns in the order of the numbers, because
 * its {@link InstanceHistory} closes the lowest gaps when there are too many, and asks for those no more.
 *
 * <p>A peer that was down sends 1 and 2, and another sends 65 and 66. Only 1 and 2 are learned, since
 * the first peer may also have 3. The others are sent again.
 */
final class AscendingResults {
    /** A result, and the peer that has sent it. */
    record Told(int from, Object value) {}

    private final Map<Integer, NavigableMap<Long, Object>> pages = new HashMap<>();

    void add(int from, long instance, Object value) {
        pages.computeIfAbsent(from, any -> new TreeMap<>()).put(instance, value);
    }

    /** Empties the pages, and returns the results below which no peer has a further one. */
    SortedMap<Long, Told> take() {
        long highest =
                pages.values().stream().mapToLong(NavigableMap::lastKey).min().orElse(Long.MAX_VALUE);
        SortedMap<Long, Told> results = new TreeMap<>();
        pages.forEach((from, page) ->
                page.headMap(highest, true).forEach((instance, value) -> results.put(instance, new Told(from, value))));
        pages.clear();
        return results;
    }
}
