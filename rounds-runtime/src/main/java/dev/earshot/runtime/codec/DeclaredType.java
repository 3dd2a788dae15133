package dev.earshot.runtime.codec;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A type without variables.
 *
 * @param raw its class
 * @param arguments one for each type parameter of the class
 */
record DeclaredType(Class<?> raw, List<DeclaredType> arguments) {
    static DeclaredType of(Class<?> raw) {
        return new DeclaredType(raw, List.of());
    }

    /** What the type is where its variables stand for these. */
    static DeclaredType of(Type type, Map<TypeVariable<?>, DeclaredType> bindings) {
        if (type instanceof Class<?> known) {
            if (known.getTypeParameters().length > 0) {
                throw new ProtocolException(known.getName()
                        + " is used without its type arguments, so that it is not known what is sent; give them");
            }
            return of(known);
        }
        if (type instanceof ParameterizedType generic) {
            List<DeclaredType> arguments = new ArrayList<>();
            for (Type argument : generic.getActualTypeArguments()) {
                arguments.add(of(argument, bindings));
            }
            return new DeclaredType((Class<?>) generic.getRawType(), arguments);
        }
        if (type instanceof TypeVariable<?> variable && bindings.containsKey(variable)) {
            return bindings.get(variable);
        }
        if (type instanceof WildcardType wildcard) {
            return of(wildcard.getUpperBounds()[0], bindings);
        }
        throw new ProtocolException("it is not known what values " + type.getTypeName() + " has");
    }

    /** What the type variables of an algorithm stand for, where its own stand for these values. */
    static Map<TypeVariable<?>, DeclaredType> bindings(Protocol<?> protocol, Class<?> values) {
        Map<TypeVariable<?>, DeclaredType> bindings = new HashMap<>();
        for (TypeVariable<?> variable : protocol.type().getTypeParameters()) {
            bindings.put(variable, of(values));
        }
        return inherited(protocol.type(), RoundProcess.class, bindings);
    }

    /** What the type parameters of its class stand for. */
    Map<TypeVariable<?>, DeclaredType> bindings() {
        Map<TypeVariable<?>, DeclaredType> bindings = new HashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            bindings.put(raw.getTypeParameters()[i], arguments.get(i));
        }
        return bindings;
    }

    /**
     * What the variables of a class stand for, and those of its superclasses up to this one.
     *
     * @param bindings what is known already; added to
     * @return what the first type argument of the last superclass is
     */
    static Map<TypeVariable<?>, DeclaredType> inherited(
            Class<?> type, Class<?> last, Map<TypeVariable<?>, DeclaredType> bindings) {
        for (Class<?> c = type; c != last; c = c.getSuperclass()) {
            if (c.getGenericSuperclass() instanceof ParameterizedType generic) {
                TypeVariable<?>[] variables = c.getSuperclass().getTypeParameters();
                for (int i = 0; i < variables.length; i++) {
                    bindings.put(variables[i], of(generic.getActualTypeArguments()[i], bindings));
                }
            }
        }
        return bindings;
    }

    /** This type as one of the classes that a sealed type permits. */
    DeclaredType permitted(Class<?> subclass) {
        Map<TypeVariable<?>, DeclaredType> bindings = new HashMap<>();
        List<Type> supers = new ArrayList<>(List.of(subclass.getGenericInterfaces()));
        if (subclass.getGenericSuperclass() != null) {
            supers.add(subclass.getGenericSuperclass());
        }
        for (Type each : supers) {
            if (each instanceof ParameterizedType generic && generic.getRawType() == raw) {
                for (int i = 0; i < arguments.size(); i++) {
                    if (generic.getActualTypeArguments()[i] instanceof TypeVariable<?> variable) {
                        bindings.put(variable, arguments.get(i));
                    }
                }
            }
        }
        List<DeclaredType> own = new ArrayList<>();
        for (TypeVariable<?> variable : subclass.getTypeParameters()) {
            own.add(of(variable, bindings));
        }
        return new DeclaredType(subclass, own);
    }

    @Override
    public String toString() {
        return raw.getName() + (arguments.isEmpty() ? "" : arguments.toString());
    }
}
