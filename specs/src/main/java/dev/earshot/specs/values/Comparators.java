package dev.earshot.specs.values;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.types.ObjectClass;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.WeakHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Identifies the comparators of sorted collections, which all copies share. */
public final class Comparators {
    private static final int MOST_PARTS = 1_000;
    private static final Map<Comparator<?>, List<Object>> KEYS = Collections.synchronizedMap(new WeakHashMap<>());

    private final List<@Nullable Comparator<?>> known =
            new ArrayList<>(Arrays.asList(null, Comparator.<String>reverseOrder(), Comparator.<String>naturalOrder()));

    /** Numbers only the natural order and its reverse. */
    public Comparators() {}

    /** Also numbers the comparators in the state of a new process, and in the constants of its classes. */
    public Comparators(Class<?> process, @Nullable Object[] state) {
        Stream.concat(Arrays.stream(state), Ownership.constants(process).values().stream())
                .forEach(value -> Parts.any(value, this::add));
    }

    private boolean add(@Nullable Object value) {
        Comparator<?> order = value instanceof Comparator<?> itself ? itself : Container.comparatorOf(value);
        if (order != null) {
            known.add(order);
        }
        return false;
    }

    /** How many are numbered. */
    public int size() {
        return known.size();
    }

    /** The comparator with this number; null is the natural order. */
    public @Nullable Comparator<?> get(int number) {
        return known.get(number);
    }

    /** A number that means this comparator in every JVM, if it has one. */
    public OptionalInt number(@Nullable Comparator<?> order) {
        return IntStream.range(0, known.size())
                .filter(i -> key(known.get(i)).equals(key(order)))
                .findFirst();
    }

    /**
     * Equal for comparators that the same code made of the same constants.
     *
     * @throws ProtocolException if it refers to something that can change
     */
    static List<Object> key(@Nullable Comparator<?> order) {
        return order == null
                ? List.of()
                : KEYS.computeIfAbsent(order, any -> {
                    List<Object> key = new ArrayList<>();
                    Internals.visit(order, part -> describe(part, key));
                    return key;
                });
    }

    private static boolean describe(Object part, List<Object> key) {
        Class<?> type = part.getClass();
        if (ContentOrder.isScalar(part) || part instanceof PidSet) {
            key.add(part);
            return false;
        }
        key.add(type);
        if (part instanceof RoundProcess<?, ?>
                || key.size() > MOST_PARTS
                || (type != Object[].class && Parts.canChange(part))) {
            throw Uncopyable.refusal(
                    "a sorted collection whose comparator refers to a " + type.getSimpleName()
                            + ", which can change; use a lambda that reads only its arguments, or sort where the order is needed");
        }
        for (Class<?> c = type; !ObjectClass.isOfJdk(c); c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    Internals.visit(
                            Objects.requireNonNullElse(Ownership.read(field, part), field.getName()),
                            held -> describe(held, key));
                }
            }
        }
        return ObjectClass.isOfJdk(type);
    }
}
