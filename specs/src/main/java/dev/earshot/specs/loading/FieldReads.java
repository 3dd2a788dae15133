package dev.earshot.specs.loading;

import dev.earshot.specs.types.ObjectReflection;
import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the fields that a lambda may read, in its own code and in the author's methods and lambdas that this reaches. */
@NullMarked
final class FieldReads {
    /** All methods of one name in a class. */
    private record Methods(Class<?> owner, String name) {}

    private FieldReads() {}

    /**
     * The names of the fields.
     *
     * @param captured the class of an object that the lambda has captured, whose methods may override the called ones
     */
    static Set<String> of(SerializedLambda lambda, Class<?> captured) throws IOException {
        Set<String> fields = new HashSet<>();
        Set<Methods> seen = new HashSet<>();
        Deque<Methods> open = new ArrayDeque<>(
                targets(lambda.getImplClass().replace('/', '.'), lambda.getImplMethodName(), captured));
        while (!open.isEmpty()) {
            Methods next = open.remove();
            if (!seen.add(next)) {
                continue;
            }
            if (next.owner().isAnonymousClass()) {
                // it is made to be called through its interface
                Stream.of(next.owner().getDeclaredMethods())
                        .forEach(method -> open.add(new Methods(next.owner(), method.getName())));
            }
            ConstantPool pool = UnusedSpecifications.poolOf(next.owner())
                    .orElseThrow(() -> new IOException("no class file of " + next.owner()));
            for (ConstantPool.Use use : pool.usesIn(next.name())) {
                if (use.isField()) {
                    fields.add(use.name());
                } else {
                    open.addAll(targets(use.owner(), use.name(), captured));
                }
            }
        }
        return fields;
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
