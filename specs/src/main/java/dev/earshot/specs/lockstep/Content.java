package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.ContentOrder;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the values in states and messages by content. It never relies on an author's {@code equals},
 * {@code hashCode} or {@code compareTo}, which may leave something out.
 *
 * <p>Numbers differ if their types do; 0.0 is not -0.0, and NaNs with different bits differ.
 */
public final class Content {
    /** Classes whose own equality compares exactly their content. */
    private static final Set<Class<?>> EXACT = Set.of(
            Boolean.class,
            Byte.class,
            Short.class,
            Character.class,
            Integer.class,
            Long.class,
            String.class,
            UUID.class,
            Instant.class,
            BigInteger.class,
            BigDecimal.class,
            Class.class,
            Pid.class,
            PidSet.class);

    /** The JDK's immutable list classes; other lists may be views of mutable data. */
    private static final Set<Class<?>> FIXED_LISTS = Stream.of(
                    List.of(),
                    List.of(1),
                    List.of(1, 2, 3).subList(1, 3),
                    Collections.emptyList(),
                    Collections.singletonList(1),
                    Collections.nCopies(2, 1))
            .map(List::getClass)
            .collect(Collectors.toUnmodifiableSet());

    /** Other immutable JDK classes that hold no further objects; the java.time classes count too. */
    private static final Set<Class<?>> VALUES = Set.of(
            Double.class,
            Float.class,
            URI.class,
            Locale.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class);

    /** The maximum nesting depth; a deeper value is taken to be cyclic. */
    private static final int DEEPEST = 256;

    /** The maximum number of parts. Only a value with heavy sharing exceeds it, since a part counts once per path. */
    private static final int MOST_PARTS = 100_000;

