package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.loading.MethodBody;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the methods of an object that code whose instructions do not count may call, such as {@code compareTo}. */
final class Callbacks {
    /** The types of the JDK that add nothing to {@link #COMMON}. Others gain methods from one JDK to the next. */
    private static final Set<String> PLAIN = Set.of(
            "java.lang.Object",
            "java.lang.Record",
            "java.lang.Enum",
            "java.lang.Comparable",
            "java.lang.Cloneable",
            "java.io.Serializable");

    private static final List<String> COMMON = List.of(
            "equals(Ljava/lang/Object;)Z",
            "hashCode()I",
            "toString()Ljava/lang/String;",
            "compareTo(Ljava/lang/Object;)I",
            "clone()Ljava/lang/Object;");

    private static final String ENOUGH = "enough(Ldev/earshot/specs/Mailbox;)Z";

    private Callbacks() {}

    /** Their names with descriptors. Claims and {@code enough} are left out, since they change no result. */
    static SortedSet<String> of(Class<?> type) {
        SortedSet<String> signatures = new TreeSet<>(COMMON);
        List<Class<?>> lineage = AuthorsClass.lineage(type);
        for (Class<?> above : lineage) {
            if (AuthorsClass.isOfEarshot(above)) {
                addOverridable(above, signatures);
            } else if (AuthorsClass.of(above).isEmpty() && !PLAIN.contains(above.getName())) {
                lineage.stream()
                        .flatMap(each -> AuthorsClass.of(each).stream())
                        .flatMap(each -> each.body().methods().values().stream())
                        .filter(Callbacks::mayOverride)
                        .forEach(method -> signatures.add(method.name() + method.descriptor()));
            }
        }
        signatures.removeIf(Callbacks::changesNoResult);
        return signatures;
    }

    /** Whether the method with this name and descriptor states claims, or is {@code enough}. */
    static boolean changesNoResult(String signature) {
        return signature.equals(ENOUGH) || ClaimTypes.occurIn(signature);
    }

    private static boolean mayOverride(MethodBody method) {
        return (method.access() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                && !Modifier.isStatic(method.access())
                && !method.name().equals("<init>");
    }

    private static void addOverridable(Class<?> type, Set<String> signatures) {
        for (Method method : type.getDeclaredMethods()) {
            if ((method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE | Modifier.FINAL)) == 0) {
                signatures.add(signature(method.getName(), method.getReturnType(), method.getParameterTypes()));
            }
        }
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(above -> !PLAIN.contains(above.getName()))
                .forEach(above -> addOverridable(above, signatures));
    }

    /** As in {@code size()I}. */
    static String signature(String name, Class<?> result, Class<?>... parameters) {
        return name + MethodType.methodType(result, parameters).toMethodDescriptorString();
    }
}
