package dev.earshot.specs.engine.loading;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.engine.loading.MethodCode.Instruction;
import dev.earshot.specs.engine.loading.MethodCode.Kind;
import dev.earshot.specs.engine.loading.MethodCode.Member;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the specifications of an algorithm that no code refers to: constants, factory methods, and subclasses that
 * inherit {@code specify}. The stack of a statement does not show them, since many objects can share one method.
 */
final class UnreadSpecifications {
    private final ClaimSubject subject;
    private final List<Class<?>> chosen;
    private final Collection<CompiledClass> classes;

    /** @param chosen the specification that Earshot makes itself, if there is one */
    UnreadSpecifications(ClaimSubject subject, List<Class<?>> chosen, Collection<CompiledClass> classes) {
        this.subject = subject;
        this.chosen = chosen;
        this.classes = classes;
    }

    List<ClaimSource> in(CompiledClass holder) {
        return holder.type()
                .map(type -> SpecMethods.orElse(() -> in(holder, type), List.<ClaimSource>of()))
                .orElse(List.of());
    }

    private List<ClaimSource> in(CompiledClass holder, Class<?> type) {
        List<String> names = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
            if (!field.isSynthetic()
                    && Modifier.isStatic(field.getModifiers())
                    && canDiffer(field.getType(), field.getGenericType(), holder)
                    && !isUsed(type, field.getName())
                    && !(field.isEnumConstant() && isEnumerated(type))) {
                names.add(ClaimSource.nameOf(holder.name(), field.getName()));
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (!method.isSynthetic()
                    && Modifier.isStatic(method.getModifiers())
                    && method.getParameterCount() == 0
                    && canDiffer(method.getReturnType(), method.getGenericReturnType(), holder)
                    && !isUsed(type, method.getName())) {
                names.add(ClaimSource.nameOf(holder.name(), method.getName()));
            }
        }
        if (isHeir(type, holder) && !isMade(type)) {
            names.add(ClaimSource.nameOf(holder.name()));
        }
        return names.stream()
                .map(name -> new ClaimSource(List.of(name), holder.place(0), Optional.empty(), false))
                .toList();
    }

    /** All instances of a concrete class without fields state the same, so its method {@code specify} speaks for them. */
    private boolean canDiffer(Class<?> raw, Type type, CompiledClass holder) {
        return isSpecification(raw, type, holder)
                && (Modifier.isAbstract(raw.getModifiers()) || raw != type || SpecMethods.hasFields(raw));
    }

    private boolean isSpecification(Class<?> raw, Type type, CompiledClass holder) {
        return Specification.class.isAssignableFrom(raw)
                && !RoundProcess.class.isAssignableFrom(raw)
                && subject.owns(TypeBindings.subjectOf(type), holder);
    }

    private boolean isHeir(Class<?> type, CompiledClass holder) {
        return !Modifier.isAbstract(type.getModifiers())
                && !chosen.contains(type)
                && isSpecification(type, type, holder)
                && holder.methods().stream().noneMatch(it -> it.name().equals("specify"));
    }

    private boolean isUsed(Class<?> type, String name) {
        return isInCode(it -> it.kind() != Kind.WRITE && it.member().name().equals(name) && isOf(it.member(), type));
    }

    /** Code may name a subtype that inherits the member. */
    private static boolean isOf(Member member, Class<?> type) {
        return CompiledClass.load(member.owner(), type.getClassLoader())
                .filter(type::isAssignableFrom)
                .isPresent();
    }

    private boolean isMade(Class<?> type) {
        return isInCode(it -> it.member().owner().equals(type.getName())
                && (it.kind() == Kind.CLASS || it.member().name().equals("<init>")));
    }

    private boolean isEnumerated(Class<?> type) {
        return isInCode(it -> it.member().owner().equals(type.getName())
                && (it.kind() == Kind.CLASS
                        || List.of("values", "valueOf").contains(it.member().name())));
    }

    private boolean isInCode(Predicate<Instruction> use) {
        return classes.stream()
                .flatMap(UnreadSpecifications::writtenMethods)
                .anyMatch(method -> method.code().stream().anyMatch(use));
    }

    /** The code that a compiler adds for an enum, or for a switch on one, uses all its constants. */
    private static Stream<MethodCode> writtenMethods(CompiledClass holder) {
        if (holder.type().filter(Class::isSynthetic).isPresent()) {
            return Stream.empty();
        }
        boolean isEnum = holder.type().filter(Class::isEnum).isPresent();
        return holder.methods().stream()
                .filter(it -> !isEnum || !List.of("$values", "valueOf").contains(it.name()));
    }
}
