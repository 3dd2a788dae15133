package dev.earshot.specs.loading;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the claims that were written in a class, but that {@link SpecificationLookup the rule} does not give it. A
 * specification is used if the chosen one extends or calls it, directly or through other classes.
 */
public final class UnusedSpecifications {
    static final String SPECIFY = "specify";

    /** How the names of both {@code Spec} and {@code Specification} begin in a class file. */
    static final String SPEC = Spec.class.getName().replace('.', '/');

    private final Class<?> process;
    private final Optional<Class<?>> chosen;
    private final Set<Class<?>> unused = new LinkedHashSet<>();
    private final Set<Class<?>> inherited = new LinkedHashSet<>();

    /**
     * Looks into the class, its supertypes and its rounds, at any depth.
     *
     * @param stated what the chosen specification has stated
     */
    public UnusedSpecifications(Class<?> process, List<Class<?>> rounds, Spec<?> stated) {
        this.process = process;
        this.chosen = SpecificationLookup.all(process).stream().findFirst();
        Optional<Class<?>> holder = chosen.map(Class::getDeclaringClass);
        for (Class<?> type : SpecificationLookup.hierarchy(process)) {
            boolean isReplaced =
                    holder.filter(it -> it != type && type.isAssignableFrom(it)).isPresent();
            collect(type, isReplaced ? inherited : unused);
        }
        rounds.forEach(round -> collect(round, unused));
        unused.addAll(inherited);
        Deque<Class<?>> used = new ArrayDeque<>();
        chosen.ifPresent(used::add);
        unused.stream().filter(type -> hasStated(type.getName(), stated)).forEach(used::add);
        removeUsed(used);
    }

    private void collect(Class<?> type, Set<Class<?>> found) {
        try {
            if (specifies(type, process)) {
                found.add(type);
            }
            for (Class<?> nested : type.getDeclaredClasses()) {
                if (!RoundProcess.class.isAssignableFrom(nested)) {
                    collect(nested, found);
                }
            }
        } catch (NoClassDefFoundError | TypeNotPresentException e) {
            // a helper may need a library that the algorithm does not
            if (Specification.class.isAssignableFrom(type)) {
                found.add(type);
            }
        }
    }

