package dev.earshot.specs.loading;

import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.types.ObjectReflection;
import dev.earshot.specs.types.SerializedLambdas;
import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether two claims have the same code and have captured the same values. One of them may be of {@link ClassCopies},
 * so classes and methods are compared by name. What cannot be compared differs.
 */
@NullMarked
final class CodeComparison {
    /** The pairs that have been met, since captured objects may form a cycle. */
    private final Map<Object, List<Object>> met = new IdentityHashMap<>();

    private CodeComparison() {}

    static boolean areSame(Object one, Object other) {
        try {
            return new CodeComparison().same(one, other);
        } catch (IllegalAccessException | IOException | RuntimeException | StackOverflowError e) {
            return false;
        }
    }

    private boolean same(@Nullable Object one, @Nullable Object other) throws IllegalAccessException, IOException {
        if (one == null || other == null) {
            return one == null && other == null;
        }
        List<Object> partners = met.computeIfAbsent(one, first -> new ArrayList<>());
        if (partners.stream().anyMatch(partner -> partner == other)) {
            return true;
        }
        partners.add(other);
        Content first = contentOf(one);
        Content second = contentOf(other);
        if (!Objects.deepEquals(first.label(), second.label())
                || first.parts().size() != second.parts().size()) {
            return false;
        }
        for (int i = 0; i < first.parts().size(); i++) {
            if (!same(first.parts().get(i), second.parts().get(i))) {
                return false;
            }
        }
        return true;
    }

    /** An object, as a label that is equal in all loaders, and the objects that it holds. */
    private record Content(Object label, List<? extends @Nullable Object> parts) {}

    private static Content contentOf(Object value) throws IllegalAccessException, IOException {
        Optional<SerializedLambda> lambda = SerializedLambdas.of(value);
        if (lambda.isPresent()) {
            return contentOfLambda(lambda.get());
        }
        if (value instanceof Spec<?>) {
            // each run of specify has its own
            return new Content(Spec.class, List.of());
        }
        if (value instanceof Class<?> type) {
            return new Content(Class.class, List.of(type.getName()));
        }
        if (value instanceof Enum<?> constant) {
            return new Content(Enum.class, List.of(constant.getDeclaringClass(), constant.name()));
        }
        if (value instanceof Object[] array) {
            return new Content(Object[].class, Arrays.asList(array));
        }
        if (value.getClass().isArray() || ObjectReflection.isOfJdk(value.getClass())) {
            return contentOfJdkObject(value);
        }
        return new Content(value.getClass().getName(), fieldValues(value));
    }

    private static Content contentOfLambda(SerializedLambda form) {
        return new Content(
                List.of(form.getImplClass(), form.getImplMethodName(), form.getImplMethodSignature()),
                IntStream.range(0, form.getCapturedArgCount())
                        .mapToObj(form::getCapturedArg)
                        .toList());
    }

    private static Content contentOfJdkObject(Object value) {
        if (value instanceof Collection<?> elements) {
            return new Content(Collection.class, new ArrayList<>(elements));
        }
        if (value instanceof Map<?, ?> map) {
            return new Content(Map.class, List.of(map.keySet(), map.values()));
        }
        if (value instanceof Optional<?> optional) {
            return new Content(Optional.class, optional.stream().toList());
        }
        return new Content(value, List.of());
    }

    private static List<@Nullable Object> fieldValues(Object value) throws IllegalAccessException, IOException {
        List<Class<?>> hierarchy = Stream.<Class<?>>iterate(
                        value.getClass(), type -> !ObjectReflection.isOfJdk(type), Class::getSuperclass)
                .toList();
        List<@Nullable Object> values = new ArrayList<>();
        for (Class<?> type : hierarchy) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !(value instanceof Specification<?> && onlyNamesClaims(field, hierarchy))) {
                    field.setAccessible(true);
                    values.add(field.get(value));
                }
            }
        }
        return values;
    }

    /** A claim captures its whole specification, also the strings from which names are made. No lambda reads those. */
    private static boolean onlyNamesClaims(Field field, List<Class<?>> hierarchy) throws IOException {
        if (field.getType() != String.class) {
            return false;
        }
        for (Class<?> type : hierarchy) {
            ConstantPool pool = UnusedSpecifications.poolOf(type).orElse(null);
            if (pool == null || pool.mayRead(field.getName(), method -> method.startsWith("lambda$"))) {
                return false;
            }
        }
        return true;
    }
}
