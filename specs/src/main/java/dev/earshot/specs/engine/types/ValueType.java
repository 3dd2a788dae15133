package dev.earshot.specs.engine.types;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A type of values, with its type arguments resolved. A wildcard stands for its upper bound, and a raw type has its own
 * type variables as arguments. Immutable.
 *
 * <p>Components and alternatives are resolved on demand, so a type may hold itself. Code that descends into a type
 * without a value to guide it asks {@link TypePath#recursion} first.
 */
public final class ValueType {
    /** A type that is written with more names than this is taken to come from one that expands without end. */
    private static final int LARGEST = 200;

    /** A component of a record. */
    public record Component(String name, ValueType type) {}

    private final Class<?> raw;
    private final @Nullable TypeVariable<?> variable;
    private final List<ValueType> arguments;
    private final ValueKind kind;
    private final int size;
    private final int hash;
    /** Resolved on first use; a race only resolves them twice. */
    private @Nullable List<Component> components;

    private ValueType(Class<?> raw, @Nullable TypeVariable<?> variable, List<ValueType> arguments) {
        this.raw = raw;
        this.variable = variable;
        this.arguments = arguments;
        this.kind = variable == null ? ValueKind.of(raw) : ValueKind.VARIABLE;
        this.size = Math.min(
                LARGEST + 1, 1 + arguments.stream().mapToInt(it -> it.size).sum());
        this.hash = Objects.hash(raw, variable, arguments);
    }

    /** The type as it is declared, with all its type variables open. */
    public static ValueType of(Type type) {
        return of(type, Map.of());
    }

    static ValueType of(Type type, Map<TypeVariable<?>, ValueType> bindings) {
        if (type instanceof TypeVariable<?> open) {
            ValueType bound = bindings.get(open);
            return bound == null ? new ValueType(erased(open), open, List.of()) : bound;
        }
        if (type instanceof WildcardType wildcard) {
            return of(wildcard.getUpperBounds()[0], bindings);
        }
        Class<?> raw = erased(type);
        if (raw.isArray()) {
            Type element =
                    type instanceof GenericArrayType array ? array.getGenericComponentType() : raw.getComponentType();
            return new ValueType(raw, null, List.of(of(element, bindings)));
        }
        List<ValueType> arguments = type instanceof ParameterizedType generic
                ? all(generic.getActualTypeArguments(), bindings)
                : all(raw.getTypeParameters(), Map.of());
        return new ValueType(raw, null, arguments);
    }

    private static List<ValueType> all(Type[] types, Map<TypeVariable<?>, ValueType> bindings) {
        return Arrays.stream(types).map(type -> of(type, bindings)).toList();
    }

    private static Class<?> erased(Type type) {
        if (type instanceof ParameterizedType generic) {
            return erased(generic.getRawType());
        }
        if (type instanceof GenericArrayType array) {
            return erased(array.getGenericComponentType()).arrayType();
        }
        return type instanceof TypeVariable<?> open ? erased(open.getBounds()[0]) : (Class<?>) type;
    }

    /** The kind, which says which of the other methods apply. */
    public ValueKind kind() {
        return kind;
    }

    /** The erasure; of a type variable, that of its first bound. */
    public Class<?> raw() {
        return raw;
    }

    /** The type variable that this is; for {@link ValueKind#VARIABLE} only. */
    public TypeVariable<?> variable() {
        return Objects.requireNonNull(variable, "not a type variable");
    }

    /** One argument for each type parameter of the class; of an array, the type of its elements. */
    public List<ValueType> arguments() {
        return arguments;
    }

    /** What an option, a collection, an array or a map of processes holds. */
    public ValueType content() {
        if (kind == ValueKind.OPTIONAL_NUMBER) {
            return of(raw == OptionalInt.class ? int.class : raw == OptionalLong.class ? long.class : double.class);
        }
        return arguments.get(0);
    }

    /**
     * Whether it names a collection, an array or an object that can change. Stored formats depend on this rule: it says
     * which final fields are state, and which form of a collection is implied. What is copied follows from its shape.
     */
    public boolean isMutable() {
        return !raw.isPrimitive()
                && TypePath.of(this).firstNamed(ValueType::canChange).isPresent();
    }

    /** Whether {@code equals} tells a value from its copy, as it does for an array and for what holds one. */
    public boolean comparesIdentity() {
        return comparesIdentity(TypePath.of(this), new HashSet<>());
    }

    private static boolean comparesIdentity(TypePath place, Set<ValueType> seen) {
        ValueType type = place.type();
        if (type.kind == ValueKind.ARRAY || type.raw == ArrayDeque.class || type.raw == PriorityQueue.class) {
            return true;
        }
        if (type.kind == ValueKind.OBJECT || type.kind == ValueKind.RECORD) {
            try {
                Method equals = type.raw.getMethod("equals", Object.class);
                // the method that the compiler writes for a record is final
                if (type.kind == ValueKind.OBJECT || !Modifier.isFinal(equals.getModifiers())) {
                    return equals.getDeclaringClass() == Object.class;
                }
            } catch (NoSuchMethodException e) {
                throw new LinkageError("every class has equals", e);
            }
        }
        return seen.add(type)
                && !place.expands()
                && place.parts().stream().anyMatch(part -> comparesIdentity(part, seen));
    }

    private boolean canChange() {
        return kind.isContainer()
                || (kind == ValueKind.OBJECT && ObjectReflection.of(raw).canChange());
    }

    /** Whether the class has type parameters and is used without arguments. */
    public boolean isRaw() {
        return !arguments.isEmpty() && kind != ValueKind.ARRAY && equals(of(raw));
    }

    /** The constants in their order, which may be none; for {@link ValueKind#ENUM} only. */
    public List<Enum<?>> constants() {
        Class<?> declaring = raw.isEnum() ? raw : raw.getSuperclass();
        return Arrays.stream(declaring.getEnumConstants())
                .<Enum<?>>map(constant -> (Enum<?>) constant)
                .toList();
    }

    /** The components in their order; for {@link ValueKind#RECORD} and {@link ValueKind#OBJECT} only. */
    public List<Component> components() {
        List<Component> known = components;
        if (known == null) {
            Map<TypeVariable<?>, ValueType> bindings = bindings();
            known = kind == ValueKind.OBJECT
                    ? ObjectReflection.of(raw).components(new TypeResolver(raw, bindings))
                    : Arrays.stream(raw.getRecordComponents())
                            .map(each -> new Component(each.getName(), of(each.getGenericType(), bindings)))
                            .toList();
            components = known;
        }
        return known;
    }

    /** What the type parameters of the class stand for. */
    Map<TypeVariable<?>, ValueType> bindings() {
        Map<TypeVariable<?>, ValueType> bindings = new HashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            bindings.put(raw.getTypeParameters()[i], arguments.get(i));
        }
        return bindings;
    }

    /** The permitted subtypes in their order, with the arguments that follow from these; for {@link ValueKind#SEALED} only. */
    public List<ValueType> permitted() {
        return Arrays.stream(raw.getPermittedSubclasses()).map(this::subtype).toList();
    }

    private ValueType subtype(Class<?> subclass) {
        List<Type> parents = new ArrayList<>(List.of(subclass.getGenericInterfaces()));
        parents.add(subclass.getGenericSuperclass());
        Map<TypeVariable<?>, ValueType> bindings = new HashMap<>();
        for (Type parent : parents) {
            if (parent instanceof ParameterizedType) {
                of(parent).match(this, bindings);
            }
        }
        return new ValueType(subclass, null, all(subclass.getTypeParameters(), bindings));
    }

    /** Binds the variables of this type to what stands in their places in the other. */
    private void match(ValueType other, Map<TypeVariable<?>, ValueType> bindings) {
        if (variable != null) {
            bindings.put(variable, other);
        } else if (raw == other.raw) {
            for (int i = 0; i < other.arguments.size(); i++) {
                arguments.get(i).match(other.arguments.get(i), bindings);
            }
        }
    }

    /** The subtypes that are not sealed themselves, each once and in their order; for {@link ValueKind#SEALED} only. */
    public List<ValueType> alternatives() {
        Set<ValueType> found = new LinkedHashSet<>();
        for (ValueType subtype : permitted()) {
            found.addAll(subtype.kind == ValueKind.SEALED ? subtype.alternatives() : List.of(subtype));
        }
        return List.copyOf(found);
    }

    /** Whether the arguments have grown as only those of a type like {@code Nest<T>(Nest<Pair<T>> rest)} do. */
    boolean isOvergrown() {
        return size > LARGEST;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof ValueType type
                        && hash == type.hash
                        && raw == type.raw
                        && Objects.equals(variable, type.variable)
                        && arguments.equals(type.arguments));
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** The type as Java writes it, with qualified names. */
    @Override
    public String toString() {
        if (variable != null) {
            return variable.getName();
        }
        if (kind == ValueKind.ARRAY && !isOvergrown()) {
            return content() + "[]";
        }
        return arguments.isEmpty() || isOvergrown() || isRaw()
                ? raw.getTypeName()
                : arguments.stream()
                        .map(ValueType::toString)
                        .collect(Collectors.joining(", ", raw.getTypeName() + "<", ">"));
    }
}
