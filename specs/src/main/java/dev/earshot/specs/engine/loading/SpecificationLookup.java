package dev.earshot.specs.engine.loading;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rule that gives a protocol its claims. */
public final class SpecificationLookup {
    private SpecificationLookup() {}

    /**
     * The specification nested in the class or in its nearest superclass that has one. If no class has one, it is the
     * one nested in the most specific interface.
     *
     * @throws ProtocolException if there is more than one to choose from
     */
    public static Optional<Class<?>> of(Class<?> process) {
        for (Class<?> type = process; type != null; type = type.getSuperclass()) {
            List<Class<?>> found = nestedIn(type);
            if (found.size() > 1) {
                throw new ProtocolException(type.getName() + " has more than one nested Specification: "
                        + found.stream().map(Class::getSimpleName).sorted().toList() + "; keep one");
            }
            if (!found.isEmpty()) {
                return Optional.of(found.get(0));
            }
        }
        List<Class<?>> found = inInterfaces(process);
        if (found.size() > 1) {
            throw new ProtocolException(process.getName() + " inherits more than one Specification from interfaces: "
                    + found.stream().map(Class::getName).sorted().toList()
                    + "; give it one of its own, which may call those");
        }
        return found.stream().findFirst();
    }

    /** The specifications nested in the class, in its superclasses and in its most specific interfaces. */
    public static List<Class<?>> all(Class<?> process) {
        List<Class<?>> all = new ArrayList<>();
        for (Class<?> type = process; type != null; type = type.getSuperclass()) {
            all.addAll(nestedIn(type));
        }
        all.addAll(inInterfaces(process));
        return all;
    }

    /** The class, its superclasses and its interfaces, without those of the JDK and of the model. */
    static Set<Class<?>> hierarchy(Class<?> process) {
        Set<Class<?>> types = new LinkedHashSet<>();
        for (Class<?> type = process; type != null; type = type.getSuperclass()) {
            types.add(type);
        }
        addInterfaces(process, types);
        types.removeIf(type ->
                type.getClassLoader() == null || type.getPackageName().equals(Specification.class.getPackageName()));
        return types;
    }

    /** The specifications nested in the most specific of the interfaces that have one. */
    private static List<Class<?>> inInterfaces(Class<?> process) {
        Set<Class<?>> holders = new LinkedHashSet<>();
        addInterfaces(process, holders);
        holders.removeIf(type -> nestedIn(type).isEmpty());
        return holders.stream()
                .filter(type -> holders.stream().noneMatch(other -> other != type && type.isAssignableFrom(other)))
                .flatMap(type -> nestedIn(type).stream())
                .toList();
    }

    private static void addInterfaces(Class<?> type, Set<Class<?>> found) {
        for (Class<?> each : type.getInterfaces()) {
            if (found.add(each)) {
                addInterfaces(each, found);
            }
        }
        if (type.getSuperclass() != null) {
            addInterfaces(type.getSuperclass(), found);
        }
    }

    static List<Class<?>> nestedIn(Class<?> type) {
        return Stream.of(type.getDeclaredClasses())
                .filter(Specification.class::isAssignableFrom)
                .toList();
    }
}
