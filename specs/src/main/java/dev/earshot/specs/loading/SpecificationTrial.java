package dev.earshot.specs.loading;

import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs a declared specification on an empty {@link Spec}, to see whether it has a claim that the algorithm lacks. One that
 * cannot be made without arguments shows no such claim, since a good algorithm must never be refused.
 *
 * <p>It runs on copies of the classes, since code that nothing uses must not change the static fields of the chosen
 * specification.
 */
@NullMarked
final class SpecificationTrial {
    private final ClassCopies copies;
    private final List<Specification<?>> instances;

    private SpecificationTrial(ClassCopies copies, Stream<? extends Member> sources) {
        this.copies = copies;
        this.instances = sources.flatMap(it -> instanceFrom(it).stream()).toList();
    }

    /** The trial of what a field holds, or of what a method without parameters returns. */
    static SpecificationTrial of(Member member) {
        ClassCopies copies = new ClassCopies(member.getDeclaringClass(), Map.of());
        Class<?> holder = copies.copyOf(member.getDeclaringClass());
        Member[] members = member instanceof Field ? holder.getDeclaredFields() : holder.getDeclaredMethods();
        return new SpecificationTrial(
                copies, Stream.of(members).filter(copy -> copy.toString().equals(member.toString())));
    }

    /** The trial of a class's constants of its own type, or of a new instance if it has none. */
    static SpecificationTrial of(Class<?> original) {
        ClassCopies copies = new ClassCopies(original, Map.of());
        Class<?> type = copies.copyOf(original);
        SpecificationTrial constants = new SpecificationTrial(
                copies,
                Stream.of(type.getDeclaredFields())
                        .filter(field ->
                                Modifier.isStatic(field.getModifiers()) && type.isAssignableFrom(field.getType())));
        return constants.instances.isEmpty()
                ? new SpecificationTrial(copies, Stream.of(type.getDeclaredConstructors()))
                : constants;
    }

    /** The name of the first of its claims that is not among the stated ones. */
    Optional<String> unstatedClaim(Class<?> process, List<Class<?>> rounds, Spec<?> stated) {
        List<Class<?>> copiedRounds =
                rounds.stream().<Class<?>>map(copies::copyOf).toList();
        return instances.stream()
                .flatMap(instance -> ClaimComparison.missing(
                        run(instance, copiedRounds), stated, () -> runChosen(process, copiedRounds)))
                .findFirst();
    }

    private Spec<?> runChosen(Class<?> process, List<Class<?>> copiedRounds) {
        return SpecificationLookup.of(process).map(copies::copyOf).stream()
                .flatMap(type -> Stream.of(type.getDeclaredConstructors()))
                .flatMap(constructor -> instanceFrom(constructor).stream())
                .<Spec<?>>map(chosen -> run(chosen, copiedRounds))
                .findFirst()
                .orElseGet(() -> new Spec<>(copiedRounds));
    }

    private static <P> Spec<P> run(Specification<P> specification, List<Class<?>> rounds) {
        Spec<P> spec = new Spec<>(rounds);
        try {
            specification.specify(spec);
            return spec;
        } catch (RuntimeException | Error e) {
            // it may build on the statements of its caller; what it has stated so far still counts
            return spec;
        }
    }

    private static Optional<Specification<?>> instanceFrom(Member source) {
        try {
            return valueOf(source) instanceof Specification<?> made ? Optional.of(made) : Optional.empty();
        } catch (ReflectiveOperationException | RuntimeException | Error e) {
            return Optional.empty();
        }
    }

    /** @throws IllegalArgumentException if it takes arguments */
    private static @Nullable Object valueOf(Member source) throws ReflectiveOperationException {
        if (source instanceof Constructor<?> constructor) {
            constructor.setAccessible(true);
            return constructor.newInstance();
        }
        Object receiver = Modifier.isStatic(source.getModifiers())
                ? null
                : valueOf(source.getDeclaringClass().getDeclaredConstructor());
        if (source instanceof Field field) {
            field.setAccessible(true);
            return field.get(receiver);
        }
        Method method = (Method) source;
        method.setAccessible(true);
        return method.invoke(receiver);
    }
}
