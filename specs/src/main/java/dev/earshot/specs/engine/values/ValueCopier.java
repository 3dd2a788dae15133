package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.ValueKind;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes one deep copy by a {@link Shape}. The copy shares only what is immutable, and behaves as the original does.
 * Otherwise the copier throws a {@link dev.earshot.specs.ProtocolException} whose message follows the word "holds".
 *
 * <p>In the copy of a state, an object that was held twice is still held twice. Any other copy is a tree, as if the value
 * had crossed a network.
 */
@SuppressWarnings("ReferenceEquality") // a part that needs no copy is the same object
public final class ValueCopier {
    private static final int MOST_OBJECTS = 1 << 22;

    /** @param levels how many composite values nest in it, with itself */
    private record Copy(Object value, int levels) {}

    /** The process to which helper objects are linked; null if they keep their links. */
    private final @Nullable Object process;
    /** The fields whose values are copied; null for a tree. */
    private final @Nullable Object @Nullable [] state;
    /** Whether the value has passed a copier before, so that the depth of its immutable parts need not be checked. */
    private final boolean isKnown;

    private Map<Object, String> forbidden = Collections.emptyMap();
    private Map<Object, Object> substitutes = Collections.emptyMap();
    private @Nullable IdentityHashMap<Object, Copy> copies;
    /** The records whose constructors have replaced a mutable part, and all that they hold, with their copies. */
    private @Nullable IdentityHashMap<Object, Copy> rebuilt;

    private boolean keepsStandIns;
    private int objects;
    /** The greatest depth that was reached within the value at hand. */
    private int deepest;

    private ValueCopier(@Nullable Object process, @Nullable Object @Nullable [] state, boolean isKnown) {
        this.process = process;
        this.state = state;
        this.isKnown = isKnown;
    }

    /** A copy of a value of any type, whose parts have the shapes of their classes. */
    public static @Nullable Object copyOf(@Nullable Object value) {
        return CompositeValues.isScalar(value) ? value : ofTree(null, false).copy(Shape.ANY, value);
    }

    /** The same for a value that has left a process. Its helper objects are linked to this one. */
    public static @Nullable Object copyOfResult(@Nullable Object value, @Nullable Object process) {
        return CompositeValues.isScalar(value) ? value : ofTree(process, true).copy(Shape.ANY, value);
    }

    static ValueCopier ofTree(@Nullable Object process, boolean isKnown) {
        return new ValueCopier(process, null, isKnown);
    }

    /** For all fields of one state. */
    static ValueCopier ofState(@Nullable Object[] state, @Nullable Object process, boolean isKnown) {
        return new ValueCopier(process, state, isKnown);
    }

    /** For a state that replaces its original. A set or a map that a copier has made for it need not be made again. */
    ValueCopier inPlace() {
        keepsStandIns = true;
        return this;
    }

    /** Refuses these objects, by identity and with these names. */
    ValueCopier forbidding(Map<Object, String> names) {
        forbidden = names;
        return this;
    }

    /** Lets each of these objects, by identity, stand for the one that it is mapped to. */
    ValueCopier substituting(Map<Object, Object> objects) {
        substitutes = objects;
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
        copies = new IdentityHashMap<>(rebuilt);
        return true;
    }

    @Nullable
    Object copy(Shape place, @Nullable Object value) {
        return copy(place, value, 0);
    }

    private @Nullable Object copy(Shape place, @Nullable Object given, int depth) {
        if (given == null || isShared(place) || CompositeValues.isScalar(given)) {
            return given;
        }
        Object value = substitutes.getOrDefault(given, given);
        Shape shape = place.holding(value);
        if (isShared(shape) || shape.kind == Shape.Kind.ATOM) {
            return value;
        }
        Copy copy = copies == null ? null : copies.get(value);
        if (copy == null) {
            copy = counted(shape, value, depth);
            if (state != null || copy.value == value) {
                copies = copies == null ? new IdentityHashMap<>(4) : copies;
                copies.put(value, copy);
            }
        }
        reach(value, depth + copy.levels);
        return copy.value;
    }

    private boolean isShared(Shape shape) {
        return isKnown ? shape.isImmutable : shape.isFixed;
    }

    private void reach(Object value, int levels) {
        CompositeValues.requireShallow(
                value, levels - 1, isKnown ? CompositeValues.DEEPEST_WITH_VARIABLES : CompositeValues.DEEPEST);
        deepest = Math.max(deepest, levels);
    }

    private Copy counted(Shape shape, Object value, int depth) {
        if (++objects > MOST_OBJECTS) {
            throw Uncopyable.refusal(
                    "more than " + MOST_OBJECTS + " objects, perhaps the same again and again; hold each once");
        }
        int outside = deepest;
        deepest = 0;
        reach(value, depth + 1);
        Object made = switch (shape.kind) {
            case CONTAINER -> container(shape, value, depth);
            case PRODUCT -> product(shape, value, depth);
            case ATOM, OPEN, FOREIGN -> throw Uncopyable.foreign(value);
        };
        Copy copy = new Copy(made, deepest - depth);
        deepest = outside;
        return copy;
    }

