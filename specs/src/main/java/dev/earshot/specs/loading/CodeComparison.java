package dev.earshot.specs.loading;

import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.types.ObjectReflection;
import dev.earshot.specs.types.SerializedLambdas;
import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether two claims are the same but for their names: they have the same code, and that code reads the same captured
 * values. Where one has captured its name, the other may have its own.
 */
@NullMarked
final class CodeComparison {
    /** The pairs that have been met, since captured objects may form a cycle. */
    private final IdentityHashMap<Object, List<Object>> met = new IdentityHashMap<>();

    /** An object, as a label that {@code equals} compares, and the objects that it holds. */
    private record Content(Object label, List<? extends @Nullable Object> parts) {}

    /** A claim's name, and the objects that hold its code. */
    record NamedCode(String name, Object code) {}

    private final String oneName;
    private final String otherName;

    private CodeComparison(String oneName, String otherName) {
        this.oneName = oneName;
        this.otherName = otherName;
    }

    /** False if they cannot be compared. */
    static boolean areSame(NamedCode one, NamedCode other) {
        try {
            return new CodeComparison(one.name(), other.name()).same(one.code(), other.code());
        } catch (IOException | RuntimeException | LinkageError | StackOverflowError e) {
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean same(@Nullable Object one, @Nullable Object other) throws IOException {
        if (one == null || other == null || one == other) {
            return one == other;
        }
        if (oneName.equals(one) && otherName.equals(other)) {
            return true;
        }
        List<Object> partners = met.computeIfAbsent(one, any -> new ArrayList<>());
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

    private static Content contentOf(Object value) throws IOException {
        if (value instanceof Content content) {
            return content;
        }
        Optional<SerializedLambda> lambda = SerializedLambdas.of(value);
        if (lambda.isPresent()) {
            return contentOfLambda(lambda.get());
        }
        if (value instanceof Spec<?>) {
            // each run of specify has its own
            return new Content(Spec.class, List.of());
        }
        if (value instanceof Object[] array) {
            return new Content(Object[].class, Arrays.asList(array));
        }
        Class<?> type = value.getClass();
        if (ObjectReflection.isOfJdk(type) || value instanceof Enum<?>) {
            return value instanceof Collection<?> elements
                    ? new Content(Collection.class, new ArrayList<>(elements))
                    : new Content(value, List.of());
        }
        List<@Nullable Object> parts = new ArrayList<>();
        for (Object part : ObjectReflection.of(type).parts(value)) {
            parts.add(
                    type.isAnonymousClass() && part instanceof Specification<?>
                            ? reachedPart(part, ReachedMembers.of(type, part.getClass()))
                            : part);
        }
        return new Content(type, parts);
    }

    private static Content contentOfLambda(SerializedLambda lambda) throws IOException {
        List<@Nullable Object> captured = new ArrayList<>();
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            Object value = lambda.getCapturedArg(i);
            captured.add(
                    value instanceof Specification<?>
                            ? reachedPart(value, ReachedMembers.of(lambda, value.getClass()))
                            : value);
        }
        return new Content(
                List.of(lambda.getImplClass(), lambda.getImplMethodName(), lambda.getImplMethodSignature()), captured);
    }

    /** A claim captures its whole specification, also the fields and methods that only name or select claims. */
    private static Content reachedPart(Object specification, ReachedMembers reached) {
        ObjectReflection reflection = ObjectReflection.of(specification.getClass());
        List<Field> fields = reflection.fields();
        @Nullable Object[] values = reflection.parts(specification);
        return new Content(
                reached.methods(),
                IntStream.range(0, values.length)
                        .filter(i -> reached.fields().contains(fields.get(i).getName()))
                        .mapToObj(i -> values[i])
                        .toList());
    }
}
