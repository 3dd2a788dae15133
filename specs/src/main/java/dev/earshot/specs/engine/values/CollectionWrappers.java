package dev.earshot.specs.engine.values;

import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import org.jspecify.annotations.Nullable;

/** The two views that are values: the read-only wrappers of {@link Collections}, and {@link Arrays#asList}. */
final class CollectionWrappers {
    private static final Class<?> OVER_ARRAY = Arrays.asList(1, 2).getClass();

    private static final ClassValue<Boolean> IS_READ_ONLY = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            // Java 17 cannot make the sequenced wrappers of Java 21
            return type.getName().startsWith("java.util.Collections$Unmodifiable")
                    && !type.getName().contains("Sequenced")
                    && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
        }
    };

    /** Stands between a wrapper and an {@code EnumSet}, which would hide behind its serial proxy. */
    private static final class EnumSetHolder extends AbstractSet<Object> {
        private final Set<Object> set;

        @SuppressWarnings("unchecked")
        EnumSetHolder(EnumSet<?> set) {
            this.set = (Set<Object>) (Set<?>) set;
        }

        @Override
        public Iterator<Object> iterator() {
            return set.iterator();
        }

        @Override
        public int size() {
            return set.size();
        }

        @Override
        public boolean contains(@Nullable Object member) {
            return set.contains(member);
        }
    }

    private CollectionWrappers() {}

    static boolean isReadOnly(Class<?> type) {
        return IS_READ_ONLY.get(type);
    }

    /** The collection, map or array that a wrapper shows, or an equal one if it hides; null if none is known. */
    static @Nullable Object backing(Object value) {
        return backing(value, null);
    }

    /** The same for a wrapper in a state, which may also hold what is hidden. */
    static @Nullable Object backing(Object value, @Nullable Object @Nullable [] state) {
        if (value.getClass() != OVER_ARRAY && !isReadOnly(value.getClass())) {
            return null;
        }
        Object shown = JdkReferenceWalker.firstReference(value);
        if (shown instanceof EnumSetHolder holder) {
            return holder.set;
        }
        if (shown == null
                || shown instanceof Collection<?>
                || shown instanceof Map<?, ?>
                || shown instanceof Object[]) {
            return shown;
        }
        if (shown.getClass().getNestHost() == EnumSet.class) {
            Object held = CompositeValues.find(
                    state, part -> part instanceof EnumSet<?> && JdkReferenceWalker.shareOneProxy(part, value));
            return held != null ? held : enumSet((Collection<?>) value);
        }
        return JdkReferenceWalker.isProxyOfImmutable(shown) ? immutable(value) : null;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object enumSet(Collection<?> wrapper) {
        EnumSet set = EnumSet.noneOf((Class) JdkReferenceWalker.enumOf(wrapper));
        set.addAll(wrapper);
        return set;
    }

    private static Object immutable(Object wrapper) {
        if (!(wrapper instanceof Collection<?> elements)) {
            return Map.copyOf((Map<?, ?>) wrapper);
        }
        if (elements.spliterator().hasCharacteristics(Spliterator.DISTINCT)) {
            return Set.copyOf(elements);
        }
        return CollectionTraits.acceptsNull(elements) ? elements.stream().toList() : List.copyOf(elements);
    }

    /** This read-only view of a collection or a map, or a list over an array. */
    static Object around(Object backing, ReadOnlyView view) {
        Object wrapper = wrapper(backing, view);
        // only what a visit would find too
        if (backing instanceof HashMap<?, ?> || backing instanceof HashSet<?> || backing instanceof ArrayList<?>) {
            JdkReferenceWalker.remember(wrapper, backing);
        }
        return wrapper;
    }

    private static Object wrapper(Object backing, ReadOnlyView view) {
        if (backing instanceof Object[] array) {
            return Arrays.asList(array);
        }
        if (backing instanceof Map<?, ?> map) {
            return mapWrapper(map, view);
        }
        Collection<?> elements =
                backing instanceof EnumSet<?> hiding ? new EnumSetHolder(hiding) : (Collection<?>) backing;
        if (view != ReadOnlyView.COLLECTION && elements instanceof Set<?> set) {
            return setWrapper(set, view);
        }
        return view != ReadOnlyView.COLLECTION && elements instanceof List<?> list
                ? Collections.unmodifiableList(list)
                : Collections.unmodifiableCollection(elements);
    }

    private static Map<?, ?> mapWrapper(Map<?, ?> map, ReadOnlyView view) {
        if (view == ReadOnlyView.SORTED) {
            return Collections.unmodifiableSortedMap((SortedMap<?, ?>) map);
        }
        return view == ReadOnlyView.WHOLE && map instanceof NavigableMap<?, ?> tree
                ? Collections.unmodifiableNavigableMap(tree)
                : Collections.unmodifiableMap(map);
    }

    private static Set<?> setWrapper(Set<?> set, ReadOnlyView view) {
        if (view == ReadOnlyView.SORTED) {
            return Collections.unmodifiableSortedSet((SortedSet<?>) set);
        }
        return view == ReadOnlyView.WHOLE && set instanceof NavigableSet<?> tree
                ? Collections.unmodifiableNavigableSet(tree)
                : Collections.unmodifiableSet(set);
    }
}
