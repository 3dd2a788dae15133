package dev.earshot.runtime.identity;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.sequence.Sequence;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the classes of the objects that a new process holds. Its caller may have passed it code that it does not name. */
final class HeldObjects {
    /** Of the object around an inner class only the final fields are followed: it may be a running application. */
    private record Held(Object object, boolean isEnclosing) {}

    private final Predicate<Field> isRead;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Held> open = new ArrayDeque<>();

    private HeldObjects(Predicate<Field> isRead) {
        this.isRead = isRead;
    }

    /**
     * The classes, in no lasting order.
     *
     * @param isRead which fields of the author's classes are followed
     */
    static Set<Class<?>> classes(RoundProcess<?, ?> process, Predicate<Field> isRead) {
        HeldObjects all = new HeldObjects(isRead);
        Set<Class<?>> classes = new LinkedHashSet<>();
        all.add(process, false);
        while (!all.open.isEmpty()) {
            Held next = all.open.remove();
            classes.add(
                    next.object instanceof Enum<?> constant ? constant.getDeclaringClass() : next.object.getClass());
            all.addFields(next);
            if (!next.isEnclosing) {
                all.addContents(next.object);
            }
        }
        return classes;
    }

    private void add(@Nullable Object object, boolean isEnclosing) {
        if (object != null && seen.add(object)) {
            open.add(new Held(object, isEnclosing));
        }
    }

    private void addFields(Held held) {
        for (Class<?> type = held.object.getClass();
                type != null && type != RoundProcess.class && !AuthorsClass.isOfJdk(type);
                type = type.getSuperclass()) {
            boolean readsAll = type.isHidden() || AuthorsClass.isOfEarshot(type);
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && (Modifier.isFinal(field.getModifiers()) || !held.isEnclosing)
                        && !Loggers.isField(field)
                        && (readsAll || isRead.test(field))
                        && field.trySetAccessible()) {
                    add(
                            value(field, held.object),
                            held.isEnclosing || field.getName().startsWith("this$"));
                }
            }
        }
    }

    private static @Nullable Object value(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible", e);
        }
    }

    private void addContents(Object object) {
        if (object instanceof Sequence<?, ?, ?, ?> sequence) {
            add(sequence.first(), false);
            add(sequence.second(), false);
        } else if (object instanceof Object[] array) {
            Arrays.stream(array).forEach(it -> add(it, false));
        } else if (!AuthorsClass.isOfJdk(object.getClass())) {
            return;
        } else if (object instanceof Optional<?> optional) {
            add(optional.orElse(null), false);
        } else if (object instanceof Collection<?> collection) {
            collection.forEach(it -> add(it, false));
            add(object instanceof SortedSet<?> set ? set.comparator() : null, false);
        } else if (object instanceof Map<?, ?> map) {
            map.keySet().forEach(it -> add(it, false));
            map.values().forEach(it -> add(it, false));
            add(object instanceof SortedMap<?, ?> sorted ? sorted.comparator() : null, false);
        }
    }
}
