package dev.earshot.specs.engine.values;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads those fields of an object of the JDK that are declared as collections, maps or arrays. Plain reflection may not
 * read the fields of {@code java.util}, and most views cannot be serialised.
 */
final class JdkFields {
    private record Reader(Object unsafe, Method getObject, Object offset, boolean isFinal) {
        static Reader of(Field field) {
            try {
                Class<?> type = Class.forName("sun.misc.Unsafe");
                Object unsafe = Objects.requireNonNull(StateIsolation.read(type.getDeclaredField("theUnsafe"), null));
                return new Reader(
                        unsafe,
                        type.getMethod("getObject", Object.class, long.class),
                        type.getMethod("objectFieldOffset", Field.class).invoke(unsafe, field),
                        Modifier.isFinal(field.getModifiers()));
            } catch (ReflectiveOperationException e) {
                throw hidden();
            }
        }

        @Nullable
        Object read(Object owner) {
            try {
                return getObject.invoke(unsafe, owner, offset);
            } catch (ReflectiveOperationException e) {
                throw hidden();
            }
        }
    }

    private static final ClassValue<List<Reader>> READERS = new ClassValue<>() {
        @Override
        protected List<Reader> computeValue(Class<?> owner) {
            List<Reader> readers = new ArrayList<>();
            for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    Class<?> held = field.getType();
                    boolean mayBack = held.isArray()
                            || Collection.class.isAssignableFrom(held)
                            || Map.class.isAssignableFrom(held);
                    if (mayBack && !Modifier.isStatic(field.getModifiers())) {
                        readers.add(Reader.of(field));
                    }
                }
            }
            return List.copyOf(readers);
        }
    };

    private JdkFields() {}

    /** What they hold, without null. */
    static List<Object> references(Object object) {
        List<Object> found = new ArrayList<>();
        for (Reader reader : READERS.get(object.getClass())) {
            Object value = reader.read(object);
            if (value != null) {
                found.add(value);
            }
        }
        return found;
    }

    /** The collection or map to which a view passes its calls. It is in a final field; the others cache further views. */
    static @Nullable Object delegate(Object view) {
        for (Reader reader : READERS.get(view.getClass())) {
            Object value = reader.isFinal ? reader.read(view) : null;
            if (value instanceof Collection<?> || value instanceof Map<?, ?>) {
                return value;
            }
        }
        return null;
    }

    private static RuntimeException hidden() {
        return Uncopyable.refusal(
                "a view whose backing collection this JVM does not reveal; copy the view into a new collection");
    }
}
