package dev.earshot.verifier.bytecode.models;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The methods of sets and maps that are sorted by the natural order. */
public final class SortedModel {

    private SortedModel() {}

    static <T extends Comparable<T>> @Nullable T floor(Set<T> keys, T bound) {
        return largest(keys.stream().filter(key -> key.compareTo(bound) <= 0));
    }

    static <T extends Comparable<T>> @Nullable T lower(Set<T> keys, T bound) {
        return largest(keys.stream().filter(key -> key.compareTo(bound) < 0));
    }

    static <T extends Comparable<T>> @Nullable T ceiling(Set<T> keys, T bound) {
        return least(keys.stream().filter(key -> key.compareTo(bound) >= 0));
    }

    static <T extends Comparable<T>> @Nullable T higher(Set<T> keys, T bound) {
        return least(keys.stream().filter(key -> key.compareTo(bound) > 0));
    }

    private static <T extends Comparable<T>> @Nullable T largest(Stream<T> keys) {
        return keys.max(Comparator.naturalOrder()).orElse(null);
    }

    private static <T extends Comparable<T>> @Nullable T least(Stream<T> keys) {
        return keys.min(Comparator.naturalOrder()).orElse(null);
    }

    static <T> @Nullable T pollFirst(SortedSet<T> set) {
        return set.isEmpty() ? null : take(set, set.first());
    }

    static <K, V> Map.@Nullable Entry<K, V> pollFirstEntry(SortedMap<K, V> map) {
        return map.isEmpty() ? null : takeEntry(map, map.firstKey());
    }

    static <T> @Nullable T pollLast(SortedSet<T> set) {
        return set.isEmpty() ? null : take(set, set.last());
    }

    static <K, V> Map.@Nullable Entry<K, V> pollLastEntry(SortedMap<K, V> map) {
        return map.isEmpty() ? null : takeEntry(map, map.lastKey());
    }

    private static <T> T take(Set<T> set, T element) {
        set.remove(element);
        return element;
    }

    private static <K, V> Map.Entry<K, V> takeEntry(Map<K, V> map, K key) {
        return Map.entry(key, Objects.requireNonNull(map.remove(key)));
    }
}
