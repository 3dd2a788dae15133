package dev.earshot.specs.loading;

import dev.earshot.specs.Specification;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Resolves the {@code P} of {@code Specification<P>} through all generic supertypes of a class. */
@NullMarked
final class SpecifiedType {
    private SpecifiedType() {}

    /** The erasure of {@code P}: its bound if it stays a variable, and {@code Object} if the class is no specification. */
    static Class<?> of(Type type) {
        return of(type, Map.of());
    }

    /** @param below the erased arguments of the subtype that names this type */
    private static Class<?> of(Type type, Map<Type, Class<?>> below) {
        Map<Type, Class<?>> arguments = new HashMap<>();
        for (Type part = type; part instanceof ParameterizedType generic; part = generic.getOwnerType()) {
            Type[] variables = erased(generic, below).getTypeParameters();
            for (int i = 0; i < variables.length; i++) {
                arguments.put(variables[i], erased(generic.getActualTypeArguments()[i], below));
            }
        }
        Class<?> raw = erased(type, below);
        if (raw == Specification.class) {
            return erased(raw.getTypeParameters()[0], arguments);
        }
        return Stream.concat(Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
                .filter(parent -> Specification.class.isAssignableFrom(erased(parent, arguments)))
                .findFirst()
                .<Class<?>>map(parent -> of(parent, arguments))
                .orElse(Object.class);
    }

    private static Class<?> erased(Type type, Map<Type, Class<?>> arguments) {
        if (type instanceof TypeVariable<?> variable) {
            Class<?> argument = arguments.get(variable);
            return argument != null ? argument : erased(variable.getBounds()[0], arguments);
        }
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> known ? known : Object.class;
    }
}
