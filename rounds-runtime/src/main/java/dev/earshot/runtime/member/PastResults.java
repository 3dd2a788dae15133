package dev.earshot.runtime.member;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** The latest results, kept for latecomers. */
sealed interface PastResults permits ResultStore, PastResults.ByNumber {
    /** A result without a date counts as the newest when it is stored. */
    long UNDATED = -1;

    /** Ignores a result that is null. */
    void put(long number, Object result);

    /** The same for a result that came at an earlier {@linkplain #nextDate date}. */
    default void put(long number, Object result, long date) {
        put(number, result);
    }

    /** The date of a result that comes now, and is stored when its instance ends. */
    default long nextDate() {
        return UNDATED;
    }

    /** Stores the result of an instance that has never run here. */
    default void putFetched(long number, Object result) {
        put(number, result);
    }

    /** The result of the instance; null if it is not known any more, or there was none. */
    Object get(long number);

    void clear();

    /** Adds all that are known. */
    void addTo(Map<Long, Object> all);

    /** The same results, in a store that suits any numbers. */
    ResultStore byAge();

    /** A result's place is its number modulo the capacity. This is faster, and suits only consecutive numbers. */
    final class ByNumber implements PastResults {
        private final int capacity;
        /** They grow to the capacity at the second result, since most simulations have one instance. */
        private long[] numbers = new long[1];

        private Object[] results = new Object[1];

        ByNumber(int capacity) {
            this.capacity = Integer.highestOneBit(Math.max(1, capacity));
        }

        @Override
        public void put(long number, Object result) {
            if (numbers.length < capacity && results[0] != null && numbers[0] != number) {
                long firstNumber = numbers[0];
                Object first = results[0];
                numbers = new long[capacity];
                results = new Object[capacity];
                put(firstNumber, first);
            }
            int place = (int) number & numbers.length - 1;
            if (result != null && (results[place] == null || number >= numbers[place])) {
                numbers[place] = number;
                results[place] = result;
            }
        }

        @Override
        public Object get(long number) {
            int place = (int) number & numbers.length - 1;
            return numbers[place] == number ? results[place] : null;
        }

        @Override
        public void clear() {
            Arrays.fill(results, null);
        }

        @Override
        public void addTo(Map<Long, Object> all) {
            for (int i = 0; i < numbers.length; i++) {
                if (results[i] != null) {
                    all.put(numbers[i], results[i]);
                }
            }
        }

        @Override
        public ResultStore byAge() {
            Map<Long, Object> inOrder = new TreeMap<>();
            addTo(inOrder);
            ResultStore byAge = new ResultStore(capacity);
            inOrder.forEach(byAge::put);
            return byAge;
        }
    }
}
