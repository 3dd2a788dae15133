package dev.earshot.specs.lockstep;

import dev.earshot.specs.engine.values.Shape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.StringWriter;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.logging.Logger;

/**
 * Captures the content of mutable objects, to detect later changes. A JDK object is captured by its serial form, its
 * elements, or a complete string form; one with none of these always counts as changed. Objects of other libraries,
 * including loggers, are captured by serial form or elements, and ignored if they have neither.
 */
final class Snapshot {
    /** A marker that never equals a later snapshot. */
    private static final class Unknown {}

    /**
     * JDK classes that have no serial form, but whose string form shows all their content; a buffer's, for example,
     * does not.
     */
    private static final List<Class<?>> TOLD = List.of(
            AnnotatedElement.class,
            Charset.class,
            DateTimeFormatter.class,
            HexFormat.class,
            MethodHandle.class,
            OptionalDouble.class,
            OptionalInt.class,
            OptionalLong.class,
            StringJoiner.class,
            StringWriter.class,
            VarHandle.class);

    private final Class<?> home;
    private final List<Object> held = new ArrayList<>();
    private final Map<Object, Integer> seen = new IdentityHashMap<>();

    /** Whether it has met something that a later snapshot may find changed. */
    private boolean mayChange;

    private Snapshot(Class<?> home) {
        this.home = home;
    }

    /**
     * A snapshot of the value; it equals an earlier one if the value has not changed.
     *
     * @param home a class of the author whose objects are looked into
     */
    static List<Object> of(Object value, Class<?> home) {
        Snapshot snapshot = new Snapshot(home);
        try {
            snapshot.add(value);
        } catch (Throwable e) {
            // it is being written, or its own methods throw
            Thrown.refuseOfMachine(e);
            return List.of(new Unknown());
        }
        return snapshot.held;
    }

    /** Whether only final fields of the author's classes lead from the value to leaves, so that all its snapshots are equal. */
    static boolean isConstant(Object value, Class<?> home) {
        Snapshot snapshot = new Snapshot(home);
        try {
            snapshot.add(value);
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return false;
        }
        return !snapshot.mayChange;
    }

    private void add(Object value) throws IOException {
        if (value == null || Shape.kindOf(value.getClass()) == Shape.Kind.ATOM && !(value instanceof Enum<?>)) {
            held.add(value);
            return;
        }
        Integer before = seen.putIfAbsent(value, seen.size());
        held.add(before == null ? value.getClass() : before);
        if (before != null) {
            return;
        }
        mayChange |= value.getClass().isArray();
        if (value instanceof Object[] values) {
            addAll(values);
        } else if (value.getClass().isArray()) {
            held.add(serialised(value));
        } else if (CodeIdentity.isBeside(home, value.getClass())) {
            addFields(value);
        } else {
            addShown(value);
        }
    }

    private void addAll(Object[] values) throws IOException {
        held.add(values.length);
        for (Object each : values) {
            add(each);
        }
    }

    private void addFields(Object value) throws IOException {
        Class<?> type = value.getClass();
        for (; CodeIdentity.isBeside(home, type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    Object part = read(field, value);
                    mayChange |= !Modifier.isFinal(field.getModifiers()) || part instanceof Unknown;
                    add(part);
                }
            }
        }
        if (type != Object.class && type != Record.class && type != Enum.class) {
            addShown(value);
        }
    }

    /** The value of the field, of no object if it is static. */
    static Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return new Unknown();
        }
    }

    private void addShown(Object value) throws IOException {
        mayChange = true;
        if (value instanceof Serializable && !CodeIdentity.isBeside(home, value.getClass())) {
            held.add(serialised(value));
        } else if (value instanceof Collection<?> values) {
            addAll(values.toArray());
        } else if (value instanceof Map<?, ?> map) {
            addAll(map.keySet().toArray());
            addAll(map.values().toArray());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            add(entry.getKey());
            add(entry.getValue());
        } else if (value instanceof Optional<?> option) {
            add(option.orElse(null));
        } else if (!isFixed(value)) {
            held.add(TOLD.stream().anyMatch(type -> type.isInstance(value)) ? value.toString() : new Unknown());
        }
    }

    /** Whether it has, or is assumed to have, no state that code can observe. */
    private boolean isFixed(Object value) {
        Class<?> type = value.getClass();
        return !CodeIdentity.isOfJdk(type) && !CodeIdentity.isBeside(home, type)
                || type.isHidden() && type.getDeclaredFields().length == 0
                || value instanceof Logger
                || value instanceof System.Logger;
    }

    /** The serial form of an object that is not the author's; the author's objects inside it are inspected directly. */
    private Object serialised(Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new WithoutOthers(bytes)) {
            out.writeObject(value);
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private final class WithoutOthers extends ObjectOutputStream {
        WithoutOthers(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object part) throws IOException {
            if (part instanceof Serializable && !CodeIdentity.isBeside(home, part.getClass())) {
                return part;
            }
            add(part);
            return null;
        }
    }
}
