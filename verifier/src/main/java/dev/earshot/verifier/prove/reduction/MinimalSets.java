package dev.earshot.verifier.prove.reduction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Finds the sets of a list that have no proper subset in that list. */
@NullMarked
final class MinimalSets {
    private MinimalSets() {}

    /**
     * Returns at most {@code limit} minimal sets, in the order of the list. Of equal sets it keeps the first.
     *
     * <p>To confirm that a set is minimal takes a comparison with every smaller set, so the search stops at the limit.
     */
    static <T> List<Set<T>> first(int limit, List<Set<T>> sets) {
        Set<Set<T>> distinct = new LinkedHashSet<>(sets);
        List<Set<T>> bySize = new ArrayList<>(distinct);
        bySize.sort(Comparator.comparingInt(Set::size));
        return distinct.stream()
                .filter(set -> !hasProperSubset(set, bySize))
                .limit(limit)
                .toList();
    }

    private static <T> boolean hasProperSubset(Set<T> set, List<Set<T>> bySize) {
        return bySize.stream().takeWhile(other -> other.size() < set.size()).anyMatch(set::containsAll);
    }
}
