package dev.earshot.verifier.resolution;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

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
                methods.computeIfAbsent(type, Members::declaredMethods).get(key));
    }

    /** The method, unless it is private or static. */
    Optional<Method> inheritable(Class<?> type, Key key) {
        return method(type, key).filter(method -> !isPrivate(method) && !isStatic(method));
    }

    Optional<Field> field(Class<?> type, Key key) {
        return Optional.ofNullable(
                fields.computeIfAbsent(type, Members::declaredFields).get(key));
    }

    private static Map<Key, Method> declaredMethods(Class<?> type) {
        try {
            Map<Key, Method> declared = new LinkedHashMap<>();
            for (Method method : type.getDeclaredMethods()) {
                declared.put(key(method), method);
            }
            return declared;
        } catch (LinkageError e) {
            throw missing(type, e);
        }
    }

    private static Map<Key, Field> declaredFields(Class<?> type) {
        try {
            Map<Key, Field> declared = new LinkedHashMap<>();
            for (Field field : type.getDeclaredFields()) {
                declared.put(new Key(field.getName(), field.getType().descriptorString()), field);
            }
            return declared;
        } catch (LinkageError e) {
            throw missing(type, e);
        }
    }

    private static Unresolved missing(Class<?> type, LinkageError e) {
        return new Unresolved("class " + type.getName() + " needs a class that cannot be loaded (" + e.getMessage()
                + "); put it on the class path");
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
