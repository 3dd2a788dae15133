package dev.earshot.specs.engine.values;

import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the object behind a view such as {@code subList} or {@code keySet}, by following the view's references. Contents
 * play no part. For {@code votes.headMap(k).keySet()}, the references lead to the range, and from there to {@code votes}.
 */
final class CollectionViews {
    private static final Class<?> OVER_WHOLE_SET = new TreeSet<>().spliterator().getClass();

    /** The maps whose views tell their order by their own classes. */
    private static final Set<Class<?>> TELLING =
            Set.of(HashMap.class, LinkedHashMap.class, TreeMap.class, EnumMap.class);

    private CollectionViews() {}

    /**
     * What decides the order of a collection or a map, and which keys are the same. That is the value itself, unless it
     * only passes calls on, as {@code synchronizedMap(treeMap)} does. A list has nothing to decide.
     */
    static Object source(Object value) {
        boolean passesOn = (CollectionTraits.isView(value) || CollectionTraits.isWrapper(value))
                && !(value instanceof List<?> || value instanceof SortedSet<?> || value instanceof SortedMap<?, ?>)
                && !TELLING.contains(value.getClass().getNestHost());
        Object next = passesOn ? JdkFields.delegate(value) : null;
        return next == null ? value : source(next);
    }

    /** The map whose values the view shows. */
    static Object mapOf(Object values) {
        Object source = source(values);
        return source instanceof Map<?, ?> ? source : Objects.requireNonNull(JdkFields.delegate(source));
    }

    /** Whether it shows a part of another collection. A range of a {@code TreeSet} has the class of the set itself. */
    static boolean isOne(Object value) {
        return value instanceof TreeSet<?> set
                ? set.spliterator().getClass() != OVER_WHOLE_SET
                : CollectionTraits.isView(value);
    }

    /** Whether the view shows the object, which is no view. A {@code TreeSet} and its ranges meet in a hidden map. */
    static boolean shows(Object view, Object other) {
        Set<Object> behind = Collections.newSetFromMap(new IdentityHashMap<>());
        follow(view, behind);
        return behind.contains(other)
                || (other instanceof TreeSet<?>
                        && JdkFields.references(other).stream().anyMatch(behind::contains));
    }

    private static void follow(Object object, Set<Object> met) {
        boolean delegates = CollectionTraits.isOne(object)
                && (object instanceof TreeSet<?>
                        || CollectionTraits.isView(object)
                        || CollectionTraits.isWrapper(object)
                        || CollectionTraits.of(object).form() == CollectionForm.FIXED_SIZE_LIST);
        if (met.add(object) && delegates) {
            JdkFields.references(object).forEach(next -> follow(next, met));
        }
    }
}
