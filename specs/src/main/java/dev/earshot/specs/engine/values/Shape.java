package dev.earshot.specs.engine.values;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.util.Optional;

/**
 * What the values of one type are made of. A type is a type of values exactly if it has a shape. Immutable once it is
 * derived.
 *
 * <p>For example, {@code Map<Integer, Vote>} is a container of an atom and a product. If {@code Vote} is a record of
 * numbers, both parts are {@linkplain #isFixed fixed}, and a clone of the map is a deep copy.
 *
 * <p>{@link CompositeValues} takes a value apart, and makes a like one. Copies, comparisons, keys, aliases and texts are
 * written on that traversal.
 */
public final class Shape {
    /** The kinds of shapes. */
    public enum Kind {
        /** Immutable and without parts: numbers, strings, enums, processes, and each {@link Atom}. */
        ATOM,
        /** A record, a helper object, an option or a {@code PidMap}. */
        PRODUCT,
        /** An array, or a collection or map with {@link CollectionTraits}. */
        CONTAINER,
        /** A declared type whose values have several classes. The class of each gives its shape. */
        OPEN,
        /** No value. */
        FOREIGN
    }

    /** The shape of a place of which no type is known. */
    static final Shape ANY = new Shape(Kind.OPEN, Object.class);

    private static final ClassValue<Kind> KINDS = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            if (type == Object.class || Atom.of(type).isPresent()) {
                return Kind.ATOM;
            }
            return switch (ValueKind.of(type)) {
                case RECORD, OBJECT, OPTIONAL, OPTIONAL_NUMBER, PID_MAP -> Kind.PRODUCT;
                case LIST, SET, MAP, COLLECTION, ARRAY -> Kind.CONTAINER;
                case OTHER, SEALED, VARIABLE -> CollectionTraits.isKnown(type) ? Kind.CONTAINER : Kind.FOREIGN;
                default -> Kind.ATOM;
            };
        }
    };

    private static final ClassValue<Shape> OF_CLASS = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return ShapeDerivation.ofClass(type);
        }
    };

    final Kind kind;
    final Class<?> raw;
    /** The components, the elements, or the keys and values. Of an open shape, the subtypes that are known. */
    Shape[] parts = {};
    /** Whether the type alone shows that nothing in a value can change. */
    boolean isImmutable;

    boolean isFixed;

    Shape(Kind kind, Class<?> raw) {
        this.kind = kind;
        this.raw = raw;
    }

    /**
     * The shape of a field, a message, an input or an output of the process with this scope. An algorithm cannot change
     * the values of its own type variables, so they count as fixed. They are copied where they enter and leave it.
     *
     * @param place names what has the type, for the error
     * @throws ProtocolException if it is no type of values
     */
    public static Shape declared(ValueType type, TypeResolver scope, String place) {
        ShapeDerivation derivation = new ShapeDerivation(type, scope);
        Optional<Class<?>> foreign = derivation.foreign();
        if (foreign.isPresent()) {
            throw shareable(place, foreign.get().getTypeName());
        }
        return derivation.shape();
    }

    /** Whether it is a type of values. */
    public static boolean exists(ValueType type) {
        return new ShapeDerivation(type, null).foreign().isEmpty();
    }

    /** The refusal of a place that holds what is neither immutable nor copied. */
    public static ProtocolException shareable(String place, String what) {
        return new ProtocolException(
                place + ": " + what
                        + " could be shared between processes or states; use numbers, strings, enums, Pid, PidSet, the algorithm's"
                        + " value type, or a declared record, helper class, array, List, Set, Map, Optional, PidMap or Slots of these");
    }

    /** The kind of the objects of exactly this class; never {@link Kind#OPEN}. */
    public static Kind kindOf(Class<?> type) {
        return KINDS.get(type);
    }

    /** The shape that the class of a value gives. */
    static Shape of(Object value) {
        return OF_CLASS.get(value.getClass());
    }

    /** Whether parts of a product of this class can be replaced, or it belongs to one process. */
    static boolean isChangingProduct(Class<?> type) {
        return ValueKind.of(type) == ValueKind.OBJECT
                && ObjectReflection.of(type).canChange();
    }

    /** Whether its values are immutable and of bounded depth, so that no traversal need enter them. */
    public boolean isFixed() {
        return isFixed;
    }

    /** The shape of a value in a place with this shape. Type arguments are kept where the class is the declared one. */
    Shape holding(Object value) {
        if (kind == Kind.OPEN) {
            for (Shape subtype : parts) {
                if (subtype.raw.isInstance(value)) {
                    return subtype.holding(value);
                }
            }
            return of(value);
        }
        boolean isAsDeclared = kind == Kind.CONTAINER ? kindOf(value.getClass()) == kind : raw == value.getClass();
        return isAsDeclared ? this : of(value);
    }

    /** The shape of the place of a part, by its index in {@link CompositeValues#of}. */
    Shape part(int index) {
        return parts[index % parts.length];
    }

    /** Whether it is a container whose elements, or keys and values, are fixed. */
    boolean isFlat() {
        return kind == Kind.CONTAINER && parts[0].isFixed && parts[parts.length - 1].isFixed;
    }
}
