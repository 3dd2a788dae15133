package dev.earshot.specs.engine.values;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.Array;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The one traversal of values. It takes apart a product or a container, as {@link Shape} defines them, and makes a like
 * value of other parts. The keys and values of a map alternate.
 */
public final class CompositeValues {
    /** So many composite values may nest. */
    public static final int DEEPEST = 256;

    /** The value of a type variable may be that deep again, wherever an algorithm puts it. */
    public static final int DEEPEST_WITH_VARIABLES = 2 * DEEPEST;

    private static final Object[] NONE = {};

    private CompositeValues() {}

    /** Whether the value is a product or a container. */
    public static boolean isComposite(@Nullable Object value) {
        if (value == null || isScalar(value)) {
            return false;
        }
        Shape.Kind kind = Shape.kindOf(value.getClass());
        return kind == Shape.Kind.PRODUCT || kind == Shape.Kind.CONTAINER;
    }

    /** Whether it is one of the commonest values that have no parts. */
    static boolean isScalar(@Nullable Object value) {
        return value instanceof Integer
                || value instanceof Pid
                || value instanceof Long
                || value instanceof Boolean
                || value instanceof String
                || value instanceof Enum<?>;
    }

    /**
     * Whether both are plain containers of one class with the very same parts, as a clone and its original are. If not,
     * they may still have the same content.
     */
    public static boolean areClones(@Nullable Object left, @Nullable Object right) {
        if (left == null || right == null || left.getClass() != right.getClass()) {
            return false;
        }
        if (left instanceof UnorderedCollectionStandIns.MutableMap one
                && right instanceof UnorderedCollectionStandIns.MutableMap other) {
            return one.size() == other.size() && haveSameEntries(one, other);
        }
        if (left instanceof byte[] || left instanceof int[] || left instanceof long[] || left instanceof boolean[]) {
            return Objects.deepEquals(left, right);
        }
        return (left.getClass() == ArrayList.class || left instanceof UnorderedCollectionStandIns.MutableSet)
                && areSame((Collection<?>) left, (Collection<?>) right);
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean haveSameEntries(Map<?, ?> left, Map<?, ?> right) {
        Iterator<? extends Map.Entry<?, ?>> others = right.entrySet().iterator();
        for (Map.Entry<?, ?> entry : left.entrySet()) {
            Map.Entry<?, ?> other = others.next();
            if (entry.getKey() != other.getKey() || entry.getValue() != other.getValue()) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean areSame(Collection<?> left, Collection<?> right) {
        Object[] these = left.toArray();
        Object[] those = right.toArray();
        int same = 0;
        while (same < these.length && same < those.length && these[same] == those[same]) {
            same++;
        }
        return same == these.length && same == those.length;
    }

    /** The parts in a new array, in {@link ContentOrder} where Java leaves their order open; none of another value. */
    public static @Nullable Object[] of(Object value) {
        if (Shape.kindOf(value.getClass()) == Shape.Kind.ATOM) {
            return NONE;
        }
        return switch (ValueKind.of(value.getClass())) {
            case OPTIONAL -> ((Optional<?>) value).isPresent() ? new Object[] {((Optional<?>) value).get()} : NONE;
            case OPTIONAL_NUMBER -> number(value);
            case PID_MAP -> ((PidMap<?>) value).values().toArray();
            case RECORD -> RecordReflection.of(value.getClass()).parts(value);
            case OBJECT -> ObjectReflection.of(value.getClass()).parts(value);
            case ARRAY -> {
                Object[] elements = new Object[Array.getLength(value)];
                Arrays.setAll(
                        elements,
                        i -> value instanceof Object[] objects
                                ? objects[i]
                                : value instanceof int[] ints ? (Object) ints[i] : Array.get(value, i));
                yield elements;
            }
            default -> value instanceof Collection<?> || value instanceof Map<?, ?> ? elements(value) : NONE;
        };
    }

    private static Object[] number(Object option) {
        if (option instanceof OptionalInt it) {
            return it.isPresent() ? new Object[] {it.getAsInt()} : NONE;
        }
        if (option instanceof OptionalLong it) {
            return it.isPresent() ? new Object[] {it.getAsLong()} : NONE;
        }
        return ((OptionalDouble) option).stream().boxed().toArray();
    }

    private static @Nullable Object[] elements(Object value) {
        CollectionForm form = CollectionTraits.formOf(value);
        boolean isUnordered = form != null && form.isUnordered();
        if (value instanceof Collection<?> all) {
            return isUnordered ? ContentOrder.sorted(all.toArray(), false) : all.toArray();
        }
        @Nullable Object[] parts = new Object[CollectionTraits.parts(value)];
        int next = 0;
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
            parts[next++] = entry.getKey();
            parts[next++] = entry.getValue();
        }
        return isUnordered ? ContentOrder.sorted(parts, true) : parts;
    }

    /** The name of a component of a record or a helper class. */
    public static String name(Class<?> type, int index) {
        return type.isRecord()
                ? RecordReflection.of(type).name(index)
                : ObjectReflection.of(type).name(index);
    }

    /** The type of a part of a value of this composite type. */
    public static ValueType type(ValueType whole, int index) {
        return switch (whole.kind()) {
            case RECORD, OBJECT -> whole.components().get(index).type();
            case MAP -> whole.arguments().get(index % 2);
            default -> whole.content();
        };
    }

    /**
     * A value that differs from the composite model only in its parts.
     *
     * @throws IllegalArgumentException if the constructor of a record refuses them
     */
    public static Object like(Object model, @Nullable Object[] parts) {
        if (CollectionTraits.isOne(model)) {
            return CollectionTraits.of(model).like(model, parts);
        }
        Object made = make(model.getClass(), parts);
        if (ValueKind.of(model.getClass()) == ValueKind.OBJECT) {
            ObjectReflection.of(model.getClass()).link(made, model, null);
        }
        return made;
    }

    /**
     * A value of a composite type; a collection is {@linkplain CollectionTraits#defaultOf the default one}.
     *
     * @throws IllegalArgumentException if the constructor of a record or the collection refuses the parts
     */
    public static Object make(ValueType type, @Nullable Object[] parts) {
        if (!type.kind().isContainer() || type.kind() == ValueKind.ARRAY) {
            return make(type.raw(), parts);
        }
        return CollectionTraits.defaultOf(type).make(type, parts);
    }

    private static Object make(Class<?> type, @Nullable Object[] parts) {
        return switch (ValueKind.of(type)) {
            case OPTIONAL -> Optional.ofNullable(parts.length == 0 ? null : parts[0]);
            case OPTIONAL_NUMBER -> option(type, parts.length == 0 ? null : (Number) parts[0]);
            case PID_MAP -> PidMap.of(parts.length, q -> Objects.requireNonNull(parts[q.index()]));
            case OBJECT -> ObjectReflection.of(type).make(parts);
            case RECORD -> {
                try {
                    yield RecordReflection.of(type).make(parts);
                } catch (RecordReflection.Rejected e) {
                    throw new IllegalArgumentException(e.getMessage(), e);
                }
            }
            case ARRAY -> {
                Object array = Array.newInstance(type.getComponentType(), parts.length);
                for (int i = 0; i < parts.length; i++) {
                    Array.set(array, i, parts[i]);
                }
                yield array;
            }
            default -> throw new IllegalArgumentException(type.getTypeName() + " has no parts");
        };
    }

    private static Object option(Class<?> type, @Nullable Number number) {
        if (type == OptionalInt.class) {
            return number == null ? OptionalInt.empty() : OptionalInt.of(number.intValue());
        }
        if (type == OptionalLong.class) {
            return number == null ? OptionalLong.empty() : OptionalLong.of(number.longValue());
        }
        return number == null ? OptionalDouble.empty() : OptionalDouble.of(number.doubleValue());
    }

    /** Whether the value, or a part at any depth, is such. Parts are tested in the order in which they are written. */
    public static boolean any(@Nullable Object value, Predicate<@Nullable Object> such) {
        if (!isComposite(value)) {
            return such.test(value);
        }
        Set<Object> entered = Collections.newSetFromMap(new IdentityHashMap<>(4));
        List<@Nullable Object> open = new ArrayList<>();
        open.add(value);
        while (!open.isEmpty()) {
            Object next = open.remove(open.size() - 1);
            if (such.test(next)) {
                return true;
            }
            @Nullable Object[] parts = next != null && isComposite(next) && entered.add(next) ? of(next) : NONE;
            for (int i = parts.length - 1; i >= 0; i--) {
                open.add(parts[i]);
            }
        }
        return false;
    }

    /** The first such part; null if there is none. */
    static @Nullable Object find(@Nullable Object value, Predicate<Object> such) {
        List<Object> found = new ArrayList<>();
        return any(value, part -> part != null && such.test(part) && found.add(part)) ? found.get(0) : null;
    }

    /** Gives each part of the value that is declared as a type variable, with that variable. */
    public static void forEachOfVariable(
            ValueType type, @Nullable Object value, BiConsumer<TypeVariable<?>, Object> action) {
        if (value == null || !type.raw().isInstance(value)) {
            return;
        }
        switch (type.kind()) {
            case VARIABLE -> action.accept(type.variable(), value);
            case SEALED -> type.alternatives().forEach(each -> forEachOfVariable(each, value, action));
            case OTHER -> {}
            default -> {
                // a subclass of a helper class has further parts
                @Nullable
                Object[] parts = type.kind() == ValueKind.OBJECT
                        ? ObjectReflection.of(type.raw()).parts(value)
                        : of(value);
                for (int i = 0; i < parts.length; i++) {
                    forEachOfVariable(type(type, i), parts[i], action);
                }
            }
        }
    }

    /** Refuses a value that has so many others around it, if that is the limit or more. */
    public static void requireShallow(Object value, int around, int limit) {
        if (around >= limit) {
            throw Uncopyable.refusal("a " + value.getClass().getSimpleName()
                    + " inside itself, or values that are nested deeper than " + DEEPEST
                    + "; keep such objects in a list or a map, and refer to them by their keys");
        }
    }
}
