package dev.earshot.specs.engine.values;

import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies what enters and leaves the processes of one class, and refuses a state whose copy would behave differently. */
public final class StateIsolation implements ProcessHost.Boundary {
    private final Class<?> type;
    private final List<Field> fields;
    /** The names of the helper objects that static fields hold. */
    private final IdentityHashMap<Object, String> statics = new IdentityHashMap<>();

    /** For processes with these state fields; none need be given if all are immutable. */
    public StateIsolation(Class<?> type, List<Field> fields) {
        this.type = type;
        this.fields = List.copyOf(fields);
        fields.forEach(field -> field.setAccessible(true));
        constants(type).forEach((name, value) -> {
            if (ValueKind.of(value.getClass()) == ValueKind.OBJECT
                    && ValueType.of(value.getClass()).comparesIdentity()
                    && CompositeValues.any(value, part -> part != null && CompositeValues.canChange(part))) {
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

    /** Refuses a claim that compares outputs, if no output would equal its own copy. */
    public void requireEqualCopies(String claim) {
        ValueType output = TypeResolver.of(type).output();
        if (output.isMutable() && output.comparesIdentity()) {
            throw new ProtocolException(
                    "claim \"" + claim + "\" compares outputs of type " + output
                            + ", whose equals compares identity, and each process has its own copy; use a List or a record of lists, or override equals");
        }
    }

    /** Copies of the values of the fields. */
    public @Nullable Object[] snapshot(Object process) {
        return copies(held(process), null);
    }

    /** Sets the fields, also the final ones, to copies of the values. */
    public void restore(Object process, @Nullable Object[] values) {
        set(process, copies(values, process));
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

    private @Nullable Object[] copies(@Nullable Object[] values, @Nullable Object process) {
        DeepCopier copier = DeepCopier.ofState(process);
        @Nullable Object[] copies = copiesBy(copier, values);
        return copier.beginsAgain() ? copiesBy(copier, values) : copies;
    }

    private @Nullable Object[] copiesBy(DeepCopier copier, @Nullable Object[] values) {
        @Nullable Object[] copies = new Object[fields.size()];
        for (int f = 0; f < copies.length; f++) {
            try {
                copies[f] = copier.copy(values[f], 0);
            } catch (ProtocolException e) {
                throw holds(f, e.getMessage());
            }
        }
        return copies;
    }

    @Override
    public @Nullable Object copy(@Nullable Object value, @Nullable Object process) {
        try {
            refuseStatic(value);
            return DeepCopier.strictTree(value, process);
        } catch (ProtocolException e) {
            throw Uncopyable.refusal(
                    "a message, an input or an output of " + type.getName() + " holds " + e.getMessage());
        }
    }

    @Override
    public void settle(Object process) {
        DeepCopier copier = DeepCopier.ofState(process).strict();
        @Nullable Object[] values = settled(process, copier);
        set(process, copier.beginsAgain() ? settled(process, copier) : values);
    }

    private @Nullable Object[] settled(Object process, DeepCopier copier) {
        @Nullable Object[] values = held(process);
        List<Object> met = copier.mutable();
        int[] ends = new int[values.length];
        for (int f = 0; f < values.length; f++) {
            try {
                refuseStatic(values[f]);
                values[f] = copier.copy(values[f], 0);
                ends[f] = met.size();
            } catch (ProtocolException e) {
                throw holds(f, e.getMessage());
            }
        }
        for (int i = 0; i < met.size(); i++) {
            if (CollectionViews.isOne(met.get(i))) {
                try {
                    refuseView(i, met, ends);
                } catch (ProtocolException e) {
                    throw holds(fieldOf(i, ends), e.getMessage());
                }
            }
        }
        return values;
    }

    /**
     * A view of an object that the state holds cannot be stored. Any other view becomes a collection of its own.
     *
     * @param ends by field, how many of the objects were met up to its end
     */
    private void refuseView(int view, List<Object> met, int[] ends) {
        for (int i = 0; i < met.size(); i++) {
            if (!CollectionViews.isOne(met.get(i)) && CollectionViews.shows(met.get(view), met.get(i))) {
                throw Uncopyable.refusal(
                        "a view of field " + fields.get(fieldOf(i, ends)).getName()
                                + ", which a stored state cannot keep; copy the view into a new collection");
            }
        }
    }

    private static int fieldOf(int object, int[] ends) {
        int field = 0;
        while (ends[field] <= object) {
            field++;
        }
        return field;
    }

    private void refuseStatic(@Nullable Object value) {
        if (!statics.isEmpty()) {
            CompositeValues.any(value, part -> {
                if (statics.containsKey(part)) {
                    throw Uncopyable.refusal("the mutable object " + statics.get(part)
                            + ", which no copy would equal; make a new object, or use a record");
                }
                return false;
            });
        }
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
