package dev.earshot.runtime.member;

import java.util.Arrays;
import java.util.Map;

/**
 * The results of the instances that ended last here, for those that come too late. As many as fit, one per number modulo
 * the capacity, which is right for numbers that count upwards.
 */
final class PastResults {
    private final long[] numbers;
    private final Object[] results;

    PastResults(int capacity) {
        numbers = new long[Integer.highestOneBit(Math.max(1, capacity))];
        results = new Object[numbers.length];
    }

    void put(long number, Object result) {
        int place = (int) number & numbers.length - 1;
        if (result != null && (results[place] == null || number >= numbers[place])) {
            numbers[place] = number;
            results[place] = result;
        }
    }

    /** The result of the instance; null if it is not known any more, or there was none. */
    Object get(long number) {
        int place = (int) number & numbers.length - 1;
        return numbers[place] == number ? results[place] : null;
    }

    void clear() {
        Arrays.fill(results, null);
    }

    /** Adds all that are known. */
    void addTo(Map<Long, Object> all) {
        for (int i = 0; i < numbers.length; i++) {
            if (results[i] != null) {
                all.put(numbers[i], results[i]);
            }
        }
    }
}
