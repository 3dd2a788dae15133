package dev.earshot.specs.engine.values;

import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.TypeVariable;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Checks inputs against what proofs assume of a comparable type variable: that its values are totally ordered,
 * consistently with {@code equals}.
 */
public final class TotalOrderCheck {
    /** Says that values break the assumption. No code of the algorithm has thrown it. */
    public static final class Unordered extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private Unordered(String message) {
            super(message);
        }
    }

    /** Each value is compared with so many of those that follow it in sorted order. */
    private static final int NEIGHBOURS = 32;

    private static final Set<Class<?>> ORDERED = Set.of(
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            String.class,
            UUID.class,
            Instant.class,
            Pid.class);

    /** The input type as each generic class of the algorithm sees it; a subclass may rely on the proof of its parent. */
    private final List<ValueType> views = new ArrayList<>();

    /** The check for the inputs of a process class. */
    public TotalOrderCheck(Class<?> process) {
        for (Class<?> c = process; c != null && c != RoundProcess.class; c = c.getSuperclass()) {
            ValueType input = TypeResolver.of(c).input();
            if (TypePath.of(input).firstNamed(TotalOrderCheck::isOrdered).isPresent()) {
                views.add(input);
            }
        }
    }

    private static boolean isOrdered(ValueType type) {
        return type.kind() == ValueKind.VARIABLE && isComparable(type.variable());
    }

    /** Whether this is a type variable of a process class that is declared {@code Comparable}. */
    public static boolean isComparable(TypeVariable<?> variable) {
        for (var bound : variable.getBounds()) {
            if (Comparable.class.isAssignableFrom(ValueType.of(bound).raw())) {
                return variable.getGenericDeclaration() instanceof Class<?> owner
                        && RoundProcess.class.isAssignableFrom(owner);
            }
        }
        return false;
    }

    /**
     * Refuses inputs whose values are seen to break the assumption.
     *
     * @throws IllegalArgumentException naming two such values
     */
    public void require(List<?> inputs) {
        if (views.isEmpty() || inputs.stream().allMatch(it -> it == null || isKnownToBeOrdered(it.getClass()))) {
            return;
        }
        Map<TypeVariable<?>, List<Object>> values = new LinkedHashMap<>();
        BiConsumer<TypeVariable<?>, Object> found = (variable, value) -> {
            if (isComparable(variable)) {
                values.computeIfAbsent(variable, any -> new ArrayList<>()).add(value);
            }
        };
        views.forEach(view -> inputs.forEach(input -> CompositeValues.forEachOfVariable(view, input, found)));
        values.forEach((variable, all) -> fault(all).ifPresent(fault -> {
            throw refusal("the inputs", variable, fault);
        }));
    }

    /** The error for a {@link #fault} of the values that these holders have. */
    public static IllegalArgumentException refusal(String holders, TypeVariable<?> variable, String fault) {
        return new Unordered(holders + " hold values of " + variable.getName() + " of which " + fault
                + "; proofs assume a total order that is consistent with equals, so the claims do not"
                + " cover such runs: normalise the values, or use a type whose compareTo is 0 exactly for"
                + " equal ones");
    }

    /** Whether the natural order of this class is total, and consistent with {@code equals}. */
    public static boolean isKnownToBeOrdered(Class<?> type) {
        return ORDERED.contains(type) || Enum.class.isAssignableFrom(type);
    }

    /** What is wrong with the order of these values, as a clause. */
    public static Optional<String> fault(List<Object> values) {
        try {
            Map<Object, Object> distinct = new LinkedHashMap<>();
            for (Object value : values) {
                Object equal = distinct.putIfAbsent(value, value);
                if (equal != null && compare(equal, value) != 0) {
                    return Optional.of(equal + " and " + value + " are equal, but not by compareTo");
                }
            }
            List<Object> sorted = new ArrayList<>(distinct.keySet());
            sorted.sort(TotalOrderCheck::compare);
            for (int i = 0; i < sorted.size(); i++) {
                for (int j = i; j < Math.min(sorted.size(), i + NEIGHBOURS + 1); j++) {
                    Optional<String> fault = fault(sorted.get(i), sorted.get(j));
                    if (fault.isPresent()) {
                        return fault;
                    }
                }
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of("some cannot be compared (" + e + ")");
        }
    }

    private static Optional<String> fault(Object earlier, Object later) {
        int order = compare(earlier, later);
        boolean equal = earlier.equals(later);
        String wrong;
        if (order > 0 || order != -compare(later, earlier)) {
            wrong = "have no place in one order by compareTo";
        } else if (equal != (order == 0) || equal != later.equals(earlier)) {
            wrong = equal ? "are equal, but not by compareTo" : "are equal by compareTo, but not by equals";
        } else {
            return Optional.empty();
        }
        return Optional.of(earlier + " and " + later + " " + wrong);
    }

    @SuppressWarnings("unchecked")
    private static int compare(Object left, Object right) {
        return Integer.signum(((Comparable<Object>) left).compareTo(right));
    }
}
