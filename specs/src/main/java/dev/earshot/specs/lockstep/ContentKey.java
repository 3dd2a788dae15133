package dev.earshot.specs.lockstep;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.Mutability;
import dev.earshot.specs.engine.values.Shape;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A composite value by its class or form, and by the keys of its parts. Immutable. */
@NullMarked
final class ContentKey {
    /** Only a value with heavy sharing has more composite parts, since a part counts once per path. */
    private static final int MOST_PARTS = 100_000;

    private static final ClassValue<Boolean> HAS_OWN_EQUALS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
            } catch (NoSuchMethodException e) {
                throw new LinkageError("every class has equals", e);
            }
        }
    };

    private static final ClassValue<Boolean> HAS_VARIABLE_FIELD = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return ObjectReflection.isReadable(type)
                    && ObjectReflection.of(type).canChange();
        }
    };

    private final Object type;
    private final @Nullable Object[] parts;

    private ContentKey(Object type, @Nullable Object[] parts) {
        this.type = type;
        this.parts = parts;
    }

    /** As {@link Content#key}. */
    static @Nullable Object of(@Nullable Object value) {
        return value == null || value instanceof Integer || value instanceof Boolean ? value : of(value, 0, new int[1]);
    }

    private static @Nullable Object of(@Nullable Object value, int depth, int[] counted) {
        if (value == null) {
            return null;
        }
        Shape.Kind kind = Shape.kindOf(value.getClass());
        if (kind == Shape.Kind.ATOM) {
            if (value instanceof Enum<?> && HAS_VARIABLE_FIELD.get(value.getClass())) {
                throw refused(value, "has a field that is not final");
            }
            return ofAtom(value);
        }
        if (kind == Shape.Kind.FOREIGN) {
            throw refused(value, "is not known to be immutable");
        }
        if (hasIdentity(value)) {
            throw refused(value, "does not override equals");
        }
        if (depth >= CompositeValues.DEEPEST_WITH_VARIABLES) {
            throw refused(value, "is nested deeper than " + CompositeValues.DEEPEST + ", perhaps in itself");
        }
        if (++counted[0] > MOST_PARTS) {
            throw refused(
                    value, "is one of more than " + MOST_PARTS + " in one value, perhaps the same again and again");
        }
        @Nullable Object[] parts = CompositeValues.of(value);
        for (int i = 0; i < parts.length; i++) {
            parts[i] = of(parts[i], depth + 1, counted);
        }
        return new ContentKey(typeOf(value), parts);
    }

    /** All that code can observe of a composite value, apart from its parts. */
    static Object typeOf(Object value) {
        return CollectionTraits.isOne(value) ? CollectionTraits.key(value) : value.getClass();
    }

    /** The {@code equals} of some atoms leaves something out, such as the bits of a NaN or the name of a host. */
    static Object ofAtom(Object atom) {
        if (atom instanceof Double number) {
            return Map.entry(Double.class, Double.doubleToRawLongBits(number));
        }
        if (atom instanceof Float number) {
            return Map.entry(Float.class, Float.floatToRawIntBits(number));
        }
        return Atom.of(atom.getClass()).isPresent() ? Map.entry(atom, Atom.text(atom)) : atom;
    }

    static boolean hasOwnEquals(Object object) {
        return HAS_OWN_EQUALS.get(object.getClass());
    }

    /** Whether code can tell the object from one with the same parts. No copy is made of it, since it is immutable. */
    static boolean hasIdentity(Object object) {
        return !hasOwnEquals(object) && Mutability.changeablePart(object) == null;
    }

    private static ProtocolException refused(Object value, String obstacle) {
        return new ProtocolException("a value of " + value.getClass().getName() + " in a state or a message " + obstacle
                + ", so states cannot be compared by value; use primitives, boxed numbers, enums, strings,"
                + " Pid, PidSet, Optional, and records, arrays and collections of these");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ContentKey that && type.equals(that.type) && Arrays.equals(parts, that.parts);
    }

    @Override
    public int hashCode() {
        return 31 * type.hashCode() + Arrays.hashCode(parts);
    }
}
