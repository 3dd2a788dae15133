package dev.earshot.verifier.bytecode.resolution;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What loaded classes declare, each class looked at once. */
final class Members {
    /** A name with a descriptor, as instructions have it. */
    record Key(String name, String descriptor) {}

    private final Map<Class<?>, Map<Key, Method>> methods = new HashMap<>();
    private final Map<Class<?>, Map<Key, Field>> fields = new HashMap<>();

    static Key key(Method method) {
        return new Key(
                method.getName(),
                MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .toMethodDescriptorString());
    }

    Optional<Method> method(Class<?> type, Key key) {
        return Optional.ofNullable(
                methods.computeIfAbsent(type, it -> declared(it, it::getDeclaredMethods, Members::key))
                        .get(key));
    }

    /** The method, unless it is private or static. */
    Optional<Method> inheritable(Class<?> type, Key key) {
        return method(type, key).filter(method -> !isPrivate(method) && !isStatic(method));
    }

    Optional<Field> field(Class<?> type, Key key) {
        return Optional.ofNullable(fields.computeIfAbsent(type, it -> declared(it, it::getDeclaredFields, Members::key))
                .get(key));
    }

    private static Key key(Field field) {
        return new Key(field.getName(), field.getType().descriptorString());
    }

    private static <M> Map<Key, M> declared(Class<?> type, Supplier<M[]> members, Function<M, Key> key) {
        try {
            return Stream.of(members.get()).collect(Collectors.toMap(key, member -> member));
        } catch (LinkageError e) {
            throw new Unresolved("class " + type.getName() + " needs a class that cannot be loaded (" + e.getMessage()
                    + "); put it on the class path");
        }
    }

    static boolean isPrivate(Member member) {
        return Modifier.isPrivate(member.getModifiers());
    }

    static boolean isStatic(Member member) {
        return Modifier.isStatic(member.getModifiers());
    }

    static boolean isAbstract(Member member) {
        return Modifier.isAbstract(member.getModifiers());
    }

    /** Visible in its run-time package only. */
    static boolean isPackagePrivate(Member member) {
        int seen = Modifier.PUBLIC | Modifier.PROTECTED | Modifier.PRIVATE;
        return (member.getModifiers() & seen) == 0;
    }
}
