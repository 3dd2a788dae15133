package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the smallest of the most frequent values, with O(n log n) comparisons if they are totally ordered.
 *
 * @hidden
 */
@Internal
@NullMarked
final class Plurality {
    /** So many values are counted one by one, which needs no memory. Then all are sorted. */
    private static final int MOST_SCANS = 16;

    /** Where there are more, integers sort so quickly that it pays after this many scans. */
    private static final int MOST_SCANS_OF_INTEGERS = 2;

    private Plurality() {}

    /** @param size how many of the values are not null, at least 1 */
    static Object smallestOf(@Nullable Object[] values, int size) {
        Object best = null;
        int bestCount = 0;
        int scans = 0;
        for (int i = 0; i < values.length && 2 * bestCount <= size; i++) {
            Object candidate = values[i];
            if (candidate == null || candidate.equals(best)) {
                continue;
            }
            if (scans == MOST_SCANS_OF_INTEGERS && size > MOST_SCANS && areIntegers(values)) {
                return ofIntegers(values, size);
            }
            if (scans++ == MOST_SCANS && areSortable(values, candidate)) {
                return bySorting(Arrays.stream(values).filter(Objects::nonNull).toArray());
            }
            int count = count(candidate, values, 0, values.length);
            if (best == null || count > bestCount || (count == bestCount && compare(candidate, best) < 0)) {
                best = candidate;
                bestCount = count;
            }
        }
        return Objects.requireNonNull(best);
    }

    private static boolean areIntegers(@Nullable Object[] values) {
        for (Object value : values) {
            if (value != null && !(value instanceof Integer)) {
                return false;
            }
        }
        return true;
    }

    /** The result is one of the given objects, as on the other paths. */
    private static Object ofIntegers(@Nullable Object[] values, int size) {
        // each number above its place
        long[] sorted = new long[size];
        for (int i = 0, count = 0; i < values.length; i++) {
            if (values[i] instanceof Integer number) {
                sorted[count++] = ((long) number << Integer.SIZE) | i;
            }
        }
        Arrays.sort(sorted);
        int best = 0;
        for (int start = 0, end = 0, most = 0; start < size; start = end) {
            while (end < size && sorted[end] >> Integer.SIZE == sorted[start] >> Integer.SIZE) {
                end++;
            }
            if (end - start > most) {
                most = end - start;
                best = (int) sorted[start];
            }
        }
        return Objects.requireNonNull(values[best]);
    }

    private static boolean areSortable(@Nullable Object[] values, Object one) {
        Class<?> type = one instanceof Enum<?> constant ? constant.getDeclaringClass() : one.getClass();
        return one instanceof Comparable && Arrays.stream(values).allMatch(it -> it == null || type.isInstance(it));
    }

    /** Equal values are in one run of the order, which may have others too, as 2.0 and 2.00 are. */
    private static Object bySorting(Object[] values) {
        Arrays.sort(values);
        Object best = values[0];
        int bestCount = 0;
        int end = 0;
        for (int i = 0; i < values.length; i++) {
            while (end <= i || (end < values.length && compare(values[i], values[end]) == 0)) {
                end++;
            }
            int count = end - i > bestCount ? count(values[i], values, i, end) : 0;
            if (count > bestCount) {
                best = values[i];
                bestCount = count;
            }
        }
        return best;
    }

    private static int count(Object value, @Nullable Object[] values, int from, int to) {
        int count = 0;
        for (int i = from; i < to; i++) {
            Object other = values[i];
            count += other != null && other.equals(value) ? 1 : 0;
        }
        return count;
    }

    @SuppressWarnings("unchecked")
    private static int compare(Object left, Object right) {
        return ((Comparable<Object>) left).compareTo(right);
    }
}
