package dev.earshot.specs.sampling;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.values.CompositeValues;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The features of a global state: for each field and each pair of fields, a hash of what the processes hold there. A feature
 * leaves out the names of processes, and keeps only the order of numbers. So the stamps 1, 2, 0 have the feature of
 * 0, 7, 3, and a state has a new feature only if the processes stand in a new relation.
 */
@NullMarked
final class StateFeatures {
    /** Of more fields, each is paired only with the next few. */
    private static final int PAIRED = 6;
    /** Parts of a field beyond these are left out. */
    private static final int MOST_PARTS = 256;

    /** One field of all processes, taken apart. */
    private static final class Column {
        /** By process, a hash of all but the numbers. */
        private final long[] frames;
        /** By process, the end of its numbers. */
        private final int[] ends;

        private long[] numbers = new long[8];
        private int size;
        private int parts;

        Column(Object[][] values, int field) {
            frames = new long[values.length];
            ends = new int[values.length];
            for (int p = 0; p < frames.length; p++) {
                parts = 0;
                frames[p] = frame(values[p][field], p);
                ends[p] = size;
            }
        }

        private long frame(@Nullable Object value, int owner) {
            if (value == null || parts++ >= MOST_PARTS) {
                return 0;
            }
            if (value instanceof Number number) {
                numbers = size < numbers.length ? numbers : Arrays.copyOf(numbers, 2 * size);
                numbers[size++] = number.longValue();
                return 1;
            }
            if (value instanceof Boolean || value instanceof String) {
                return value.hashCode();
            }
            if (value instanceof Enum<?> constant) {
                return constant.name().hashCode();
            }
            if (value instanceof Pid pid) {
                return pid.index() == owner ? 2 : 3;
            }
            if (value instanceof PidSet set) {
                return mixed(set.size(), set.contains(owner) ? 2 : 3);
            }
            long frame = value instanceof Record ? value.getClass().getName().hashCode() : 4;
            for (Object part : CompositeValues.of(value)) {
                frame = mixed(frame, frame(part, owner));
            }
            return frame;
        }

        /** A hash of the process's value, with each number replaced by its place among the sorted ones. */
        long ranked(int p, long[] sorted, int distinct) {
            long hash = frames[p];
            for (int i = p == 0 ? 0 : ends[p - 1]; i < ends[p]; i++) {
                hash = mixed(hash, Arrays.binarySearch(sorted, 0, distinct, numbers[i]));
            }
            return hash;
        }
    }

    private StateFeatures() {}

    /**
     * The features of single fields, followed by those of pairs.
     *
     * @param values by process and field
     */
    static long[] of(Object[][] values) {
        Column[] columns = new Column[values[0].length];
        Arrays.setAll(columns, field -> new Column(values, field));
        long[] features = new long[columns.length * (PAIRED + 1)];
        int count = 0;
        for (Column column : columns) {
            features[count] = feature(count, column);
            count++;
        }
        for (int first = 0; first < columns.length; first++) {
            for (int second = first + 1; second < Math.min(columns.length, first + PAIRED + 1); second++) {
                features[count] = feature(count, columns[first], columns[second]);
                count++;
            }
        }
        return Arrays.copyOf(features, count);
    }

    private static long feature(int number, Column... columns) {
        int size = 0;
        for (Column column : columns) {
            size += column.size;
        }
        long[] sorted = new long[size];
        for (Column column : columns) {
            size -= column.size;
            System.arraycopy(column.numbers, 0, sorted, size, column.size);
        }
        Arrays.sort(sorted);
        int distinct = 0;
        for (long each : sorted) {
            if (distinct == 0 || sorted[distinct - 1] != each) {
                sorted[distinct++] = each;
            }
        }
        long sum = 0;
        for (int p = 0; p < columns[0].frames.length; p++) {
            long process = number;
            for (Column column : columns) {
                process = mixed(process, column.ranked(p, sorted, distinct));
            }
            sum += mixed(process, 0);
        }
        return sum;
    }

    private static long mixed(long hash, long more) {
        long product = (Long.rotateLeft(hash, 23) + more + 1) * 0x9e3779b97f4a7c15L;
        return (product ^ product >>> 31) * 0xbf58476d1ce4e5b9L;
    }
}
