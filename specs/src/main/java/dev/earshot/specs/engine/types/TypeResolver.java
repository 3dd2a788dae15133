package dev.earshot.specs.engine.types;

import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.TypeVariable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Resolves the types that a process class declares or inherits: of its fields, input, output and messages. */
public final class TypeResolver {
    private final Class<?> type;
    private final Map<TypeVariable<?>, ValueType> bindings;

    TypeResolver(Class<?> type, Map<TypeVariable<?>, ValueType> known) {
        this.type = type;
        bindings = new HashMap<>(known);
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            if (c.getGenericSuperclass() instanceof ParameterizedType generic) {
                bindings.putAll(ValueType.of(generic, bindings).bindings());
            }
        }
    }

    /** The scope of a process class whose own type variables stay open. */
    public static TypeResolver of(Class<?> process) {
        return new TypeResolver(process, Map.of());
    }

    /** The scope of a process class whose own type variables all stand for these values. */
    public static TypeResolver of(Class<?> process, Class<?> values) {
        Map<TypeVariable<?>, ValueType> own = new HashMap<>();
        for (TypeVariable<?> variable : process.getTypeParameters()) {
            own.put(variable, ValueType.of(values));
        }
        return new TypeResolver(process, own);
    }

    /** The scope of the class of a type, with its arguments. */
    public static TypeResolver of(ValueType type) {
        return new TypeResolver(type.raw(), type.bindings());
    }

    /** What a type variable of a superclass stands for. */
    public ValueType argument(TypeVariable<?> variable) {
        return ValueType.of(variable, bindings);
    }

    /**
     * Whether it is a type variable of the algorithm, whose code can only compare such values and pass them on. A
     * subclass of a raw type could make them, and another bound than {@code Comparable} could have methods that change
     * them.
     */
    public boolean isOpaque(ValueType candidate) {
        return candidate.kind() == ValueKind.VARIABLE
                && candidate.variable().getGenericDeclaration() instanceof Class<?> owner
                && RoundProcess.class.isAssignableFrom(owner)
                && (owner == type || !owner.isAssignableFrom(type))
                && Stream.of(candidate.variable().getBounds())
                        .map(bound -> ValueType.of(bound).raw())
                        .allMatch(bound -> bound == Object.class || bound == Comparable.class);
    }

    /** The type of a field of the process. */
    public ValueType field(Field field) {
        return ValueType.of(field.getGenericType(), bindings);
    }

    /** The type of inputs. */
    public ValueType input() {
        return ValueType.of(RoundProcess.class.getTypeParameters()[0], bindings);
    }

    /** The type of outputs. */
    public ValueType output() {
        return ValueType.of(RoundProcess.class.getTypeParameters()[1], bindings);
    }

    /** Whether the input, the output or the messages of one of these rounds are {@linkplain ValueType#isMutable mutable}. */
    public boolean exchangesMutable(List<Class<?>> rounds) {
        boolean mutable = input().isMutable() || output().isMutable();
        for (Class<?> round : rounds) {
            mutable |= message(round).isMutable();
        }
        return mutable;
    }

    /** The type of the messages of a round of the process. */
    public ValueType message(Class<?> round) {
        return ValueType.of(Round.class.getTypeParameters()[0], new TypeResolver(round, bindings).bindings);
    }
}
