package dev.earshot.specs.lockstep;

import dev.earshot.specs.Parameter;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.ConstructorAssignments;
import dev.earshot.specs.engine.loading.LinkageErrorAdvice;
import dev.earshot.specs.engine.loading.ParameterNames;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a class of processes: the arguments of its constructor that takes only ints. Of several such
 * constructors, that is the shortest one with an argument for each field that {@link Parameter} describes.
 *
 * <p>Where the author's code calls the constructor, in a supplier or for a part of a sequence, the process has only the
 * described parameters. Its other arguments are constants, as which the identities in journals hold them.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ClassParameters {
    private static final ClassValue<ClassParameters> KNOWN = new ClassValue<>() {
        @Override
        protected ClassParameters computeValue(Class<?> type) {
            return LinkageErrorAdvice.linked("class " + type.getName(), () -> new ClassParameters(type));
        }
    };

    /** @param field the one in which the constructor stores it unchanged, and after which it is named */
    private record Argument(String name, Optional<Field> field) {
        static Argument storedIn(Field field) {
            return new Argument(field.getName(), Optional.of(field));
        }
    }

    private final Class<?> type;
    private final List<Field> described;
    private final Optional<Constructor<?>> constructor;
    private final List<Argument> arguments;
    /** Found on first use, since it takes all class files of the algorithm. */
    private @Nullable Set<Field> constructed;

    private ClassParameters(Class<?> type) {
        this.type = type;
        this.described = describedFields(type);
        this.constructor = Stream.of(type.getDeclaredConstructors())
                .filter(it -> !it.isSynthetic() && it.getParameterCount() >= described.size())
                .filter(it -> Stream.of(it.getParameterTypes()).allMatch(int.class::equals))
                .min(Comparator.comparingInt(Constructor::getParameterCount));
        List<Argument> taken = constructor.map(ClassParameters::argumentsOf).orElse(List.of());
        List<Argument> declared = described.stream().map(Argument::storedIn).toList();
        this.arguments = taken.containsAll(declared) ? taken : declared;
        for (Field field : described) {
            if (!isFinal(field) && !assignedOnlyByConstructors().contains(field)) {
                throw new ProtocolException("parameter " + field.getName() + " of " + type.getName()
                        + " must be assigned by the constructor, and by nothing else; declare it final");
            }
        }
        if (texts().size() < arguments.size()) {
            throw new ProtocolException("two parameters of " + type.getName() + " have the same name, among "
                    + arguments.stream().map(Argument::name).toList() + "; values are given by name, so rename one");
        }
    }

    /** @throws ProtocolException if {@link Parameter} describes a field that cannot be a parameter */
    public static ClassParameters of(Class<?> type) {
        return KNOWN.get(type);
    }

    private static List<Argument> argumentsOf(Constructor<?> constructor) {
        return IntStream.range(0, constructor.getParameterCount())
                .mapToObj(i -> ConstructorAssignments.storing(constructor, i)
                        .map(Argument::storedIn)
                        .orElseGet(() -> new Argument(
                                ParameterNames.of(constructor)
                                        .map(names -> names.get(i))
                                        .orElse("argument" + (i + 1)),
                                Optional.empty())))
                .toList();
    }

    /** Whether the field holds a parameter, whoever has called the constructor. */
    public static boolean isDescribed(Field field) {
        return field.isAnnotationPresent(Parameter.class);
    }

    /** Those that are inherited come first. */
    private static List<Field> describedFields(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        List<Field> found = parent == null ? new ArrayList<>() : describedFields(parent);
        for (Field field : type.getDeclaredFields()) {
            if (isDescribed(field)) {
                if (field.getType() != int.class) {
                    throw new ProtocolException("parameter " + field.getName() + " of " + type.getName()
                            + " is not an int field; declare it as an int"
                            + (field.getType() == boolean.class ? " that is 0 or 1" : "")
                            + ", set it in a constructor that takes it, and give its value as in -P "
                            + field.getName() + "=1");
                }
                for (Field other : found) {
                    if (other.getName().equals(field.getName())) {
                        String owner = other.getDeclaringClass().getName();
                        throw new ProtocolException("two parameters have the name " + field.getName() + ", in " + owner
                                + " and in " + type.getName() + "; values are given by name, so rename one");
                    }
                }
                found.add(field);
            }
        }
        return found;
    }

    /** The description of each parameter by its name, in the order of the arguments. */
    Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        for (Argument argument : arguments) {
            texts.put(
                    argument.name(),
                    argument.field()
                            .map(field -> field.getAnnotation(Parameter.class))
                            .map(Parameter::value)
                            .orElse("an argument of the constructor"));
        }
        return texts;
    }

    /** The field that holds the parameter; empty if the constructor only computes with it. */
    public Optional<Field> field(String name) {
        return arguments.stream()
                .filter(it -> it.name().equals(name))
                .flatMap(it -> it.field().stream())
                .findFirst();
    }

    /** The constructor that takes the parameters, if the class has one. */
    public Optional<Constructor<?>> constructor() {
        return constructor.filter(it -> it.getParameterCount() == arguments.size());
    }

    /** The same, if these parameters of a process are all that it takes. */
    public Optional<Constructor<?>> constructorOf(Set<String> names) {
        return constructor().filter(any -> texts().keySet().equals(names));
    }

    /**
     * The primitive fields that are no state, although they are not final: only constructors assign them. A class whose
     * parameters are all final and described has none, since it says itself what is constant.
     *
     * @param names the parameters that a process has
     */
    Set<Field> effectivelyFinal(Set<String> names) {
        boolean isExplicit = names.stream()
                .allMatch(name -> field(name)
                        .filter(it -> isFinal(it) && described.contains(it))
                        .isPresent());
        return isExplicit ? Set.of() : assignedOnlyByConstructors();
    }

    private synchronized Set<Field> assignedOnlyByConstructors() {
        if (constructed == null) {
            constructed = ConstructorAssignments.exclusive(CodeIdentity.classes(type)).stream()
                    .filter(it -> it.getType().isPrimitive() && !isFinal(it))
                    .collect(Collectors.toUnmodifiableSet());
        }
        return constructed;
    }

    private static boolean isFinal(Field field) {
        return Modifier.isFinal(field.getModifiers());
    }

    /** The parameters of a process that the author's code has made. */
    public Set<String> describedNames() {
        return described.stream().map(Field::getName).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The values in the order of the arguments.
     *
     * @throws ProtocolException unless there is one for each parameter, and no other
     */
    Map<String, Integer> ordered(Map<String, Integer> values) {
        Map<String, Integer> ordered = new LinkedHashMap<>();
        texts().forEach((name, text) -> {
            Integer value = values.get(name);
            if (value == null) {
                // no value would mend a field that is refused
                StateFields.refuseFields(type);
                throw new ProtocolException(
                        "parameter " + name + " of " + type.getSimpleName() + " has no value (" + text + ")");
            }
            ordered.put(name, value);
        });
        for (String name : values.keySet()) {
            if (!ordered.containsKey(name)) {
                throw new ProtocolException(type.getSimpleName() + " has no parameter " + name + "; it has "
                        + (ordered.isEmpty() ? "none" : ordered.keySet()));
            }
        }
        return ordered;
    }

    /**
     * The parameters of a process: the arguments with which it is known to be made, and what it holds in the described
     * fields.
     */
    Map<String, Integer> values(Map<String, Integer> known, Object process) {
        Map<String, Integer> values = new LinkedHashMap<>(known);
        arguments.stream()
                .flatMap(it -> it.field().stream())
                .filter(described::contains)
                .forEach(field -> values.put(field.getName(), (Integer) Snapshot.read(field, process)));
        values.forEach(this::requireWithinLimits);
        return Collections.unmodifiableMap(values);
    }

    private void requireWithinLimits(String name, int value) {
        if (Math.abs((long) value) > Limits.PARAMETER) {
            Class<?> owner = field(name).<Class<?>>map(Field::getDeclaringClass).orElse(type);
            throw new ProtocolException("parameter " + name + " of " + owner.getSimpleName() + " is " + value
                    + "; it must be between -" + Limits.PARAMETER + " and " + Limits.PARAMETER
                    + ", to rule out integer overflow");
        }
    }
}
