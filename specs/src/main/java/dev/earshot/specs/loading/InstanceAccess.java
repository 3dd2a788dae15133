package dev.earshot.specs.loading;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether code takes an instance of a specification, and so may check it with {@code Protocol.of}. It follows no
 * calls. The specification's <i>own</i> classes are itself and those within it.
 */
@NullMarked
final class InstanceAccess {
    /** How the descriptor of {@code Protocol.of} ends. */
    private static final String MAKES_PROTOCOL = ")Ldev/earshot/specs/lockstep/Protocol;";

    private InstanceAccess() {}

    /**
     * Whether another class makes or runs it, or uses a member that gives an instance. Any class that names it and makes
     * a protocol counts too, and so does an own class that names it and has a method {@code main}.
     *
     * @param pools the classes that may use it, by name, with its own
     */
    static boolean isTaken(Class<?> type, Map<String, ConstantPool> pools) {
        List<Class<?>> own = pools.keySet().stream()
                .filter(name -> isOwn(name, type))
                .flatMap(name -> UnusedSpecifications.load(name, type).stream())
                .toList();
        return pools.values().stream()
                .anyMatch(pool -> mayCheck(pool, type) || (!isOwn(pool.name(), type) && takes(pool, type, own)));
    }

    /** An algorithm may be nested in a specification, and is then a user like any other. */
    private static boolean isOwn(String name, Class<?> type) {
        if (!name.startsWith(type.getName() + "$")) {
            return name.equals(type.getName());
        }
        return UnusedSpecifications.load(name, type)
                        .filter(RoundProcess.class::isAssignableFrom)
                        .isEmpty()
                && isOwn(name.substring(0, name.lastIndexOf('$')), type);
    }

    private static boolean mayCheck(ConstantPool user, Class<?> type) {
        boolean isOwnMain = isOwn(user.name(), type)
                && UnusedSpecifications.load(user.name(), type).stream()
                        .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                        .anyMatch(method -> method.getName().equals("main"));
        return (isOwnMain || user.mentions(MAKES_PROTOCOL))
                && user.used().contains(type.getName().replace('.', '/'));
    }

    private static boolean takes(ConstantPool user, Class<?> type, List<Class<?>> own) {
        return UnusedSpecifications.calls(user, type)
                || own.stream().anyMatch(owner -> givers(owner).anyMatch(member -> user.refersTo(owner, member)));
    }

    /** The names of the fields and methods whose type may hold a specification. */
    private static Stream<String> givers(Class<?> owner) {
        return Stream.concat(
                Stream.of(owner.getDeclaredFields())
                        .filter(field -> mayHold(field.getGenericType()))
                        .map(Field::getName),
                Stream.of(owner.getDeclaredMethods())
                        .filter(method -> mayHold(method.getGenericReturnType()))
                        .map(Method::getName));
    }

    private static boolean mayHold(Type type) {
        if (type instanceof ParameterizedType generic) {
            return mayHold(generic.getRawType())
                    || Stream.of(generic.getActualTypeArguments()).anyMatch(InstanceAccess::mayHold);
        }
        if (type instanceof Class<?> known) {
            return known.isArray() ? mayHold(known.getComponentType()) : Specification.class.isAssignableFrom(known);
        }
        return type instanceof WildcardType wildcard && mayHold(wildcard.getUpperBounds()[0]);
    }
}
