package dev.earshot.specs.values;

import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.types.Kind;
import dev.earshot.specs.types.Scope;
import dev.earshot.specs.types.ValueType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies what enters and leaves the processes of one class, and refuses a state whose copy would behave differently. */
public final class Ownership implements ProcessHost.Boundary {
    private final Class<?> type;
    private final List<Field> fields;
    /** The names of the helper objects that static fields hold. */
    private final IdentityHashMap<Object, String> statics = new IdentityHashMap<>();

    /** For processes with these state fields; none need be given if all are immutable. */
    public Ownership(Class<?> type, List<Field> fields) {
        this.type = type;
        this.fields = List.copyOf(fields);
        fields.forEach(field -> field.setAccessible(true));
        constants(type).forEach((name, value) -> {
            if (Kind.of(value.getClass()) == Kind.OBJECT
                    && ValueType.of(value.getClass()).comparesIdentity()
                    && Parts.any(value, part -> part != null && Parts.canChange(part))) {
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
                            || Kind.of(field.getType()) == Kind.OBJECT;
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
        ValueType output = Scope.of(type).output();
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
        @Nullable Object[] copies = copies(values, process);
        for (int f = 0; f < copies.length; f++) {
            try {
                fields.get(f).set(process, copies[f]);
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
        Copier copier = Copier.ofState(process);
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
    public @Nullable Object copy(@Nullable Object value, Object process) {
        try {
            refuseStatic(value);
            return Copier.tree(value, process);
        } catch (ProtocolException e) {
            throw Uncopyable.refusal(
                    "a message, an input or an output of " + type.getName() + " holds " + e.getMessage());
        }
    }

    @Override
    public void settle(Object process) {
        Aliases state = aliases(process);
        for (Object object : state.objects()) {
            try {
                refuse(object, state);
            } catch (ProtocolException e) {
                throw holds(state.fieldOf(object), e.getMessage());
            }
        }
        transfer(process, process);
    }

    private void refuseStatic(@Nullable Object value) {
        if (!statics.isEmpty()) {
            Parts.any(value, part -> {
                if (statics.containsKey(part)) {
                    throw Uncopyable.refusal("the mutable object " + statics.get(part)
                            + ", which no copy would equal; make a new object, or use a record");
                }
                return false;
            });
        }
    }

    private void refuse(Object object, Aliases state) {

        if (Container.isView(object)) {
            state.behind(object).ifPresent(other -> {
                throw Uncopyable.refusal(
                        "a view of field " + fields.get(state.fieldOf(other)).getName()
                                + ", which a stored state cannot keep; copy the view into a new collection");
            });
        }
        if (object.getClass() == LinkedHashMap.class && isInAccessOrder((LinkedHashMap<?, ?>) object)) {
            throw Uncopyable.refusal(
                    "a LinkedHashMap in access order, which reading changes; use the order of insertion, and remove and put a key to move it");
        }
        Comparators.key(Container.comparatorOf(object));
    }

    @SuppressWarnings({"unchecked", "NonApiType"})
    private static boolean isInAccessOrder(LinkedHashMap<?, ?> map) {
        Map<Integer, Integer> probe = (Map<Integer, Integer>) map.clone();
        probe.clear();
        List.of(0, 1, 0).forEach(key -> probe.put(key, key));
        return probe.keySet().iterator().next() == 1;
    }

    @Override
    public void change(Object process, Runnable step) {
        List<Aliases.Alias> aliases = aliases(process).found();
        Object[] before = aliases.stream()
                .map(alias -> Copier.ofState(null).copy(alias.object(), 0))
                .toArray();
        step.run();
        for (int i = 0; i < before.length; i++) {
            if (ContentOrder.compare(before[i], aliases.get(i).object()) != 0) {
                throw changed(aliases.get(i));
            }
        }
        settle(process);
    }

    private ProtocolException changed(Aliases.Alias alias) {
        String first = fields.get(alias.first()).getName();
        Object object = alias.object();
        String what =
                (Container.isOne(object) ? Container.of(object).form().type() : object.getClass()).getSimpleName();
        String holders = alias.first() == alias.second()
                ? "two places in field " + first
                : "fields " + first + " and " + fields.get(alias.second()).getName();
        return Uncopyable.refusal(holders + " of " + type.getName() + " hold the same " + what
                + ", and a later step changes it; a stored state keeps them apart, so give each a copy of its own");
    }

    private Aliases aliases(Object process) {
        Aliases aliases = new Aliases();
        @Nullable Object[] values = held(process);
        for (int f = 0; f < values.length; f++) {
            try {
                aliases.add(values[f], f, 0);
                refuseStatic(values[f]);
            } catch (ProtocolException e) {
                throw holds(f, e.getMessage());
            }
        }
        return aliases;
    }

    private ProtocolException holds(int field, @Nullable String what) {
        return Uncopyable.refusal("field " + fields.get(field).getName() + " of " + type.getName() + " holds " + what);
    }
}
