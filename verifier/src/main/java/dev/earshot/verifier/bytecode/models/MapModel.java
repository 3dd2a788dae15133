package dev.earshot.verifier.bytecode.models;

import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The methods of maps without null values, in terms of {@code get}, {@code put} and {@code remove}. */
public final class MapModel {
    private MapModel() {}

    static <K, V> V getOrDefault(Map<K, V> map, K key, V otherwise) {
        V old = map.get(key);
        return old != null ? old : otherwise;
    }

    static <K, V> @Nullable V putIfAbsent(Map<K, V> map, K key, V value) {
        V old = map.get(key);
        if (old == null) {
            map.put(key, value);
        }
        return old;
    }

    static <K, V> @Nullable V replace(Map<K, V> map, K key, V value) {
        return map.containsKey(key) ? map.put(key, value) : null;
    }

    static <K, V> boolean replace(Map<K, V> map, K key, V expected, V value) {
        boolean matches = holds(map, key, expected);
        if (matches) {
            map.put(key, value);
        }
        return matches;
    }

    static <K, V> boolean remove(Map<K, V> map, K key, V expected) {
        boolean matches = holds(map, key, expected);
        if (matches) {
            map.remove(key);
        }
        return matches;
    }

    static <K, V> boolean holds(Map<K, V> map, Map.Entry<K, V> entry) {
        return holds(map, entry.getKey(), entry.getValue());
    }

    private static <K, V> boolean holds(Map<K, V> map, K key, V expected) {
        return map.containsKey(key) && Objects.equals(map.get(key), expected);
    }

    static <K, V> void putAll(Map<K, V> map, Map<K, V> other) {
        other.forEach(map::put);
    }

    static <K, V> @Nullable V merge(Map<K, V> map, K key, V value, BiFunction<V, V, V> function) {
        Objects.requireNonNull(value);
        V old = map.get(key);
        return store(map, key, old == null ? value : function.apply(old, value));
    }

    static <K, V> @Nullable V compute(Map<K, V> map, K key, BiFunction<K, @Nullable V, V> function) {
        return store(map, key, function.apply(key, map.get(key)));
    }

    static <K, V> @Nullable V computeIfAbsent(Map<K, V> map, K key, Function<K, V> function) {
        if (!map.containsKey(key)) {
            store(map, key, function.apply(key));
        }
        return map.get(key);
    }

    static <K, V> @Nullable V computeIfPresent(Map<K, V> map, K key, BiFunction<K, V, V> function) {
        V old = map.get(key);
        return old == null ? null : store(map, key, function.apply(key, old));
    }

    private static <K, V> @Nullable V store(Map<K, V> map, K key, @Nullable V value) {
        if (value == null) {
            map.remove(key);
        } else {
            map.put(key, value);
        }
        return value;
    }

    private static <K, V> Map.Entry<K, V> copy(Map.Entry<K, V> entry) {
        return Map.entry(entry.getKey(), entry.getValue());
    }

    static <K, V> Map.@Nullable Entry<K, V> firstEntry(Map<K, V> map) {
        return map.entrySet().stream().findFirst().map(MapModel::copy).orElse(null);
    }

    static <K, V> Map.@Nullable Entry<K, V> lastEntry(Map<K, V> map) {
        return map.entrySet().stream().reduce((a, b) -> b).map(MapModel::copy).orElse(null);
    }
}
