package dev.earshot.specs.engine.values;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stand-ins for the sets and maps whose order Java leaves open. They iterate in the order of insertion, so no hash,
 * capacity or seed of the JVM shows, and their classes tell that this order is no part of the value.
 */
final class UnorderedCollectionStandIns {
    private UnorderedCollectionStandIns() {}

    static final class MutableSet extends LinkedHashSet<@Nullable Object> {
        private static final long serialVersionUID = 1L;
    }

    static final class MutableMap extends LinkedHashMap<@Nullable Object, @Nullable Object> {
        private static final long serialVersionUID = 1L;
    }

    /** Like {@code Set.of}, it also refuses a change that would have no effect, and a query for null. */
    static final class FixedSet extends AbstractSet<Object> {
        private final Set<Object> members;

        FixedSet(Set<?> members) {
            this.members = Collections.unmodifiableSet(members);
        }

        @Override
        public Iterator<Object> iterator() {
            return members.iterator();
        }

        @Override
        public int size() {
            return members.size();
        }

        @Override
        public boolean contains(Object member) {
            return members.contains(Objects.requireNonNull(member));
        }

        @Override
        public boolean remove(Object member) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean addAll(Collection<?> others) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean removeAll(Collection<?> others) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean retainAll(Collection<?> others) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean removeIf(Predicate<? super Object> such) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void clear() {
            throw new UnsupportedOperationException();
        }
    }

    /** Like {@code Map.of}. */
    static final class FixedMap extends AbstractMap<Object, Object> {
        private final Map<Object, Object> entries;

        FixedMap(Map<?, ?> entries) {
            this.entries = Collections.unmodifiableMap(entries);
        }

        @Override
        public Set<Map.Entry<Object, Object>> entrySet() {
            return entries.entrySet();
        }

        @Override
        public boolean containsKey(Object key) {
            return get(key) != null;
        }

        @Override
        public @Nullable Object get(Object key) {
            return entries.get(Objects.requireNonNull(key));
        }

        @Override
        public Object remove(Object key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void putAll(Map<?, ?> others) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object putIfAbsent(Object key, Object value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object computeIfAbsent(Object key, Function<? super Object, ?> value) {
            throw new UnsupportedOperationException();
        }
    }
}
