package dev.earshot.specs.engine.loading;

import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the type variables of all supertypes of a type stand for. A meaning is a list of erased bounds. */
final class TypeBindings {
    private final Map<Type, List<Class<?>>> meanings = new HashMap<>();

    TypeBindings(Type type) {
        bind(type);
    }

    private void bind(Type type) {
        for (Type part = type; part instanceof ParameterizedType generic; part = generic.getOwnerType()) {
            Type[] variables = ((Class<?>) generic.getRawType()).getTypeParameters();
            for (int i = 0; i < variables.length; i++) {
                meanings.putIfAbsent(variables[i], bounds(generic.getActualTypeArguments()[i]));
            }
        }
        for (Class<?> raw : bounds(type)) {
            Stream.concat(Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
                    .forEach(this::bind);
        }
    }

    /** The class that the type stands for, or the bounds of a variable or wildcard. */
    List<Class<?>> bounds(Type type) {
        if (type instanceof TypeVariable<?> variable) {
            List<Class<?>> meaning = meanings.get(variable);
            return meaning != null ? meaning : boundsOfAll(variable.getBounds());
        } else if (type instanceof WildcardType wildcard) {
            Type[] lower = wildcard.getLowerBounds();
            return boundsOfAll(lower.length > 0 ? lower : wildcard.getUpperBounds());
        }
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return List.of(raw instanceof Class<?> known ? known : Object.class);
    }

    private List<Class<?>> boundsOfAll(Type[] types) {
        return Stream.of(types).flatMap(it -> bounds(it).stream()).toList();
    }

    /** The meaning of {@code P} if the type is a {@code Spec<P>} or a {@code Specification<P>}; none if it is raw. */
    static List<Class<?>> subjectOf(Type type) {
        Map<Type, List<Class<?>>> meanings = new TypeBindings(type).meanings;
        return meanings.getOrDefault(
                Spec.class.getTypeParameters()[0],
                meanings.getOrDefault(Specification.class.getTypeParameters()[0], List.of()));
    }

    /** The same for the first such type within a type, as in {@code List<Consumer<Spec<P>>>}. */
    static List<Class<?>> subjectWithin(Type type) {
        List<Class<?>> own = subjectOf(type);
        if (!own.isEmpty()) {
            return own;
        }
        return partsOf(type)
                .map(TypeBindings::subjectWithin)
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static Stream<Type> partsOf(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments());
        } else if (type instanceof GenericArrayType array) {
            return Stream.of(array.getGenericComponentType());
        } else if (type instanceof WildcardType wildcard) {
            return Stream.concat(Stream.of(wildcard.getLowerBounds()), Stream.of(wildcard.getUpperBounds()));
        }
        return type instanceof Class<?> known ? Stream.ofNullable(known.getComponentType()) : Stream.empty();
    }
}
