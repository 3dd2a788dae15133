package dev.earshot.verifier.tla;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The finite instance that TLC checks.
 *
 * @param parameters by the names of their fields
 * @param values what an input or an altered message may have as a value, and an input as a whole number
 * @param numbers the other whole numbers of an altered message, and the lengths of a list in an input
 * @param phases how many phases are run, if the module counts them
 * @param coordinators how many coordinators are chosen freely, if the algorithm asks for them by number; the later ones
 *     take turns
 */
public record Bounds(
        int n,
        Map<String, Integer> parameters,
        NavigableSet<Long> values,
        NavigableSet<Long> numbers,
        int phases,
        int coordinators) {
    /** Copies the collections. */
    public Bounds {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        values = Collections.unmodifiableNavigableSet(new TreeSet<>(values));
        numbers = Collections.unmodifiableNavigableSet(new TreeSet<>(numbers));
    }
}
