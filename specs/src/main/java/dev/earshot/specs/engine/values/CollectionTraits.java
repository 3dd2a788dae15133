package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.ObjectReflection;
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
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import org.jspecify.annotations.Nullable;

/**
 * What code can observe of a collection or a map apart from its elements: its implementation, mutability and order.
 *
 * @param readOnly whether it is behind a wrapper such as {@code Collections.unmodifiableList}
 * @param comparator null for the natural order, or for none
 */
public record CollectionTraits(
        CollectionForm form, boolean readOnly, @Nullable Comparator<?> comparator) {
    /** How the objects of a class come by their form. */
    private enum Origin {
        OWN,
        WRAPPER,
        VIEW,
        UNKNOWN
    }

    private static final Map<Class<?>, CollectionForm> FORMS = forms();

    private static final ClassValue<Origin> ORIGINS = new ClassValue<>() {
        @Override
        protected Origin computeValue(Class<?> type) {
            if (FORMS.containsKey(type) || EnumSet.class.isAssignableFrom(type)) {
                return Origin.OWN;
            }
            if (!ObjectReflection.isOfJdk(type)
                    || !(Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))) {
                return Origin.UNKNOWN;
            }
            if (type.getName().startsWith("java.util.Collections$Unmodifiable")) {
                return Origin.WRAPPER;
            }
            // a set from a map may compare by identity, and no form adds as a queue's view or a reversed set or map
            // does
            return type.getEnclosingClass() == null
                            || Queue.class.isAssignableFrom(type)
                            || type.getNestHost() == IdentityHashMap.class
                            || type.getSimpleName().equals("SetFromMap")
                            || (type.getSimpleName().startsWith("Reverse") && !List.class.isAssignableFrom(type))
                    ? Origin.UNKNOWN
                    : Origin.VIEW;
        }
    };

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
        forms.put(Arrays.asList(1, 2).getClass(), CollectionForm.FIXED_SIZE_LIST);
        forms.put(UnorderedCollectionStandIns.MutableSet.class, CollectionForm.HASH_SET);
        forms.put(UnorderedCollectionStandIns.MutableMap.class, CollectionForm.HASH_MAP);
        forms.put(UnorderedCollectionStandIns.FixedSet.class, CollectionForm.IMMUTABLE_SET);
        forms.put(UnorderedCollectionStandIns.FixedMap.class, CollectionForm.IMMUTABLE_MAP);
        return forms;
    }

    /** Whether the value is a collection or a map that can be copied. */
    public static boolean isOne(@Nullable Object value) {
        return (value instanceof Collection<?> || value instanceof Map<?, ?>)
                && ORIGINS.get(value.getClass()) != Origin.UNKNOWN;
    }

    static boolean isWrapper(Object value) {
        return ORIGINS.get(value.getClass()) == Origin.WRAPPER;
    }

    /** Whether it shows a part of another, like {@code keySet} and {@code subList}. Its copy stands alone. */
    static boolean isView(Object value) {
        return ORIGINS.get(value.getClass()) == Origin.VIEW;
    }

    /** That of a collection or a map; the nearest one if its class has no form. */
    public static CollectionTraits of(Object value) {
        CollectionForm own = value instanceof EnumSet<?> ? CollectionForm.ENUM_SET : FORMS.get(value.getClass());
        if (own != null) {
            return new CollectionTraits(own, false, own.isSorted() ? comparatorOf(value) : null);
        }
        Object backing = isWrapper(value) ? JdkReferenceWalker.backing(value) : null;
        if (backing != null) {
            CollectionTraits inner = of(backing);
            return new CollectionTraits(inner.form, true, inner.comparator);
        }
        Object source = CollectionViews.source(value);
        CollectionForm form = nearest(value, source);
        return new CollectionTraits(form, isWrapper(value), form.isSorted() ? comparatorOf(source) : null);
    }

    /** The interfaces of a view do not tell enough: {@code synchronizedMap(treeMap)} is no {@code SortedMap}. */
    private static CollectionForm nearest(Object value, Object source) {
        if (value instanceof Map<?, ?> map) {
            if (source instanceof SortedMap<?, ?>) {
                return CollectionForm.TREE_MAP;
            }
            return source instanceof EnumMap<?, ?>
                    ? CollectionForm.ENUM_MAP
                    : hasOrder(map.keySet()) ? CollectionForm.LINKED_HASH_MAP : CollectionForm.HASH_MAP;
        }
        if (value instanceof Set<?> || source instanceof Set<?>) {
            if (source instanceof SortedSet<?> || source instanceof SortedMap<?, ?>) {
                return CollectionForm.TREE_SET;
            }
            return source instanceof EnumSet<?>
                    ? CollectionForm.ENUM_SET
                    : hasOrder((Collection<?>) value) ? CollectionForm.LINKED_HASH_SET : CollectionForm.HASH_SET;
        }
        return CollectionForm.ARRAY_LIST;
    }

    /**
     * Whether a copy must keep the order of iteration. It must, unless Java is known to leave that order open: many
     * spliterators do not report theirs, such as that of {@code tailMap(k).values()}.
     */
    static boolean hasOrder(Collection<?> collection) {
        if (collection.spliterator().hasCharacteristics(Spliterator.ORDERED)) {
            return true;
        }
        Class<?> source = CollectionViews.source(collection).getClass();
        CollectionForm form = FORMS.get(source);
        return form == null ? source.getNestHost() != HashMap.class : !form.isUnordered();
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
                return new CollectionTraits(form, false, null);
            }
        }
        throw new IllegalArgumentException(type + " is not a collection");
    }

    /**
     * The default of a declared collection or map, given whether the value is a set, which a {@code Collection} may be.
     */
    public static CollectionTraits defaultOf(ValueType type, boolean isSet) {
        return isSet && type.kind() == ValueKind.COLLECTION
                ? new CollectionTraits(CollectionForm.HASH_SET, false, null)
                : defaultOf(type);
    }

    /** Whether it is the default of {@code List}, {@code Set} or {@code Map}, which needs no name. */
    public boolean isUsual() {
        return !readOnly
                && (form == CollectionForm.ARRAY_LIST
                        || form == CollectionForm.HASH_SET
                        || form == CollectionForm.HASH_MAP);
    }

    /** As in {@code read-only-tree-set#1}, with the number of a comparator, or {@code ?} if it has none. */
    public String name(ComparatorRegistry known) {
        String name = (readOnly ? "read-only-" : "")
                + form.name().toLowerCase(Locale.ROOT).replace('_', '-');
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
                CollectionTraits container = new CollectionTraits(
                        form, name.startsWith("read-only-"), known.all().get(number));
                if (container.name(known).equals(name)) {
                    return container;
                }
            }
        }
        throw new IllegalArgumentException(
                name.endsWith("#?")
                        ? ComparatorRegistry.UNNUMBERED
                        : name + " is not a kind of collection, such as tree-set or immutable-list");
    }

    /** An object that is equal for containers that behave alike. */
    public Object key() {
        return comparator == null && !readOnly ? form : List.of(form, readOnly, ComparatorRegistry.key(comparator));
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

    /** One like the model, which is of this container, with these elements. */
    Object like(Object model, @Nullable Object[] parts) {
        if (isLenient(model)) {
            return lenient(parts);
        }
        Object inner = readOnly ? JdkReferenceWalker.backing(model) : null;
        if (inner != null) {
            return wrapped(of(inner).like(inner, parts));
        }
        if (form == CollectionForm.ENUM_SET && CollectionViews.source(model) instanceof EnumSet<?> set) {
            Set<?> empty = set.clone();
            empty.clear();
            return filled(empty, parts);
        }
        if (form == CollectionForm.ENUM_MAP && CollectionViews.source(model) instanceof EnumMap<?, ?> map) {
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
        CollectionForm form = FORMS.get(value.getClass());
        if (form == null) {
            Object backing = isWrapper(value) ? JdkReferenceWalker.backing(value) : null;
            return backing != null && isLenient(backing);
        }
        return form.isImmutable()
                && (value.getClass().getNestHost() == Collections.class
                        || (value instanceof List<?> list && acceptsNull(list)));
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
        if (readOnly) {
            return wrapped(new CollectionTraits(form, false, null).lenient(parts));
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
    public static boolean acceptsNull(List<?> list) {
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
        return readOnly ? wrapped(made) : made;
    }

    /** A read-only view of a collection or a map. */
    static Object wrapped(Object value) {
        Object wrapper = unmodifiable(value);
        // only what a visit would find too
        if (value instanceof HashMap<?, ?> || value instanceof HashSet<?> || value instanceof ArrayList<?>) {
            JdkReferenceWalker.remember(wrapper, value);
        }
        return wrapper;
    }

    private static Object unmodifiable(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map instanceof NavigableMap<?, ?> sorted
                    ? Collections.unmodifiableNavigableMap(sorted)
                    : Collections.unmodifiableMap(map);
        }
        if (value instanceof Set<?> set) {
            return set instanceof NavigableSet<?> sorted
                    ? Collections.unmodifiableNavigableSet(sorted)
                    : Collections.unmodifiableSet(set);
        }
        return value instanceof List<?> list
                ? Collections.unmodifiableList(list)
                : Collections.unmodifiableCollection((Collection<?>) value);
    }

    /** The number of elements of a collection, or of keys and values of a map. */
    public static int parts(Object value) {
        return value instanceof Map<?, ?> map ? 2 * map.size() : ((Collection<?>) value).size();
    }
}
