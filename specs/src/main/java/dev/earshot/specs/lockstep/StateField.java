package dev.earshot.specs.lockstep;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.parts.SequenceSide;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes one field. Copies and comparisons of the primitive types that states are made of do not box: a call
 * of a handle that is not a constant is fast only if it states the exact type of the value.
 */
final class StateField {
    private enum Kind {
        BOOLEAN,
        INT,
        LONG,
        REFERENCE,
        BOXED
    }

    /** Copies to the first process from the second. */
    static final MethodType COPY = MethodType.methodType(void.class, Object.class, Object.class);

    /** Stores in the array what the process has. */
    static final MethodType READ = MethodType.methodType(void.class, Object[].class, Object.class);

    private final Field field;
    private final VarHandle handle;
    private final Kind kind;
    /** The way from a sequence to the part that has the field. */
    private final SequenceSide[] path;

    StateField(Field field) {
        this(field, new SequenceSide[0]);
    }

    /** The same field, as one of the sequence that has its owner on this side. */
    StateField in(SequenceSide side) {
        return new StateField(
                field, Stream.concat(Stream.of(side), Stream.of(path)).toArray(SequenceSide[]::new));
    }

    String name() {
        return path.length == 0
                ? field.getName()
                : Stream.of(path).map(SequenceSide::word).collect(Collectors.joining(".", "", "." + field.getName()));
    }

    Object owner(Object process) {
        Object owner = process;
        for (SequenceSide side : path) {
            owner = side.of(owner);
        }
        return owner;
    }

    private StateField(Field field, SequenceSide[] path) {
        this.path = path;
        this.field = field;
        this.handle = handle(field);
        Class<?> type = field.getType();
        this.kind = type == boolean.class
                ? Kind.BOOLEAN
                : type == int.class
                        ? Kind.INT
                        : type == long.class ? Kind.LONG : type.isPrimitive() ? Kind.BOXED : Kind.REFERENCE;
    }

    private static VarHandle handle(Field field) {
        // a lookup needs its module to read the target's, which plain reflection does not
        StateField.class.getModule().addReads(field.getDeclaringClass().getModule());
        try {
            return MethodHandles.privateLookupIn(field.getDeclaringClass(), MethodHandles.lookup())
                    .unreflectVarHandle(field);
        } catch (IllegalAccessException e) {
            throw new ProtocolException(
                    StateFields.named(field) + " cannot be reached by reflection; open its package to"
                            + " the modules dev.earshot.specs and dev.earshot.verifier",
                    e);
        }
    }

    Field field() {
        return field;
    }

    /** The value, boxed if it is primitive. */
    Object get(Object process) {
        return switch (kind) {
            case BOOLEAN -> (boolean) handle.get(owner(process));
            case INT -> (int) handle.get(owner(process));
            case LONG -> (long) handle.get(owner(process));
            case REFERENCE, BOXED -> handle.get(owner(process));
        };
    }

    void set(Object process, Object value) {
        if (kind == Kind.BOOLEAN && value instanceof Boolean truth) {
            handle.set(process, truth.booleanValue());
        } else if (kind == Kind.INT && value instanceof Integer number) {
            handle.set(process, number.intValue());
        } else if (kind == Kind.LONG && value instanceof Long number) {
            handle.set(process, number.longValue());
        } else {
            handle.set(process, value);
        }
    }

    /** A handle of the type {@link #COPY}. */
    MethodHandle copier() {
        return MethodHandles.filterArguments(
                        handle.toMethodHandle(VarHandle.AccessMode.SET),
                        1,
                        handle.toMethodHandle(VarHandle.AccessMode.GET))
                .asType(COPY);
    }

    /** A handle of the type {@link #READ} that stores at this index. */
    MethodHandle reader(int index) {
        try {
            MethodHandle get = MethodHandles.privateLookupIn(field.getDeclaringClass(), MethodHandles.lookup())
                    .unreflectGetter(field)
                    .asType(MethodType.genericMethodType(1));
            MethodHandle store =
                    MethodHandles.insertArguments(MethodHandles.arrayElementSetter(Object[].class), 1, index);
            return MethodHandles.filterArguments(store, 1, get);
        } catch (IllegalAccessException e) {
            throw new AssertionError("an accessible field is not accessible: " + field, e);
        }
    }

    boolean equal(Object left, Object right) {
        return switch (kind) {
            case BOOLEAN -> (boolean) handle.get(owner(left)) == (boolean) handle.get(owner(right));
            case INT -> (int) handle.get(owner(left)) == (int) handle.get(owner(right));
            case LONG -> (long) handle.get(owner(left)) == (long) handle.get(owner(right));
            case REFERENCE, BOXED -> Content.same(handle.get(owner(left)), handle.get(owner(right)));
        };
    }

    int hash(Object process) {
        return switch (kind) {
            case BOOLEAN -> Boolean.hashCode((boolean) handle.get(owner(process)));
            case INT -> (int) handle.get(owner(process));
            case LONG -> Long.hashCode((long) handle.get(owner(process)));
            case REFERENCE, BOXED -> Objects.hashCode(Content.key(handle.get(owner(process))));
        };
    }
}
