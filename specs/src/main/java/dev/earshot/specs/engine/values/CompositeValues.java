package dev.earshot.specs.engine.values;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Takes any composite value apart, and makes it of parts: a record, an option, a {@link PidMap}, a collection, a map, an
 * array or a helper object. The keys and values of a map alternate.
 */
public final class CompositeValues {
    private static final int DEEPEST = 256;
    private static final Object[] NONE = {};

    private CompositeValues() {}

    /** Whether the value is one of these. */
    public static boolean isComposite(@Nullable Object value) {
        if (value == null || isScalar(value)) {
            return false;
        }
        return switch (ValueKind.of(value.getClass())) {
            case OPTIONAL, OPTIONAL_NUMBER, PID_MAP, LIST, SET, MAP, COLLECTION, ARRAY, RECORD, OBJECT -> true;
            case OTHER -> CollectionTraits.isOne(value);
            default -> false;
        };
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
            return areSame(one.keySet(), other.keySet()) && areSame(one.values(), other.values());
        }
        return (left.getClass() == ArrayList.class || left instanceof UnorderedCollectionStandIns.MutableSet)
                && areSame((Collection<?>) left, (Collection<?>) right);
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

    /** Whether parts of this very object can be added or replaced. */
    public static boolean canChange(Object value) {
        return switch (ValueKind.of(value.getClass())) {
            case LIST, SET, MAP, COLLECTION, ARRAY -> true;
            case OBJECT -> ObjectReflection.of(value.getClass()).canChange();
            case OTHER ->
                CollectionTraits.isOne(value)
                        && (CollectionTraits.isWrapper(value)
                                || !CollectionTraits.of(value).form().isImmutable());
            default -> false;
        };
    }

    /** The parts in a new array, in {@link ContentOrder} where Java leaves their order open; none of another value. */
    public static @Nullable Object[] of(Object value) {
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
        CollectionForm form = CollectionTraits.of(value).form();
        if (value instanceof Collection<?> all) {
            if (form == CollectionForm.ARRAY_LIST && !(all instanceof List<?>) && !CollectionTraits.hasOrder(all)) {
                return valuesByKeys(CollectionViews.mapOf(all));
            }
            return form.isUnordered() ? ContentOrder.sorted(all.toArray(), false) : all.toArray();
        }
        @Nullable Object[] parts = new Object[CollectionTraits.parts(value)];
        int next = 0;
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
            parts[next++] = entry.getKey();
            parts[next++] = entry.getValue();
        }
        return form.isUnordered() ? ContentOrder.sorted(parts, true) : parts;
    }

    /** The values of a hash map stay in step with its keys. */
    private static @Nullable Object[] valuesByKeys(Object map) {
        @Nullable Object[] pairs = elements(map);
        @Nullable Object[] values = new Object[pairs.length / 2];
        Arrays.setAll(values, i -> pairs[2 * i + 1]);
        return values;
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

    /** Whether the value, or a part at any depth, is such. */
    public static boolean any(@Nullable Object value, Predicate<@Nullable Object> such) {
        return isComposite(value)
                ? any(value, such, Collections.newSetFromMap(new IdentityHashMap<>(4)))
                : such.test(value);
    }

    private static boolean any(@Nullable Object value, Predicate<@Nullable Object> such, Set<Object> entered) {
        if (such.test(value)) {
            return true;
        }
        if (value != null && isComposite(value) && entered.add(value)) {
            for (Object part : of(value)) {
                if (any(part, such, entered)) {
                    return true;
                }
            }
        }
        return false;
    }

    static void requireShallow(Object value, int depth) {
        if (depth > DEEPEST) {
            throw Uncopyable.refusal("a " + value.getClass().getSimpleName() + " inside itself, or inside " + DEEPEST
                    + " other values; keep such objects in a list or a map, and refer to them by their keys");
        }
    }
}