    /**
     * The instance fields of a class.
     *
     * @param change why its objects are not known to be shallowly immutable; null if they are
     * @param comparesIdentity whether code can distinguish two objects with equal content
     */
    private record Shape(List<Field> fields, String change, boolean comparesIdentity) {
        /** Why its objects cannot be compared by content, or null. */
        String obstacle() {
            return change == null && comparesIdentity ? "does not override equals" : change;
        }
    }

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return shapeOf(type);
        }
    };

    /** How far the parts of one value were followed. */
    private static final class Walk {
        private int depth;
        private int parts;

        /** Goes into a value, unless it is too deep or has too many parts. */
        void into(Object value) {
            if (++depth > DEEPEST) {
                throw refused(value, "is inside " + DEEPEST + " others, perhaps in itself");
            }
            if (++parts > MOST_PARTS) {
                throw refused(
                        value, "is one of more than " + MOST_PARTS + " in one value, perhaps the same again and again");
            }
        }

        void out() {
            depth--;
        }
    }

    /**
     * An object by its class and the keys of what it holds. The methods are written out because a record's generated
     * ones use method handles, which start slowly.
     */
    private record Composite(Object type, List<Object> keys) {
        @Override
        public boolean equals(Object other) {
            int size = keys.size();
            if (!(other instanceof Composite parts) || !type.equals(parts.type) || size != parts.keys.size()) {
                return false;
            }
            for (int i = 0; i < size; i++) {
                if (!Objects.equals(keys.get(i), parts.keys.get(i))) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public int hashCode() {
            return 31 * type.hashCode() + keys.hashCode();
        }
    }

    /** A floating-point number by its bits. */
    private record Bits(Class<?> type, long bits) {}

    private Content() {}

    /**
     * An object that equals the key of another value exactly if both have the same content.
     *
     * @return null for null
     * @throws ProtocolException if values of its class cannot be compared by content
     */
    public static Object key(Object value) {
        return value == null || EXACT.contains(value.getClass()) ? value : key(value, new Walk());
    }

    private static Object key(Object value, Walk walk) {
        if (value == null || EXACT.contains(value.getClass())) {
            return value;
        }
        if (value instanceof Double number) {
            return new Bits(Double.class, Double.doubleToRawLongBits(number));
        }
        if (value instanceof Float number) {
            return new Bits(Float.class, Float.floatToRawIntBits(number));
        }
        walk.into(value);
        Object key = composed(value, walk);
        walk.out();
        return key;
    }

    private static Object composed(Object value, Walk walk) {
        if (value instanceof Optional<?> option) {
            return new Composite(Optional.class, option.isPresent() ? List.of(key(option.get(), walk)) : List.of());
        }
        if (value instanceof PidMap<?> map) {
            return new Composite(
                    PidMap.class,
                    map.values().stream().map(each -> key(each, walk)).toList());
        }
        if (FIXED_LISTS.contains(value.getClass())) {
            List<?> list = (List<?>) value;
            Object[] keys = Arrays.copyOf(list.toArray(), list.size() + 1, Object[].class);
            for (int i = 0; i < list.size(); i++) {
                keys[i] = key(keys[i], walk);
            }
            keys[list.size()] = CollectionTraits.acceptsNull(list);
            return new Composite(value.getClass(), Arrays.asList(keys));
        }
        Shape shape = SHAPES.get(value.getClass());
        if (shape.obstacle() != null
                && CompositeValues.isComposite(value)
                && (shape.change() != null || changeable(value) != null)) {
            Object[] keys = CompositeValues.of(value);
            Arrays.setAll(keys, i -> key(keys[i], walk));
            return new Composite(
                    CollectionTraits.isOne(value) ? CollectionTraits.of(value).key() : value.getClass(),
                    Arrays.asList(keys));
        }
        if (shape.obstacle() != null) {
            throw refused(value, shape.obstacle());
        }
        if (value instanceof Enum<?>) {
            return value;
        }
        List<Object> keys = new ArrayList<>();
        for (Field field : shape.fields()) {
            keys.add(key(read(field, value), walk));
        }
        return new Composite(value.getClass(), keys);
    }

    private static ProtocolException refused(Object value, String obstacle) {
        return new ProtocolException("a value of " + value.getClass().getName() + " in a state or a message " + obstacle
                + ", so states cannot be compared by value; use primitives, boxed numbers, enums, strings,"
                + " Pid, PidSet, Optional, and records, arrays and collections of these");
    }

    private static final ClassValue<Boolean> IMMUTABLE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isImmutable(type, new HashSet<>());
        }
    };

    /** Whether the value is null or holds nothing but itself. */
    static boolean isLeaf(Object value) {
        return value == null || EXACT.contains(value.getClass()) || value instanceof Double || value instanceof Float;
    }

    /** Whether all objects of this class are deeply immutable, so that none needs to be inspected. */
    static boolean isImmutable(Class<?> type) {
        return IMMUTABLE.get(type);
    }

    private static boolean isImmutable(Class<?> type, Set<Class<?>> seen) {
        if (!seen.add(type) || type.isPrimitive()) {
            return true;
        }
        if (type.isSealed() && Modifier.isAbstract(type.getModifiers())) {
            return Stream.of(type.getPermittedSubclasses()).allMatch(permitted -> isImmutable(permitted, seen));
        }
        if (!Modifier.isFinal(type.getModifiers()) && !Enum.class.isAssignableFrom(type)) {
            return false;
        }
        return EXACT.contains(type)
                || VALUES.contains(type)
                || type.getPackageName().equals("java.time")
                || SHAPES.get(type).change() == null
                        && SHAPES.get(type).fields().stream().allMatch(field -> isImmutable(field.getType(), seen));
    }

    /**
     * The value, or a part of it, that is not known to be immutable; null if there is none. An enum constant counts as
     * immutable, whatever it holds.
     */
    static Object changeable(Object value) {
        return changeable(value, 0);
    }

    private static Object changeable(Object value, int depth) {
        if (isLeaf(value) || value instanceof Enum<?> || isImmutable(value.getClass())) {
            return null;
        }
        if (value instanceof Optional<?> option) {
            return changeable(option.orElse(null), depth + 1);
        }
        Object found = null;
        if (FIXED_LISTS.contains(value.getClass()) && depth < DEEPEST) {
            List<?> list = (List<?>) value;
            for (int i = 0; i < list.size() && found == null; i++) {
                found = changeable(list.get(i), depth + 1);
            }
            return found;
        }
        if (!(value instanceof Record)
                && CollectionTraits.isOne(value)
                && !CompositeValues.canChange(value)
                && depth < DEEPEST) {
            return changeable(Arrays.stream(CompositeValues.of(value)).toList(), depth + 1);
        }
        Shape shape = SHAPES.get(value.getClass());
        if (shape.change() != null || depth >= DEEPEST) {
            return value;
        }
        for (int i = 0; i < shape.fields().size() && found == null; i++) {
            found = changeable(read(shape.fields().get(i), value), depth + 1);
        }
        return found;
    }

    /** Whether the value is, or holds, a process that is not among p0 … p(n-1). */
    static boolean namesBeyond(Object value, int n) {
        return CompositeValues.any(
                value,
                part -> part instanceof Pid pid ? pid.index() >= n : part instanceof PidSet set && set.bound() > n);
    }

    /** Whether a record, a collection, an array or a mutable object of the value has null for a part. */
    public static boolean holdsNull(Object value) {
        if (value instanceof PidMap<?> map) {
            return map.values().stream().anyMatch(Content::holdsNull);
        }
        if (value instanceof Optional<?> option) {
            return option.filter(Content::holdsNull).isPresent();
        }
        if (!(value instanceof Record)
                && CompositeValues.isComposite(value)
                && SHAPES.get(value.getClass()).change() != null) {
            return CompositeValues.any(value, Objects::isNull);
        }
        return value instanceof Record
                && SHAPES.get(value.getClass()).fields().stream()
                        .map(field -> read(field, value))
                        .anyMatch(part -> part == null || holdsNull(part));
    }

    /** The keys of some values, in order. */
    public static List<Object> keys(Object[] values) {
        Object[] keys = new Object[values.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = key(values[i]);
        }
        return Arrays.asList(keys);
    }

    /**
     * Whether two values have the same content.
     *
     * @throws ProtocolException as {@link #key}
     */
    public static boolean same(Object left, Object right) {
        if (left == right || left == null || right == null || left.getClass() != right.getClass()) {
            return left == right;
        }
        if (left instanceof Optional<?> option) {
            return same(option.orElse(null), ((Optional<?>) right).orElse(null));
        }
        return EXACT.contains(left.getClass())
                ? left.equals(right)
                : CompositeValues.areClones(left, right) || key(left).equals(key(right));
    }

    /**
     * Whether two values are known to differ in content. If their class may keep content outside final fields, its own
     * equality decides. If that equality is identity, the result is unknown.
     */
    public static boolean differ(Object left, Object right) {
        return differ(left, right, 0, new int[1]);
    }

    /** @param compared how many parts have been compared; the result is unknown for values with too many */
    private static boolean differ(Object left, Object right, int depth, int[] compared) {
        if (left == right || depth > DEEPEST || compared[0] > MOST_PARTS) {
            return false;
        }
        if (CompositeValues.areClones(left, right)) {
            return false;
        }
        if (left instanceof List<?> list && right instanceof List<?> other) {
            compared[0]++;
            return differ(list.toArray(), other.toArray(), depth, compared);
        }
        if (!(left instanceof Record)
                && !isLeaf(left)
                && CollectionTraits.isOne(left)
                && CollectionTraits.isOne(right)) {
            compared[0]++;
            return left instanceof Map<?, ?> != right instanceof Map<?, ?>
                    || left instanceof Set<?> != right instanceof Set<?>
                    || differ(elements(left), elements(right), depth, compared);
        }
        if (left instanceof Object[] values && right instanceof Object[] others) {
            // an array that was read from bytes has the declared class
            compared[0]++;
            return differ(values, others, depth, compared);
        }
        if (left == null || right == null || left.getClass() != right.getClass()) {
            return true;
        }
        Class<?> type = left.getClass();
        if (EXACT.contains(type) || left instanceof Enum<?> || left instanceof Double || left instanceof Float) {
            return !key(left).equals(key(right));
        }
        compared[0]++;
        if (left instanceof Optional<?> option) {
            return differ(option.orElse(null), ((Optional<?>) right).orElse(null), depth + 1, compared);
        }
        if (type.isArray()) {
            return !Objects.deepEquals(left, right);
        }
        Shape shape = SHAPES.get(type);
        if (shape.change() != null && ValueKind.of(type) == ValueKind.OBJECT && shape.comparesIdentity()) {
            return differ(CompositeValues.of(left), CompositeValues.of(right), depth, compared);
        }
        if (shape.change() != null) {
            return !shape.comparesIdentity() && sayTheyDiffer(left, right);
        }
        return shape.fields().stream()
                .anyMatch(field -> differ(read(field, left), read(field, right), depth + 1, compared));
    }

    /** Sets and maps are equal in any order. */
    private static Object[] elements(Object container) {
        boolean isMap = container instanceof Map<?, ?>;
        return isMap || container instanceof Set<?>
                ? ContentOrder.sorted(CompositeValues.of(container), isMap)
                : CompositeValues.of(container);
    }

    /** What an author's {@code equals} says; nothing is known if it throws. */
    private static boolean sayTheyDiffer(Object left, Object right) {
        try {
            return !left.equals(right);
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return false;
        }
    }

    private static boolean differ(Object[] left, Object[] right, int depth, int[] compared) {
        boolean differ = left.length != right.length;
        for (int i = 0; i < left.length && !differ; i++) {
            differ = differ(left[i], right[i], depth + 1, compared);
        }
        return differ;
    }

    private static Object read(Field field, Object value) {
        try {
            return field.get(value);
        } catch (IllegalAccessException e) {
            throw new AssertionError("an accessible field is not accessible: " + field, e);
        }
    }

    private static Shape shapeOf(Class<?> type) {
        boolean isEnum = Enum.class.isAssignableFrom(type);
        if (type.isArray() || type.getClassLoader() == null && !isEnum) {
            return changing(type, "is not known to be immutable");
        }
        List<Field> fields = new ArrayList<>();
        Class<?> c = type;
        for (; c != null && c.getClassLoader() != null; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                if (!Modifier.isFinal(field.getModifiers())) {
                    return changing(type, "has a field that is not final, " + field.getName());
                }
                try {
                    field.setAccessible(true);
                } catch (RuntimeException e) {
                    return changing(type, "has a field that cannot be read by reflection, " + field.getName());
                }
                fields.add(field);
            }
        }
        if (c != Object.class && c != Record.class && !isEnum) {
            return changing(type, "is a " + c.getName() + ", which is not known to be immutable");
        }
        if (ValueKind.of(type) == ValueKind.OBJECT && ObjectReflection.of(type).canChange()) {
            return changing(type, "belongs to one process");
        }
        return new Shape(fields, null, !isEnum && comparesIdentity(type));
    }

    private static Shape changing(Class<?> type, String why) {
        return new Shape(List.of(), why, comparesIdentity(type));
    }

    /** Whether code can distinguish two objects with equal content. */
    private static boolean comparesIdentity(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() == Object.class;
        } catch (NoSuchMethodException e) {
            throw new AssertionError("every class has equals", e);
        }
    }
}
