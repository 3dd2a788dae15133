package dev.earshot.specs.loading;

import dev.earshot.specs.types.ObjectReflection;
import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The author's methods that a lambda or an anonymous class may run, and the fields that these may read.
 *
 * @param fields the names of the fields
 */
@NullMarked
record ReachedMembers(Set<Methods> methods, Set<String> fields) {
    private static final String CONSTRUCTOR = "<init>";

    /** All methods of one name in a class. */
    record Methods(Class<?> owner, String name) {
        private boolean exist() {
            return Stream.of(owner.getDeclaredMethods()).map(Method::getName).anyMatch(name::equals);
        }
    }

    /** @param captured the class of an object that the lambda has captured, whose methods may override the called ones */
    static ReachedMembers of(SerializedLambda lambda, Class<?> captured) throws IOException {
        return from(targets(lambda.getImplClass().replace('/', '.'), lambda.getImplMethodName(), captured), captured);
    }

    /** @param captured the class of an object that an instance of the anonymous class has captured */
    static ReachedMembers of(Class<?> anonymous, Class<?> captured) throws IOException {
        return from(methodsOf(anonymous), captured);
    }

    private static ReachedMembers from(List<Methods> entries, Class<?> captured) throws IOException {
        Set<String> fields = new HashSet<>();
        Set<Methods> seen = new HashSet<>();
        Deque<Methods> open = new ArrayDeque<>(entries);
        while (!open.isEmpty()) {
            Methods next = open.remove();
            if (!seen.add(next)) {
                continue;
            }
            ConstantPool pool = UnusedSpecifications.poolOf(next.owner())
                    .orElseThrow(() -> new IOException("no class file of " + next.owner()));
            for (ConstantPool.Use use : pool.usesIn(next.name())) {
                if (use.isField()) {
                    fields.add(use.name());
                    continue;
                }
                open.addAll(targets(use.owner(), use.name(), captured));
                if (use.name().equals(CONSTRUCTOR)) {
                    // an anonymous class is made to be called through its interface
                    UnusedSpecifications.load(use.owner(), captured)
                            .filter(Class::isAnonymousClass)
                            .ifPresent(made -> open.addAll(methodsOf(made)));
                }
            }
        }
        return new ReachedMembers(seen.stream().filter(Methods::exist).collect(Collectors.toSet()), fields);
    }

    /** The methods that a class declares, or inherits from the author's types. */
    private static List<Methods> methodsOf(Class<?> type) {
        return SpecificationLookup.hierarchy(type).stream()
                .filter(owner -> !ObjectReflection.isOfJdk(owner))
                .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
                .map(method -> new Methods(method.getDeclaringClass(), method.getName()))
                .toList();
    }

    /** What a call may run: a method that the named class or the captured one declares or inherits. */
    private static List<Methods> targets(String owner, String name, Class<?> captured) {
        return Stream.concat(UnusedSpecifications.load(owner, captured).stream(), Stream.of(captured))
                .flatMap(type -> SpecificationLookup.hierarchy(type).stream())
                .filter(type -> !ObjectReflection.isOfJdk(type))
                .map(type -> new Methods(type, name))
                .toList();
    }
}
