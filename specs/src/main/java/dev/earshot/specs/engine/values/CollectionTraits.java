package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import org.jspecify.annotations.Nullable;

/**
 * What code can observe of a collection or a map apart from its elements: its implementation, mutability and order.
 *
 * @param view what it shows through a wrapper such as {@code Collections.unmodifiableList}
 * @param comparator null for the natural order, or for none
 */
public record CollectionTraits(
        CollectionForm form, ReadOnlyView view, @Nullable Comparator<?> comparator) {

    /** An {@code ArrayList} behaves like its sublists, once nothing else can be reached from them. */
    private static final Class<?> SUBLIST = new ArrayList<>().subList(0, 0).getClass();

    /** A range of a {@code TreeSet} has the class of the set itself, but another spliterator. */
    private static final Class<?> OVER_WHOLE_SET = new TreeSet<>().spliterator().getClass();

    private static final Map<Class<?>, CollectionForm> FORMS = forms();

    private static Map<Class<?>, CollectionForm> forms() {
        Map<Class<?>, CollectionForm> forms = new HashMap<>();
        for (CollectionForm form : CollectionForm.values()) {
            forms.put(form.type(), form);
        }
        for (Object list : List.of(
                List.of(),
                List.of(1),
                List.of(1, 2, 3).subList(1, 3),
                Collections.emptyList(),
                Collections.singletonList(1),
                Collections.nCopies(2, 1))) {
            forms.put(list.getClass(), CollectionForm.IMMUTABLE_LIST);
        }
        for (Object set : List.of(Set.of(), Set.of(1), Collections.emptySet(), Collections.singleton(1))) {
            forms.put(set.getClass(), CollectionForm.IMMUTABLE_SET);
        }
        for (Object map : List.of(Map.of(), Map.of(1, 1), Collections.emptyMap(), Collections.singletonMap(1, 1))) {
            forms.put(map.getClass(), CollectionForm.IMMUTABLE_MAP);
        }
        forms.put(SUBLIST, CollectionForm.ARRAY_LIST);
        forms.put(Arrays.asList(1, 2).getClass(), CollectionForm.FIXED_SIZE_LIST);
        forms.put(UnorderedCollectionStandIns.MutableSet.class, CollectionForm.HASH_SET);
        forms.put(UnorderedCollectionStandIns.MutableMap.class, CollectionForm.HASH_MAP);
        forms.put(UnorderedCollectionStandIns.FixedSet.class, CollectionForm.IMMUTABLE_SET);
        forms.put(UnorderedCollectionStandIns.FixedMap.class, CollectionForm.IMMUTABLE_MAP);
        return forms;
    }

    /** Whether the objects of the class have a form, or are read-only wrappers. */
    static boolean isKnown(Class<?> type) {
        return FORMS.containsKey(type) || EnumSet.class.isAssignableFrom(type) || CollectionWrappers.isReadOnly(type);
    }

    /** Whether the value is a collection or a map of such a class. */
    public static boolean isOne(@Nullable Object value) {
        return value != null
                && Shape.kindOf(value.getClass()) == Shape.Kind.CONTAINER
                && !value.getClass().isArray();
    }

    /** The form of a collection or a map, or of what it shows; null if it has none. */
    public static @Nullable CollectionForm formOf(Object value) {
        Object inner = unwrapped(value);
        return inner instanceof EnumSet<?> ? CollectionForm.ENUM_SET : FORMS.get(inner.getClass());
    }

    /** Whether nothing can be added, removed or replaced, not even behind a wrapper. */
    static boolean isImmutable(Object value) {
        CollectionForm form = FORMS.get(value.getClass());
        return form != null && form.isImmutable();
    }

    private static Object unwrapped(Object value) {
        Object backing = CollectionWrappers.isReadOnly(value.getClass()) ? CollectionWrappers.backing(value) : null;
        return backing == null ? value : unwrapped(backing);
    }

    /**
     * Those of a collection or a map.
     *
     * @throws dev.earshot.specs.ProtocolException if it has no form; the message follows the word "holds"
     */
    public static CollectionTraits of(Object value) {
        Object inner = unwrapped(value);
        CollectionForm form = formOf(inner);
        if (form == null) {
            throw Uncopyable.foreign(inner);
        }
        return new CollectionTraits(form, ReadOnlyView.of(value, inner), form.isSorted() ? comparatorOf(inner) : null);
    }

    /**
     * The same, if a copy with these traits behaves as the original does. The elements are not looked at.
     *
     * @param isStored whether it is in a state, which may also hold the list that a sublist shows
     * @throws dev.earshot.specs.ProtocolException if no copy does; the message follows the word "holds"
     */
    public static CollectionTraits checked(Object value, boolean isStored) {
        Object inner = unwrapped(value);
        if ((isStored && inner.getClass() == SUBLIST)
                || (inner instanceof TreeSet<?> set && set.spliterator().getClass() != OVER_WHOLE_SET)) {
            throw Uncopyable.view(inner);
        }
        if (inner.getClass() == LinkedHashMap.class && isInAccessOrder((LinkedHashMap<?, ?>) inner)) {
            throw Uncopyable.refusal("a LinkedHashMap in access order, which reading changes;"
                    + " use the order of insertion, and remove and put a key to move it");
        }
        CollectionTraits traits = of(value);
        ComparatorRegistry.key(traits.comparator);
        return traits;
    }

    @SuppressWarnings({"unchecked", "NonApiType"})
    private static boolean isInAccessOrder(LinkedHashMap<?, ?> map) {
        Map<Integer, Integer> probe = (Map<Integer, Integer>) map.clone();
        probe.clear();
        List.of(0, 1, 0).forEach(key -> probe.put(key, key));
        return probe.keySet().iterator().next() == 1;
    }

    static @Nullable Comparator<?> comparatorOf(@Nullable Object value) {
        if (value instanceof SortedSet<?> set) {
            return set.comparator();
        }
        return value instanceof SortedMap<?, ?> map
                ? map.comparator()
                : value instanceof PriorityQueue<?> queue ? queue.comparator() : null;
    }

    /** The default of a declared collection or map; it is mutable. */
    public static CollectionTraits defaultOf(ValueType type) {
        for (CollectionForm form : CollectionForm.values()) {
            if (type.raw().isAssignableFrom(form.type())) {
                return new CollectionTraits(form, ReadOnlyView.NONE, null);
            }
        }
        throw new IllegalArgumentException(type + " is not a collection");
    }

    /**
     * The default of a declared collection or map, given whether the value is a set, which a {@code Collection} may be.
     */
    public static CollectionTraits defaultOf(ValueType type, boolean isSet) {
        return isSet && type.kind() == ValueKind.COLLECTION
                ? new CollectionTraits(CollectionForm.HASH_SET, ReadOnlyView.NONE, null)
                : defaultOf(type);
    }

    /** Whether it is behind a wrapper. */
    public boolean isReadOnly() {
        return view != ReadOnlyView.NONE;
    }

    /** Whether it is the default of {@code List}, {@code Set} or {@code Map}, which needs no name. */
    public boolean isUsual() {
        return !isReadOnly()
                && (form == CollectionForm.ARRAY_LIST
                        || form == CollectionForm.HASH_SET
                        || form == CollectionForm.HASH_MAP);
    }

    /** As in {@code read-only-tree-set#1}, with the number of a comparator, or {@code ?} if it has none. */
    public String name(ComparatorRegistry known) {
        String name = view.prefix() + form.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return comparator == null
                ? name
                : name + "#"
                        + known.number(comparator).stream()
                                .mapToObj(Integer::toString)
                                .findFirst()
                                .orElse("?");
    }

    /**
     * The container with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static CollectionTraits named(String name, ComparatorRegistry known) {
        for (CollectionForm form : CollectionForm.values()) {
            for (int number = 0; number < (form.isSorted() ? known.all().size() : 1); number++) {
                for (ReadOnlyView view : ReadOnlyView.values()) {
                    CollectionTraits container =
                            new CollectionTraits(form, view, known.all().get(number));
                    if (view.fits(form) && container.name(known).equals(name)) {
                        return container;
                    }
                }
            }
        }
        throw new IllegalArgumentException(
                name.endsWith("#?")
                        ? ComparatorRegistry.UNNUMBERED
                        : name + " is not a kind of collection, such as tree-set or immutable-list");
    }

    /** An object that is equal for collections or maps that behave alike, given the same elements. */
    public static Object key(Object value) {
        CollectionTraits traits = of(value);
        boolean isLenient = isLenient(value);
        return traits.comparator == null && !traits.isReadOnly() && !isLenient
                ? traits.form
                : List.of(traits.form, traits.view, isLenient, ComparatorRegistry.key(traits.comparator));
    }

    /**
     * A value of the declared type with these elements; keys and values of a map alternate.
     *
     * @throws IllegalArgumentException if there is no such value
     */
    @SuppressWarnings({"unchecked", "rawtypes"})
    public Object make(ValueType type, @Nullable Object[] parts) {
        try {
            Class keys = parts.length > 0 && parts[0] instanceof Enum<?> first
                    ? first.getDeclaringClass()
                    : type.content().raw();
            Object empty = form == CollectionForm.ENUM_SET
                    ? EnumSet.noneOf(keys)
                    : form == CollectionForm.ENUM_MAP ? new EnumMap(keys) : empty();
            return type.raw().cast(filled(empty, parts));
        } catch (RuntimeException e) {
            // also what an author's compareTo or hashCode throws
            throw new IllegalArgumentException(
                    "no " + name(ComparatorRegistry.STANDARD) + " of type " + type + " can hold these elements", e);
        }
    }

    /** Like {@link #make}, for elements that were read, among which no key may occur twice. */
    public Object makeExactly(ValueType type, @Nullable Object[] parts) {
        Object made = make(type, parts);
        if (parts(made) != parts.length) {
            throw new IllegalArgumentException("a set or a map has the same key twice");
        }
        return made;
    }

    /** One like the model, which has these traits, with these elements. */
    Object like(Object model, @Nullable Object[] parts) {
        Object inner = unwrapped(model);
        if (isLenient(inner)) {
            return lenient(parts);
        }
        if (inner instanceof EnumSet<?> set) {
            Set<?> empty = set.clone();
            empty.clear();
            return filled(empty, parts);
        }
        if (inner instanceof EnumMap<?, ?> map) {
            Map<?, ?> empty = map.clone();
            empty.clear();
            return filled(empty, parts);
        }
        return filled(empty(), parts);
    }

    /**
     * Whether it is immutable, and yet may be asked for null, like {@code toList()} and {@code Collections.emptySet()}.
     * {@code List.of} and its like throw then.
     */
    public static boolean isLenient(Object value) {
        Object inner = unwrapped(value);
        return isImmutable(inner)
                && (inner.getClass().getNestHost() == Collections.class
                        || (inner instanceof List<?> list && acceptsNull(list)));
    }

    /** Whether it is lenient, and not of the class that {@link #lenient} makes; those differ in what they refuse. */
    static boolean isUnusual(Object value) {
        return value instanceof List<?> list
                && (list.size() < 2) != (list.getClass().getNestHost() == Collections.class)
                && isLenient(list);
    }

    /**
     * The lenient collection or map of this immutable form.
     *
     * @throws IllegalArgumentException if there is none with so many elements
     */
    public Object lenient(@Nullable Object[] parts) {
        if (isReadOnly()) {
            return CollectionWrappers.around(new CollectionTraits(form, ReadOnlyView.NONE, null).lenient(parts), view);
        }
        if (form == CollectionForm.IMMUTABLE_LIST) {
            return parts.length > 1
                    ? Arrays.stream(parts).toList()
                    : parts.length == 0 ? Collections.emptyList() : Collections.singletonList(parts[0]);
        }
        if (parts.length > (form == CollectionForm.IMMUTABLE_MAP ? 2 : 1)) {
            throw new IllegalArgumentException("no " + name(ComparatorRegistry.STANDARD) + " of this size holds null");
        }
        if (form == CollectionForm.IMMUTABLE_MAP) {
            return parts.length == 0 ? Collections.emptyMap() : Collections.singletonMap(parts[0], parts[1]);
        }
        return parts.length == 0 ? Collections.emptySet() : Collections.singleton(parts[0]);
    }

    /** Code can distinguish lists with equal content by whether a query for null throws. */
    @SuppressWarnings({"ReturnValueIgnored", "ReferenceEquality"})
    static boolean acceptsNull(Collection<?> list) {
        // the commonest lists are told without an exception, which is slow
        if (list.stream().allMatch(Objects::nonNull) && List.copyOf(list) == list) {
            return false;
        }
        try {
            list.contains(null);
            return true;
        } catch (NullPointerException e) {
            return false;
        }
    }

    @SuppressWarnings("JdkObsolete") // the author chose the class
    private Object empty() {
        return switch (form) {
            case ARRAY_LIST, FIXED_SIZE_LIST, IMMUTABLE_LIST -> new ArrayList<>();
            case ARRAY_DEQUE -> new ArrayDeque<>();
            case LINKED_LIST -> new LinkedList<>();
            case VECTOR -> new Vector<>();
            case STACK -> new Stack<>();
            case PRIORITY_QUEUE -> new PriorityQueue<>(comparator);
            case HASH_SET, IMMUTABLE_SET -> new UnorderedCollectionStandIns.MutableSet();
            case LINKED_HASH_SET -> new LinkedHashSet<>();
            case TREE_SET -> new TreeSet<>(comparator);
            case HASH_MAP, IMMUTABLE_MAP -> new UnorderedCollectionStandIns.MutableMap();
            case LINKED_HASH_MAP -> new LinkedHashMap<>();
            case TREE_MAP -> new TreeMap<>(comparator);
            case ENUM_SET, ENUM_MAP -> throw new IllegalStateException(form + " needs the class of its keys");
        };
    }

    @SuppressWarnings("unchecked")
    private Object filled(Object target, @Nullable Object[] given) {
        boolean isMap = target instanceof Map<?, ?>;
        @Nullable Object[] parts = form.isUnordered() ? ContentOrder.sorted(given, isMap) : given;
        if (isMap) {
            for (int i = 0; i < parts.length; i += 2) {
                ((Map<@Nullable Object, @Nullable Object>) target).put(parts[i], parts[i + 1]);
            }
        } else {
            Collections.addAll((Collection<@Nullable Object>) target, parts);
        }
        Object made = switch (form) {
            case FIXED_SIZE_LIST -> Arrays.asList(parts.clone());
            case IMMUTABLE_LIST ->
                ((List<?>) target).contains(null) ? Arrays.stream(parts).toList() : List.copyOf((List<?>) target);
            case IMMUTABLE_SET -> new UnorderedCollectionStandIns.FixedSet((Set<?>) target);
            case IMMUTABLE_MAP -> new UnorderedCollectionStandIns.FixedMap((Map<?, ?>) target);
            default -> target;
        };
        return isReadOnly() ? CollectionWrappers.around(made, view) : made;
    }

    /** The number of elements of a collection, or of keys and values of a map. */
    public static int parts(Object value) {
        return value instanceof Map<?, ?> map ? 2 * map.size() : ((Collection<?>) value).size();
    }
}
