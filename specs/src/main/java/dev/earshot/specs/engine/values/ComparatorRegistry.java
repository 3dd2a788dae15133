package dev.earshot.specs.engine.values;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ObjectReflection;
import java.lang.invoke.SerializedLambda;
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
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Identifies the comparators of sorted collections, which all copies share. */
public final class ComparatorRegistry {
    /** What to say of a comparator without a number. */
    public static final String UNNUMBERED =
            "the comparator of a sorted collection cannot be stored; keep it in a static final field of the process, or make the collection where its field is declared;"
                    + " if the algorithm is not yours, use the natural order or a linked collection";

    private static final int MOST_PARTS = 1_000;
    private static final Map<Comparator<?>, List<Object>> KEYS = Collections.synchronizedMap(new WeakHashMap<>());

    /** Numbers only the natural order and its reverse. */
    public static final ComparatorRegistry STANDARD = new ComparatorRegistry(Stream::empty);

    private final Supplier<Stream<@Nullable Object>> holders;
    /** Found on first use, which most algorithms never get to; a race only finds them twice. */
    private volatile @Nullable List<@Nullable Comparator<?>> known;

    private ComparatorRegistry(Supplier<Stream<@Nullable Object>> holders) {
        this.holders = holders;
    }

    /** Also numbers the comparators in these fields of a new process, and in the constants of its classes. */
    public static ComparatorRegistry of(Supplier<?> maker, List<Field> fields) {
        return new ComparatorRegistry(() -> {
            Object process = maker.get();
            List<@Nullable Object> values = new ArrayList<>();
            fields.forEach(field -> values.add(StateIsolation.read(field, process)));
            values.addAll(StateIsolation.constants(process.getClass()).values());
            return values.stream();
        });
    }

    /** Numbers the comparators of both. */
    public ComparatorRegistry and(ComparatorRegistry other) {
        return new ComparatorRegistry(() -> Stream.concat(holders.get(), other.holders.get()));
    }

    /** The comparators by their numbers; null is the natural order. */
    public List<@Nullable Comparator<?>> all() {
        List<@Nullable Comparator<?>> all = known;
        if (all == null) {
            List<@Nullable Comparator<?>> found = new ArrayList<>(
                    Arrays.asList(null, Comparator.<String>reverseOrder(), Comparator.<String>naturalOrder()));
            holders.get()
                    .forEach(holder -> CompositeValues.any(holder, part -> {
                        Comparator<?> order =
                                part instanceof Comparator<?> itself ? itself : CollectionTraits.comparatorOf(part);
                        if (order != null) {
                            found.add(order);
                        }
                        return false;
                    }));
            all = Collections.unmodifiableList(found);
            known = all;
        }
        return all;
    }

    /** A number that means this comparator in every JVM, if it has one. */
    public OptionalInt number(@Nullable Comparator<?> order) {
        return IntStream.range(0, all().size())
                .filter(i -> key(all().get(i)).equals(key(order)))
                .findFirst();
    }

    /**
     * Equal for comparators that the same code made of the same constants.
     *
     * @throws dev.earshot.specs.ProtocolException if it refers to something that can change
     */
    static List<Object> key(@Nullable Comparator<?> order) {
        return order == null
                ? List.of()
                : KEYS.computeIfAbsent(order, any -> {
                    List<Object> key = new ArrayList<>();
                    JdkReferenceWalker.visit(order, part -> describe(part, key));
                    return key;
                });
    }

    private static boolean describe(Object part, List<Object> key) {
        Class<?> type = part.getClass();
        if (Shape.kindOf(type) == Shape.Kind.ATOM) {
            key.add(part);
            return false;
        }
        key.add(type);
        if (part instanceof RoundProcess<?, ?> || key.size() > MOST_PARTS || mayChange(part)) {
            throw Uncopyable.refusal(
                    "a sorted collection whose comparator refers to an object of " + type.getSimpleName()
                            + ", which can change; use a lambda that reads only its arguments, or sort where the order is needed");
        }
        for (Class<?> c = type; !ObjectReflection.isOfJdk(c); c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    JdkReferenceWalker.visit(
                            Objects.requireNonNullElse(StateIsolation.read(field, part), field.getName()),
                            held -> describe(held, key));
                }
            }
        }
        return ObjectReflection.isOfJdk(type);
    }

    /** Objects of the JDK that are neither values nor code are not known to be immutable. */
    private static boolean mayChange(Object part) {
        Class<?> type = part.getClass();
        if (Shape.kindOf(type) != Shape.Kind.FOREIGN) {
            // a lambda shows what it has captured in an array
            return type != Object[].class && Mutability.canChange(part);
        }
        boolean isCode = part instanceof Comparator<?> || part instanceof SerializedLambda || type.isHidden();
        return ObjectReflection.isOfJdk(type) && !isCode && !JdkReferenceWalker.isProxyOfImmutable(part);
    }
}
