package dev.earshot.specs.loading;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.loading.MethodUses.Use;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether other code can get or run an instance of a specification. In doubt it can, since a used specification
 * must never be refused.
 *
 * <p>The specification's <i>own</i> classes are itself and those within it. The search starts at the members that other classes
 * use, and follows the code of the own classes to a constructor or {@code specify}. So {@code More.INSTANCE} is a use, because the
 * initialiser that writes the field calls the constructor. A call of a static predicate beside that field is none.
 */
final class InstanceReach {
    private static final String CONSTRUCTOR = "<init>";
    private static final String INITIALISER = "<clinit>";

    private final Class<?> type;
    private final Map<String, List<MethodUses>> own = new HashMap<>();
    private final Set<Use> seen = new HashSet<>();
    private final Deque<Use> open = new ArrayDeque<>();

    private InstanceReach(Class<?> type) {
        this.type = type;
    }

    /** @param pools the classes that may use it, by name, with its own */
    static boolean isReached(Class<?> type, Map<String, ConstantPool> pools) {
        InstanceReach reach = new InstanceReach(type);
        pools.forEach((name, pool) -> {
            if (reach.isOwn(name)) {
                reach.own.put(name, pool.methods());
            }
        });
        pools.forEach((name, pool) -> {
            if (pool.mentions(type.getName().replace('.', '/'))) {
                pool.methods().stream()
                        .filter(method -> !reach.own.containsKey(name) || method.mayBeEntryPoint())
                        .forEach(reach::follow);
            }
        });
        return reach.search();
    }

    /** An algorithm may be nested in a specification, and is then a user like any other. */
    private boolean isOwn(String name) {
        if (!name.startsWith(type.getName() + "$")) {
            return name.equals(type.getName());
        }
        return UnusedSpecifications.load(name, type)
                        .filter(RoundProcess.class::isAssignableFrom)
                        .isEmpty()
                && isOwn(name.substring(0, name.lastIndexOf('$')));
    }

    private void follow(MethodUses method) {
        method.uses().stream()
                .filter(use -> own.containsKey(use.owner()) && seen.add(use))
                .forEach(open::add);
    }

    private void follow(Stream<MethodUses> methods, Predicate<MethodUses> isReached) {
        methods.filter(isReached).forEach(this::follow);
    }

    private boolean search() {
        while (!open.isEmpty()) {
            Use use = open.remove();
            if (givesInstance(use)) {
                return true;
            }
            List<MethodUses> methods = own.getOrDefault(use.owner(), List.of());
            follow(methods.stream(), it -> it.name().equals(INITIALISER) && handsOut(it));
            if (use.kind() == Use.Kind.CALL) {
                // a call through an interface names no class, so any method of an object that is made may run
                follow(
                        methods.stream(),
                        it -> it.name().equals(use.name()) || (use.name().equals(CONSTRUCTOR) && !it.isStatic()));
            } else if (use.kind() == Use.Kind.READ && mayHoldInstance(use)) {
                Use write = new Use(Use.Kind.WRITE, use.owner(), use.name());
                follow(
                        own.values().stream().flatMap(List::stream),
                        it -> it.uses().contains(write));
            }
        }
        return false;
    }

    /** The class literal of an enum gives its constants, as in {@code valueOf} and {@code EnumSet.allOf}. */
    private boolean givesInstance(Use use) {
        return use.owner().equals(type.getName())
                && switch (use.kind()) {
                    case CALL -> use.name().equals(CONSTRUCTOR) || use.name().equals(UnusedSpecifications.SPECIFY);
                    case LITERAL -> type.isEnum();
                    case READ, WRITE -> false;
                };
    }

    /** Whether the initialiser may pass an instance to foreign code, such as a registry. */
    private boolean handsOut(MethodUses initialiser) {
        return initialiser.uses().stream()
                .filter(use -> !own.containsKey(use.owner()) && use.kind() != Use.Kind.LITERAL)
                .anyMatch(
                        use -> !use.owner().startsWith("java.") && !use.owner().startsWith("["));
    }

    private boolean mayHoldInstance(Use field) {
        try {
            return mayHoldInstance(Class.forName(field.owner(), false, type.getClassLoader())
                    .getDeclaredField(field.name())
                    .getGenericType());
        } catch (ReflectiveOperationException | LinkageError | TypeNotPresentException e) {
            return true;
        }
    }

    /** Primitives, processes and final classes of the JDK hold none, and a generic type of the JDK only through its arguments. */
    private static boolean mayHoldInstance(Type held) {
        if (held instanceof ParameterizedType generic) {
            return !generic.getRawType().getTypeName().startsWith("java.")
                    || Stream.of(generic.getActualTypeArguments()).anyMatch(InstanceReach::mayHoldInstance);
        }
        if (!(held instanceof Class<?> known)) {
            return true;
        }
        if (known.isArray()) {
            return mayHoldInstance(known.getComponentType());
        }
        boolean isValue = known.getName().startsWith("java.")
                && Modifier.isFinal(known.getModifiers())
                && known.getTypeParameters().length == 0;
        return !(known.isPrimitive() || isValue || RoundProcess.class.isAssignableFrom(known));
    }
}