    /** Whether the type has a method {@code specify} for such processes, with or without the interface. */
    static boolean specifies(Class<?> type, Class<?> process) {
        boolean mayInherit = Specification.class.isAssignableFrom(type) && !RoundProcess.class.isAssignableFrom(type);
        for (Method method : mayInherit ? type.getMethods() : type.getDeclaredMethods()) {
            if (method.getName().equals(SPECIFY)
                    && !Modifier.isAbstract(method.getModifiers())
                    && List.of(method.getParameterTypes()).equals(List.of(Spec.class))
                    && isAbout(method.getGenericParameterTypes()[0], process)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the argument of a {@code Spec} or {@code Specification} admits the process. */
    static boolean isAbout(Type type, Class<?> process) {
        return subjectOf(type).isAssignableFrom(process);
    }

    /** The erased argument of a {@code Spec} or {@code Specification}. */
    static Class<?> subjectOf(Type type) {
        Type argument = type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
        while (argument instanceof TypeVariable<?> variable) {
            argument = variable.getBounds()[0];
        }
        Type raw = argument instanceof ParameterizedType generic ? generic.getRawType() : argument;
        return raw instanceof Class<?> subject ? subject : Object.class;
    }

    /** Whether a method has run, whoever called it. The name is {@code Class.method}, or a class for its {@code specify}. */
    static boolean hasStated(String name, Spec<?> spec) {
        return Stream.of(
                        spec.claims().stream().map(it -> it.where()),
                        spec.terminations().stream().map(it -> it.where()),
                        spec.assumptions().stream().map(it -> it.where()),
                        spec.given().stream().map(it -> it.where()),
                        spec.constraints().stream().map(it -> it.where()))
                .flatMap(places -> places)
                .map(place -> place.getClassName() + "." + place.getMethodName())
                .anyMatch(method -> method.equals(name) || method.equals(name + "." + SPECIFY));
    }

    private void removeUsed(Deque<Class<?>> used) {
        while (!used.isEmpty()) {
            Class<?> caller = used.remove();
            unused.removeAll(SpecificationLookup.hierarchy(caller));
            if (!unused.isEmpty()) {
                for (ConstantPool pool : reachedFrom(caller).values()) {
                    unused.stream().filter(type -> calls(pool, type)).forEach(used::add);
                }
            }
        }
    }

    /** The classes that it uses, by name, directly or through others that deal with specifications. */
    static Map<String, ConstantPool> reachedFrom(Class<?> start) {
        Map<String, ConstantPool> reached = new HashMap<>();
        Deque<Class<?>> open = new ArrayDeque<>(SpecificationLookup.hierarchy(start));
        while (!open.isEmpty()) {
            Class<?> type = open.remove();
            if (!reached.containsKey(type.getName())) {
                poolOf(type).ifPresent(pool -> {
                    reached.put(type.getName(), pool);
                    if (pool.mentions(SPEC)) {
                        pool.owners()
                                .flatMap(name -> load(name, type).stream())
                                .map(SpecificationLookup::hierarchy)
                                .forEach(open::addAll);
                    }
                });
            }
        }
        return reached;
    }

    /** The class that the user means by the name, unless it is missing. */
    static Optional<Class<?>> load(String name, Class<?> user) {
        try {
            return Optional.of(Class.forName(name, false, user.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    /** A call through the interface names no class, so making the object counts too. */
    static boolean calls(ConstantPool caller, Class<?> type) {
        return caller.refersTo(type, SPECIFY)
                || (!RoundProcess.class.isAssignableFrom(type) && caller.refersTo(type, "<init>"));
    }

    static Optional<ConstantPool> poolOf(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + ClassPathLoader.fileOf(type.getName()))) {
            return in == null ? Optional.empty() : Optional.of(ConstantPool.of(in.readAllBytes()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** For each that nothing replaces: what is wrong with it, and what to do. */
    public List<String> slips() {
        return unused.stream()
                .filter(type -> !inherited.contains(type))
                .map(this::slip)
                .sorted()
                .toList();
    }

    private String slip(Class<?> type) {
        String name = type.getName();
        if (type.isAssignableFrom(process)) {
            return name + " has the method specify itself; " + remedy(process);
        }
        if (!Specification.class.isAssignableFrom(type)) {
            return name + " has a method specify, but does not implement Specification; "
                    + (chosen.isEmpty()
                            ? "add \"implements Specification<" + process.getSimpleName() + ">\""
                            : remedy(process));
        }
        Class<?> outer = type.getDeclaringClass();
        if (outer != null && outer.isAssignableFrom(process)) {
            return name + " is hidden by another Specification; give " + process.getSimpleName()
                    + " one of its own that calls both";
        }
        return name + " is not nested directly in " + process.getSimpleName() + "; " + remedy(process);
    }

    static String remedy(Class<?> process) {
        List<Class<?>> all = SpecificationLookup.all(process);
        if (!SpecificationLookup.nestedIn(process).isEmpty()) {
            return "call it from " + all.get(0).getName() + ", or move its claims there";
        }
        return "move its claims to a static class in " + process.getSimpleName() + " that implements Specification"
                + (all.isEmpty() ? "" : " and calls " + all.get(0).getName());
    }

    /** The inherited specifications that a nearer one overrides without calling them. */
    public List<Class<?>> replaced() {
        return Stream.concat(
                        unused.stream().filter(inherited::contains),
                        chosen.stream().flatMap(UnusedSpecifications::overriddenBy))
                .toList();
    }

    /** The supertypes of a specification whose method {@code specify} it neither inherits nor calls. */
    private static Stream<Class<?>> overriddenBy(Class<?> specification) {
        Set<Class<?>> types = SpecificationLookup.hierarchy(specification);
        Set<Class<?>> overridden = new LinkedHashSet<>();
        types.forEach(type -> implementer(type).ifPresent(overridden::add));
        implementer(specification).ifPresent(overridden::remove);
        if (!overridden.isEmpty()) {
            for (ConstantPool pool : reachedFrom(specification).values()) {
                types.stream()
                        .filter(type -> pool.refersTo(type, SPECIFY))
                        .forEach(type -> implementer(type).ifPresent(overridden::remove));
            }
        }
        return overridden.stream();
    }

    private static Optional<Class<?>> implementer(Class<?> type) {
        try {
            Method method = type.getMethod(SPECIFY, Spec.class);
            return Modifier.isAbstract(method.getModifiers())
                    ? Optional.empty()
                    : Optional.of(method.getDeclaringClass());
        } catch (NoSuchMethodException | NoClassDefFoundError e) {
            return Optional.empty();
        }
    }

    /**
     * Refuses a class of which only some claims would be checked. One without any is reported as claiming nothing.
     *
     * @throws ProtocolException if there are both claims and slips
     */
    public static void refuse(Class<?> process, Spec<?> stated, List<String> slips) {
        if (!slips.isEmpty()
                && !(stated.claims().isEmpty() && stated.terminations().isEmpty())) {
            throw new ProtocolException(
                    "some claims of " + process.getSimpleName() + " would not be checked: " + String.join("; ", slips));
        }
    }
}
