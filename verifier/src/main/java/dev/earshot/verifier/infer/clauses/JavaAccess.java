package dev.earshot.verifier.infer.clauses;

import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.lockstep.ClassParameters;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * How a claim that is nested in an algorithm reads a field in Java, and which fields and classes must be opened for it.
 * Only printed Java depends on this: formulas speak of all state.
 */
@NullMarked
public final class JavaAccess {
    /**
     * An expression that reads a field.
     *
     * @param through the class of the object, or the one to which it is cast
     */
    public record FieldRead(String java, Class<?> through, Field field) {
        /** What must be accessible. */
        public List<AnnotatedElement> named() {
            return List.of(through, field);
        }
    }

    private final Class<?> algorithm;

    /** For the claims of this class. */
    public JavaAccess(Class<?> algorithm) {
        this.algorithm = algorithm;
    }

    /** Reads the field of an object of this class. A cast reaches a field that one of a subclass shadows. */
    FieldRead read(String object, Class<?> type, Field field) {
        if (!isShadowed(type, field)) {
            return new FieldRead(object + "." + field.getName(), type, field);
        }
        Class<?> owner = field.getDeclaringClass();
        return new FieldRead(
                "((" + StateAccessPaths.name(owner, algorithm) + ") " + object + ")." + field.getName(), owner, field);
    }

    /** Reads the parameter of the process {@code p}, unless it is one of a part of a sequence. */
    public Optional<FieldRead> parameter(String name) {
        return ClassParameters.of(algorithm).field(name).map(field -> read("p", algorithm, field));
    }

    /** Whether the author has given a field of the process this name. */
    boolean hasField(String name) {
        return fields(algorithm, name).anyMatch(this::canBeOpened);
    }

    /** False only for the internals of Earshot's own classes. */
    boolean canBeOpened(Field field) {
        return isAccessible(field)
                || !ClassCopies.isOfModel(field.getDeclaringClass().getName());
    }

    /** A line to put below a statement that names these fields and classes; empty if it compiles as it is. */
    public String comment(Collection<AnnotatedElement> named) {
        List<String> closed = named.stream()
                .flatMap(it -> it instanceof Field field ? closed(field) : closed((Class<?>) it))
                .distinct()
                .toList();
        return closed.isEmpty() ? "" : "\n// to paste this, make " + String.join(" and ", closed) + " accessible";
    }

    private Stream<String> closed(Field field) {
        return isAccessible(field)
                ? Stream.empty()
                : Stream.of(StateAccessPaths.name(field.getDeclaringClass(), algorithm) + "." + field.getName());
    }

    private Stream<String> closed(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getDeclaringClass)
                .filter(it -> !it.isNestmateOf(algorithm)
                        && !allows(it.getModifiers(), Objects.requireNonNullElse(it.getDeclaringClass(), it)))
                .map(it -> "the class " + StateAccessPaths.name(it, algorithm));
    }

    /** A private field is not inherited, not even within a nest, and a cast forfeits access to a protected one. */
    private boolean isAccessible(Field field) {
        Class<?> owner = field.getDeclaringClass();
        boolean isInherited = owner != algorithm && owner.isAssignableFrom(algorithm);
        int modifiers =
                isShadowed(algorithm, field) ? field.getModifiers() & ~Modifier.PROTECTED : field.getModifiers();
        return allows(modifiers, owner) || (owner.isNestmateOf(algorithm) && !isInherited);
    }

    private boolean allows(int modifiers, Class<?> owner) {
        return Modifier.isPublic(modifiers)
                || (Modifier.isProtected(modifiers) && owner.isAssignableFrom(algorithm))
                || (!Modifier.isPrivate(modifiers) && owner.getPackageName().equals(algorithm.getPackageName()));
    }

    private static boolean isShadowed(Class<?> type, Field field) {
        return !fields(type, field.getName()).findFirst().orElse(field).equals(field);
    }

    /** The fields of this name, from the class up to its superclasses. */
    private static Stream<Field> fields(Class<?> type, String name) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(field -> field.getName().equals(name));
    }
}
