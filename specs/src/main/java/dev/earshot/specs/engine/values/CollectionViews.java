package dev.earshot.specs.engine.values;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the object behind a view such as {@code subList} or {@code keySet}, by following the view's references. Contents
 * play no part. For {@code votes.headMap(k).keySet()}, the references lead to the range, and from there to {@code votes}.
 */
final class CollectionViews {
    private static final Class<?> OVER_WHOLE_SET = new TreeSet<>().spliterator().getClass();

    private CollectionViews() {}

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
                || (other instanceof TreeSet<?> && references(other).stream().anyMatch(behind::contains));
    }

    private static void follow(Object object, Set<Object> met) {
        boolean delegates = CollectionTraits.isOne(object)
                && (object instanceof TreeSet<?>
                        || CollectionTraits.isView(object)
                        || CollectionTraits.isWrapper(object)
                        || CollectionTraits.of(object).form() == CollectionForm.FIXED_SIZE_LIST);
        if (met.add(object) && delegates) {
            references(object).forEach(next -> follow(next, met));
        }
    }

    /** What an object of the JDK holds in those fields that are declared as collections, maps or arrays. */
    static List<Object> references(Object object) {
        List<Object> found = new ArrayList<>();
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                Class<?> held = field.getType();
                boolean mayBack =
                        held.isArray() || Collection.class.isAssignableFrom(held) || Map.class.isAssignableFrom(held);
                Object value = mayBack && !Modifier.isStatic(field.getModifiers()) ? read(field, object) : null;
                if (value != null) {
                    found.add(value);
                }
            }
        }
        return found;
    }

    /** Plain reflection may not read the fields of {@code java.util}, and most views cannot be serialised. */
    private static @Nullable Object read(Field field, Object owner) {
        try {
            Class<?> type = Class.forName("sun.misc.Unsafe");
            Object unsafe = StateIsolation.read(type.getDeclaredField("theUnsafe"), null);
            Object offset = type.getMethod("objectFieldOffset", Field.class).invoke(unsafe, field);
            return type.getMethod("getObject", Object.class, long.class).invoke(unsafe, owner, offset);
        } catch (ReflectiveOperationException e) {
            throw Uncopyable.refusal(
                    "a view whose backing collection this JVM does not reveal; copy the view into a new collection");
        }
    }
}
