package dev.earshot.specs.lockstep;

import dev.earshot.specs.api.Internal;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.HashMap;
import java.util.Map;

/**
 * What type variables stand for.
 *
 * @hidden
 */
@Internal
public final class TypeArguments {
    private TypeArguments() {}

    /** The type arguments that a class gives to its superclasses: other types, or variables of the class itself. */
    public static Map<TypeVariable<?>, Type> of(Class<?> type) {
        Map<TypeVariable<?>, Type> known = new HashMap<>();
        for (Class<?> c = type; c.getSuperclass() != null; c = c.getSuperclass()) {
            if (c.getGenericSuperclass() instanceof ParameterizedType generic) {
                add(generic, known);
            }
        }
        return known;
    }

    /** Adds the type arguments given to the class of the type. */
    public static void add(ParameterizedType generic, Map<TypeVariable<?>, Type> known) {
        TypeVariable<?>[] variables = ((Class<?>) generic.getRawType()).getTypeParameters();
        for (int i = 0; i < variables.length; i++) {
            known.put(variables[i], resolved(generic.getActualTypeArguments()[i], known));
        }
    }

    /** The type, or what it stands for if it is a variable that is known. */
    public static Type resolved(Type type, Map<TypeVariable<?>, Type> known) {
        return type instanceof TypeVariable<?> variable ? known.getOrDefault(variable, variable) : type;
    }
}
