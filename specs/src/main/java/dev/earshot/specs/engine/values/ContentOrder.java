package dev.earshot.specs.engine.values;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.ObjectReflection;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An order of values that is the same in every JVM: numbers and strings ascend, constants and processes are in their
 * order, and other values are compared part by part. It calls no code of an author.
 */
public final class ContentOrder {
    private ContentOrder() {}

    /** Zero for values with the same parts, and for objects of one class whose content is unknown. */
    public static int compare(@Nullable Object left, @Nullable Object right) {
        return compare(left, right, 0);
    }

    @SuppressWarnings("ReferenceEquality")
    private static int compare(@Nullable Object left, @Nullable Object right, int depth) {
        if (left == right || left == null || right == null) {
            return Boolean.compare(left != null, right != null);
        }
        if (left instanceof Pid pid && right instanceof Pid other) {
            return Integer.compare(pid.index(), other.index());
        }
        if (left instanceof Integer number && right instanceof Integer other) {
            return number.compareTo(other);
        }
        if (left.getClass() != right.getClass() && family(left) != family(right)) {
            return family(left).getName().compareTo(family(right).getName());
        }
        if (!CompositeValues.isComposite(left) && !(left instanceof Collection<?> || left instanceof Map<?, ?>)) {
            return compareAtoms(left, right);
        }
        CompositeValues.requireShallow(left, depth, CompositeValues.DEEPEST_WITH_VARIABLES);
        return Arrays.compare(
                CompositeValues.of(left), CompositeValues.of(right), (one, other) -> compare(one, other, depth + 1));
    }

    @SuppressWarnings("unchecked")
    private static int compareAtoms(Object left, Object right) {
        boolean isOrdered =
                left instanceof Enum<?> || (left instanceof Comparable<?> && ObjectReflection.isOfJdk(left.getClass()));
        int order = isOrdered ? ((Comparable<Object>) left).compareTo(right) : 0;
        return order == 0 && (left instanceof PidSet || Atom.of(left.getClass()).isPresent())
                ? Atom.text(left).compareTo(Atom.text(right))
                : order;
    }

    private static Class<?> family(Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.getDeclaringClass();
        }
        if (value instanceof Object[]) {
            return Object[].class;
        }
        return value instanceof Map<?, ?>
                ? Map.class
                : value instanceof Collection<?> ? Collection.class : value.getClass();
    }

    /** The elements in this order, or pairs of keys and values by their keys. The given array is not changed. */
    public static @Nullable Object[] sorted(@Nullable Object[] parts, boolean inPairs) {
        int width = inPairs ? 2 : 1;
        int next = width;
        while (next < parts.length && compare(parts[next - width], parts[next]) < 0) {
            next += width;
        }
        if (next >= parts.length) {
            return parts;
        }
        Integer[] starts = new Integer[parts.length / width];
        Arrays.setAll(starts, i -> i * width);
        Arrays.sort(starts, (one, other) -> {
            int byKey = compare(parts[one], parts[other]);
            return byKey != 0 || !inPairs ? byKey : compare(parts[one + 1], parts[other + 1]);
        });
        @Nullable Object[] sorted = new Object[parts.length];
        for (int i = 0; i < starts.length; i++) {
            System.arraycopy(parts, starts[i], sorted, i * width, width);
        }
        return sorted;
    }
}
