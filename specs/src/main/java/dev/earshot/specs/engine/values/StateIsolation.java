package dev.earshot.specs.engine.values;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies the states of the processes of one class, and refuses a state whose copy would behave differently. */
public final class StateIsolation {
    private final Class<?> type;
    private final List<Field> fields;
    private final Shape[] shapes;
    private final boolean isMutable;
    private final boolean mayAlias;
    /** The names of the helper objects that static fields hold. */
    @SuppressWarnings("IdentityHashMapUsage") // the copier asks for identity
    final Map<Object, String> statics = new IdentityHashMap<>();

    /** For processes with these state fields, which have these shapes. None need be given if all are fixed. */
    public StateIsolation(Class<?> type, List<Field> fields, List<Shape> shapes) {
        this.shapes = shapes.toArray(Shape[]::new);
        List<Shape> mutable =
                shapes.stream().filter(shape -> !shape.isImmutable).toList();
        this.isMutable = !mutable.isEmpty();
        this.mayAlias = mutable.size() > 1 || !mutable.stream().allMatch(Shape::isFlat);
        this.type = type;
        this.fields = List.copyOf(fields);
        fields.forEach(field -> field.setAccessible(true));
        constants(type).forEach((name, value) -> {
            if (ValueKind.of(value.getClass()) == ValueKind.OBJECT
                    && ValueType.of(value.getClass()).comparesIdentity()
                    && CompositeValues.any(value, Mutability::canChange)) {
                statics.put(value, name);
            }
        });
    }

    /** The static final fields of a process class, of its parents and of their member classes, by name. */
    static SortedMap<String, Object> constants(Class<?> process) {
        SortedMap<String, Object> constants = new TreeMap<>();
        for (Class<?> c = process; c != RoundProcess.class; c = c.getSuperclass()) {
            for (Class<?> owner : Stream.concat(Stream.of(c), Arrays.stream(c.getDeclaredClasses()))
                    .toList()) {
                for (Field field : owner.getDeclaredFields()) {
                    boolean isConstant =
                            Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers());
                    boolean matters = Comparator.class.isAssignableFrom(field.getType())
                            || ValueKind.of(field.getType()) == ValueKind.OBJECT;
                    Object value = isConstant && matters ? read(field, null) : null;
                    if (value != null) {
                        constants.put(owner.getSimpleName() + "." + field.getName(), value);
                    }
                }
            }
        }
        return constants;
    }

    static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw inaccessible(field, e);
        }
    }

    private static LinkageError inaccessible(Field field, IllegalAccessException cause) {
        return new LinkageError("an accessible field is not accessible: " + field, cause);
    }

    private @Nullable Object[] held(Object process) {
        @Nullable Object[] values = new Object[fields.size()];
        for (int f = 0; f < values.length; f++) {
            try {
                values[f] = fields.get(f).get(process);
            } catch (IllegalAccessException e) {
                throw inaccessible(fields.get(f), e);
            }
        }
        return values;
    }

    /** Whether a state can hold a mutable object. */
    public boolean isMutable() {
        return isMutable;
    }

    /** Whether a state has more than one place for a mutable object. */
    public boolean mayAlias() {
        return mayAlias;
    }

    /** Whether the state has only fixed values, and containers of them without a comparator. */
    public boolean isPlain(Object process) {
        @Nullable Object[] values = held(process);
        for (int f = 0; f < values.length; f++) {
            Object value = values[f];
            if (value == null || shapes[f].isFixed) {
                continue;
            }
            if (!shapes[f].isFlat()
                    || (CollectionTraits.isOne(value)
                            && CollectionTraits.of(value).comparator() != null)) {
                return false;
            }
        }
        return true;
    }

    /** Copies of the values of the fields. */
    public @Nullable Object[] snapshot(Object process) {
        @Nullable Object[] values = held(process);
        return copies(values, ValueCopier.ofState(values, null, true));
    }

    /** Sets the fields, also the final ones, to copies of the values. */
    public void restore(Object process, @Nullable Object[] values) {
        set(process, copies(values, ValueCopier.ofState(values, process, true)));
    }

    private void set(Object process, @Nullable Object[] values) {
        for (int f = 0; f < values.length; f++) {
            try {
                fields.get(f).set(process, values[f]);
            } catch (IllegalAccessException e) {
                throw inaccessible(fields.get(f), e);
            }
        }
    }

    /** Gives the second process a copy of the state of the first. */
    public void transfer(Object from, Object to) {
        restore(to, held(from));
    }

    /** Makes the state of the process what it would be after being stored and restored. */
    void settle(Object process, boolean isKnown) {
        @Nullable Object[] values = held(process);
        set(
                process,
                copies(values, ValueCopier.ofState(values, process, isKnown).inPlace()));
    }

    private @Nullable Object[] copies(@Nullable Object[] values, ValueCopier copier) {
        @Nullable Object[] copies = copiesBy(copier.forbidding(statics), values);
        return copier.beginsAgain() ? copiesBy(copier, values) : copies;
    }

    private @Nullable Object[] copiesBy(ValueCopier copier, @Nullable Object[] values) {
        @Nullable Object[] copies = new Object[shapes.length];
        for (int f = 0; f < copies.length; f++) {
            try {
                copies[f] = copier.copy(shapes[f], values[f]);
            } catch (ProtocolException e) {
                throw holds(f, e.getMessage());
            }
        }
        return copies;
    }

    private ProtocolException holds(int field, @Nullable String what) {
        StringJoiner lines = new StringJoiner(", ", " (stored at ", ")").setEmptyValue("");
        ServiceLoader.load(FieldLines.class, FieldLines.class.getClassLoader())
                .findFirst()
                .ifPresent(it -> it.storing(type, fields.get(field)).forEach(lines::add));
        return Uncopyable.refusal(
                "field " + fields.get(field).getName() + " of " + type.getName() + lines + " holds " + what);
    }
}
