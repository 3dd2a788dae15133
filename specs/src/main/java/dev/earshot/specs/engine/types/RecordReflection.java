package dev.earshot.specs.engine.types;

import dev.earshot.specs.ProtocolException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Takes records of one class apart and makes them. Components are read from the fields, since an author may override an
 * accessor. Records are made by the canonical constructor, which may reject its arguments or change them. Thread-safe.
 */
public final class RecordReflection {
    /** Thrown when no record with the given components can be made. */
    public static final class Rejected extends Exception {
        private static final long serialVersionUID = 1L;

        private Rejected(String message, @Nullable Throwable cause) {
            super(message, cause, false, false);
        }
    }

    private static final ClassValue<RecordReflection> KNOWN = new ClassValue<>() {
        @Override
        protected RecordReflection computeValue(Class<?> type) {
            return new RecordReflection(type);
        }
    };

    private final Class<?> type;
    private final Field[] fields;
    private final Constructor<?> constructor;

    private RecordReflection(Class<?> type) {
        this.type = type;
        RecordComponent[] components = type.getRecordComponents();
        fields = new Field[components.length];
        try {
            for (int i = 0; i < fields.length; i++) {
                fields[i] = type.getDeclaredField(components[i].getName());
                fields[i].setAccessible(true);
            }
            constructor = type.getDeclaredConstructor(
                    Arrays.stream(fields).map(Field::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            throw new ProtocolException(
                    "the components of " + type.getName() + " cannot be read; open its package to Earshot", e);
        }
    }

    /**
     * The access to a record class.
     *
     * @throws ProtocolException if its module does not allow it
     */
    public static RecordReflection of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** The number of components. */
    public int size() {
        return fields.length;
    }

    /** The name of a component. */
    public String name(int index) {
        return fields[index].getName();
    }

    /** The erased type of a component. */
    public Class<?> erasure(int index) {
        return fields[index].getType();
    }

    /** What a record holds in a component; a primitive is boxed. */
    public @Nullable Object get(Object record, int index) {
        try {
            return fields[index].get(record);
        } catch (IllegalAccessException e) {
            throw new LinkageError("an accessible field is not accessible: " + fields[index], e);
        }
    }

    /** What a record holds in all its components. */
    public @Nullable Object[] parts(Object record) {
        @Nullable Object[] parts = new Object[fields.length];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = get(record, i);
        }
        return parts;
    }

    /**
     * What the constructor makes of the parts. The record may hold other values than these.
     *
     * @throws Rejected if the constructor throws; the cause is what it threw
     */
    public Object make(@Nullable Object[] parts) throws Rejected {
        try {
            return constructor.newInstance(parts);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof OutOfMemoryError error) {
                throw error;
            }
            throw new Rejected(
                    "the constructor of " + type.getSimpleName() + " refuses what it is given", e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("an accessible constructor is not accessible: " + constructor, e);
        }
    }

    /**
     * The record that holds exactly these parts.
     *
     * @param differ whether a value that is held and the one that was given differ in content
     * @throws Rejected if the constructor throws, or changes a part; in the second case there is no cause
     */
    public Object makeExactly(@Nullable Object[] parts, BiPredicate<@Nullable Object, @Nullable Object> differ)
            throws Rejected {
        Object made = make(parts);
        for (int i = 0; i < parts.length; i++) {
            if (differ.test(get(made, i), parts[i])) {
                throw new Rejected(
                        "the constructor of " + type.getSimpleName() + " changes the " + name(i) + " that it is given",
                        null);
            }
        }
        return made;
    }
}
