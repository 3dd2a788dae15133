package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes deep copies. They share immutable parts with the original, and objects of unknown classes too. A strict copier,
 * as at the boundary of a process, first applies the rule of {@link CopyableCollections}.
 */
@SuppressWarnings("ReferenceEquality") // a part that needs no copy is the same object
public final class DeepCopier {
    private static final int MOST_OBJECTS = 1 << 22;

    /** Whether the declaration of a record shows that it holds nothing to copy. */
    private static final ClassValue<Boolean> PLAIN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return TypePath.of(ValueType.of(type))
                    .first(it -> it.kind().isContainer()
                            || it.kind() == ValueKind.OBJECT
                            || it.kind() == ValueKind.VARIABLE
                            || it.kind() == ValueKind.OTHER)
                    .isEmpty();
        }
    };

    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>(8);
    private final @Nullable Object process;
    private final boolean keepsAliases;
    private final List<Object> mutable = new ArrayList<>();
    private @Nullable IdentityHashMap<Object, Object> same;
    /** The records whose constructors have replaced a mutable part, and all that they hold, with their copies. */
    private @Nullable IdentityHashMap<Object, Object> rebuilt;

    private boolean isStrict;
    private int objects;

    private DeepCopier(@Nullable Object process, boolean keepsAliases) {
        this.process = process;
        this.keepsAliases = keepsAliases;
    }

    /**
     * For the fields of one state: an object that is held twice is copied once.
     *
     * @param process the owner of the copies, to which helper objects are linked; null if they are only stored
     */
    static DeepCopier ofState(@Nullable Object process) {
        return new DeepCopier(process, true);
    }

    DeepCopier strict() {
        isStrict = true;
        return this;
    }

    /** Lets each of these objects stand for the one that it is mapped to. */
    DeepCopier identifying(IdentityHashMap<Object, Object> objects) {
        same = objects;
        return this;
    }

    /**
     * Prepares a second pass over a state, if one is needed. A record's constructor may copy its parts, and all other
     * places that hold such a part must then get that copy.
     */
    boolean beginsAgain() {
        if (rebuilt == null) {
            return false;
        }
        copies.clear();
        copies.putAll(rebuilt);
        mutable.clear();
        return true;
    }

    private void noteRebuilt(Object record, Object copy, @Nullable Object[] given) {
        @Nullable Object[] held = CompositeValues.of(copy);
        for (int i = 0; i < held.length; i++) {
            if (held[i] != given[i]
                    && CompositeValues.any(held[i], part -> part != null && CompositeValues.canChange(part))) {
                pin(record, copy);
                return;
            }
        }
    }

    /** Makes the copy final for the original, and so for their parts. */
    private void pin(@Nullable Object given, @Nullable Object copy) {
        if (given == null || copy == null || isPlain(given) || isPlain(copy)) {
            return;
        }
        Object original = same == null ? given : same.getOrDefault(given, given);
        rebuilt = rebuilt == null ? new IdentityHashMap<>() : rebuilt;
        rebuilt.put(original, copy);
        pin(backing(original), backing(copy));
        @Nullable Object[] these = CompositeValues.of(original);
        @Nullable Object[] those = CompositeValues.of(copy);
        for (int i = 0; i < Math.min(these.length, those.length); i++) {
            pin(these[i], those[i]);
        }
    }

    /** The mutable objects that it has copied so far, without wrappers whose backing is known. */
    List<Object> mutable() {
        return mutable;
    }

    /** A copy in which no mutable object is held twice, as if the value had crossed a network. */
    public static @Nullable Object tree(@Nullable Object value, @Nullable Object process) {
        if (value != null && isFlat(value)) {
            return flatCopy(value);
        }
        return isPlain(value) ? value : new DeepCopier(process, false).copy(value, 0);
    }

    /** Like {@link #tree}, by a strict copier. */
    static @Nullable Object strictTree(@Nullable Object value, @Nullable Object process) {
        if (value == null || CompositeValues.isScalar(value) || (value instanceof Record && isPlain(value))) {
            return value;
        }
        return isFlat(value)
                ? flatCopy(value)
                : new DeepCopier(process, false).strict().copy(value, 0);
    }

    static boolean isPlain(@Nullable Object value) {
        return value instanceof Record ? PLAIN.get(value.getClass()) : !CompositeValues.isComposite(value);
    }

    /**
     * Whether it is the commonest kind of container, which is cloned: an array of primitives, a plain list of scalars, or a set or map of
     * them that is in its order already.
     */
    public static boolean isFlat(Object value) {
        Class<?> type = value.getClass();
        if (type == ArrayList.class) {
            for (Object each : ((ArrayList<?>) value).toArray()) {
                if (!(each instanceof Integer) && !CompositeValues.isScalar(each)) {
                    return false;
                }
            }
            return true;
        }
        if (value instanceof UnorderedCollectionStandIns.MutableMap map) {
            for (Object each : map.values()) {
                if (!CompositeValues.isScalar(each)) {
                    return false;
                }
            }
            return ascend(map.keySet());
        }
        return value instanceof UnorderedCollectionStandIns.MutableSet set
                ? ascend(set)
                : type.isArray() && type.getComponentType().isPrimitive();
    }

    private static boolean ascend(Set<@Nullable Object> keys) {
        Object last = null;
        for (Object each : keys) {
            if (!CompositeValues.isScalar(each) || (last != null && ContentOrder.compare(last, each) >= 0)) {
                return false;
            }
            last = each;
        }
        return true;
    }

    private static Object flatCopy(Object value) {
        if (value instanceof ArrayList<?> list) {
            return list.clone();
        }
        if (value instanceof UnorderedCollectionStandIns.MutableSet set) {
            return set.clone();
        }
        if (value instanceof UnorderedCollectionStandIns.MutableMap map) {
            return map.clone();
        }
        Object array = Array.newInstance(value.getClass().getComponentType(), Array.getLength(value));
        System.arraycopy(value, 0, array, 0, Array.getLength(value));
        return array;
    }

    /** What a read-only wrapper or {@code Arrays.asList} shows, where that is known. */
    static @Nullable Object backing(Object value) {
        boolean wraps = CollectionTraits.isOne(value)
                && (CollectionTraits.isWrapper(value)
                        || CollectionTraits.of(value).form() == CollectionForm.FIXED_SIZE_LIST);
        return wraps ? JdkReferenceWalker.backing(value) : null;
    }

    @Nullable
    Object copy(@Nullable Object given, int depth) {
        if (given == null || CompositeValues.isScalar(given)) {
            return given;
        }
        if (isPlain(given)) {
            check(given);
            return given;
        }
        Object value = same == null ? given : same.getOrDefault(given, given);
        Object copy = copies.get(value);
        if (copy == null) {
            CompositeValues.requireShallow(value, depth);
            if (++objects > MOST_OBJECTS) {
                throw Uncopyable.refusal(
                        "more than " + MOST_OBJECTS + " objects, perhaps the same again and again; hold each once");
            }
            copy = made(value, depth);
            if (keepsAliases || copy == value) {
                copies.put(value, copy);
            }
        }
        return copy;
    }

    private void check(Object value) {
        if (isStrict) {
            CopyableCollections.require(value);
        }
    }

    private Object made(Object value, int depth) {
        Class<?> type = value.getClass();
        if (isFlat(value)) {
            mutable.add(value);
            return flatCopy(value);
        }
        Object backing = copy(backing(value), depth + 1);
        if (backing != null) {
            return backing instanceof Object[] array ? Arrays.asList(array) : CollectionTraits.wrapped(backing);
        }
        check(value);
        @Nullable Object[] parts = CompositeValues.of(value);
        boolean canChange = CompositeValues.canChange(value);
        if (canChange) {
            mutable.add(value);
        }
        boolean needed = canChange || hasSeededOrder(value, parts) || CollectionTraits.isUnusual(value);
        for (int i = 0; i < parts.length; i++) {
            Object part = copy(parts[i], depth + 1);
            needed |= part != parts[i];
            parts[i] = part;
        }
        if (!needed) {
            return value;
        }
        Object copy = value instanceof Record ? record(type, parts) : CompositeValues.like(value, parts);
        if (value instanceof Record && keepsAliases) {
            noteRebuilt(value, copy, parts);
        } else if (ValueKind.of(type) == ValueKind.OBJECT) {
            ObjectReflection.of(type).link(copy, value, process);
        } else if (CollectionTraits.isOne(copy) && CollectionTraits.parts(copy) != parts.length) {
            throw Uncopyable.refusal("a set or a map with two equal keys; do not change an object while it is a key");
        }
        return copy;
    }

    private static boolean hasSeededOrder(Object value, @Nullable Object[] sorted) {
        Object keys = value instanceof Map<?, ?> map ? map.keySet() : value;
        return keys instanceof Set<?> set
                && set.size() > 1
                && (ObjectReflection.isOfJdk(value.getClass()) || set.iterator().next() != sorted[0]);
    }

    private static Object record(Class<?> type, @Nullable Object[] parts) {
        try {
            return RecordReflection.of(type)
                    .makeExactly(parts, (held, given) -> ContentOrder.compare(held, given) != 0);
        } catch (RecordReflection.Rejected e) {
            throw Uncopyable.refusal("a record that cannot be copied, since " + e.getMessage()
                    + "; move that code into a static method");
        }
    }
}