    private Object container(Shape shape, Object value, int depth) {
        Object clone = shape.isFlat() ? cloned(value) : null;
        if (clone != null) {
            return clone;
        }
        if (value.getClass().isArray()) {
            @Nullable Object[] elements = CompositeValues.of(value);
            copyParts(shape, elements, depth);
            return CompositeValues.like(value, elements);
        }
        CollectionTraits traits = CollectionTraits.checked(value, state != null);
        Object backing = copy(shape, CollectionWrappers.backing(value, state), depth);
        if (backing != null) {
            return CollectionWrappers.around(backing, traits.view());
        }
        @Nullable Object[] parts = CompositeValues.of(value);
        boolean isOwnCopy =
                traits.form().isImmutable() && !hasSeededOrder(value, parts) && !CollectionTraits.isUnusual(value);
        if (!copyParts(shape, parts, depth) && isOwnCopy) {
            return value;
        }
        Object copy = traits.like(value, parts);
        if (CollectionTraits.parts(copy) != parts.length) {
            throw Uncopyable.refusal("a set or a map with two equal keys; do not change an object while it is a key");
        }
        return copy;
    }

    private Object product(Shape shape, Object value, int depth) {
        if (forbidden.containsKey(value)) {
            throw Uncopyable.refusal("the mutable object " + forbidden.get(value)
                    + ", which no copy would equal; make a new object, or use a record");
        }
        @Nullable Object[] parts = CompositeValues.of(value);
        if (!copyParts(shape, parts, depth) && !Mutability.canChange(value)) {
            return value;
        }
        if (value instanceof Record) {
            return record(value, parts);
        }
        Object copy = CompositeValues.like(value, parts);
        if (ValueKind.of(shape.raw) == ValueKind.OBJECT) {
            ObjectReflection.of(shape.raw).link(copy, value, process);
        }
        return copy;
    }

    /** Replaces the parts by their copies, and tells whether any is a new object. */
    private boolean copyParts(Shape shape, @Nullable Object[] parts, int depth) {
        boolean isAnyNew = false;
        for (int i = 0; i < parts.length; i++) {
            Object part = copy(shape.part(i), parts[i], depth + 1);
            isAnyNew |= part != parts[i];
            parts[i] = part;
        }
        return isAnyNew;
    }

    private Object record(Object original, @Nullable Object[] parts) {
        RecordReflection type = RecordReflection.of(original.getClass());
        Object copy;
        try {
            copy = type.makeExactly(parts, (held, given) -> ContentOrder.compare(held, given) != 0);
        } catch (RecordReflection.Rejected e) {
            throw Uncopyable.refusal("a record that cannot be copied, since " + e.getMessage()
                    + "; move that code into a static method");
        }
        for (int i = 0; state != null && i < parts.length; i++) {
            Object held = type.get(copy, i);
            if (held != parts[i] && Mutability.changeablePart(held) != null) {
                pin(original, copy);
                break;
            }
        }
        return copy;
    }

    /** Makes the copy final for the original, and so for their parts. */
    private void pin(@Nullable Object given, @Nullable Object copy) {
        if (given == null || copy == null || Mutability.changeablePart(given) == null) {
            return;
        }
        Object original = substitutes.getOrDefault(given, given);
        rebuilt = rebuilt == null ? new IdentityHashMap<>() : rebuilt;
        rebuilt.put(original, new Copy(copy, 1));
        pin(CollectionWrappers.backing(original), CollectionWrappers.backing(copy));
        @Nullable Object[] these = CompositeValues.of(original);
        @Nullable Object[] those = CompositeValues.of(copy);
        for (int i = 0; i < Math.min(these.length, those.length); i++) {
            pin(these[i], those[i]);
        }
    }

    private static boolean hasSeededOrder(Object value, @Nullable Object[] sorted) {
        Object keys = value instanceof Map<?, ?> map ? map.keySet() : value;
        return keys instanceof Set<?> set
                && set.size() > 1
                && (ObjectReflection.isOfJdk(value.getClass()) || set.iterator().next() != sorted[0]);
    }

    /** A clone of one of the commonest containers, if it is in its order already; else null. */
    private @Nullable Object cloned(Object value) {
        if (value.getClass() == ArrayList.class) {
            return ((ArrayList<?>) value).clone();
        }
        if (value instanceof UnorderedCollectionStandIns.MutableMap map) {
            return ascend(map.keySet()) ? (keepsStandIns ? map : map.clone()) : null;
        }
        if (value instanceof UnorderedCollectionStandIns.MutableSet set) {
            return ascend(set) ? (keepsStandIns ? set : set.clone()) : null;
        }
        if (!value.getClass().isArray()) {
            return null;
        }
        Object array = Array.newInstance(value.getClass().getComponentType(), Array.getLength(value));
        System.arraycopy(value, 0, array, 0, Array.getLength(value));
        return array;
    }

    private static boolean ascend(Set<@Nullable Object> keys) {
        Object last = null;
        for (Object key : keys) {
            if (key == null || ContentOrder.compare(last, key) >= 0) {
                return false;
            }
            last = key;
        }
        return true;
    }
}
