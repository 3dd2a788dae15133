package dev.earshot.verifier.explore.termination;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The groups in which a search has found no counterexample, and whether it has covered them. */
final class SearchedGroups {
    private final SortedMap<Integer, SearchScope> whole = new TreeMap<>();
    private final SortedMap<Integer, SearchScope> partial = new TreeMap<>();
    private final Set<Integer> open = new HashSet<>();

    /** A size with several values of the parameters is covered only if each is. */
    void add(SearchScope scope, boolean isWhole) {
        (isWhole && !open.contains(scope.n()) ? whole : partial).put(scope.n(), scope);
        whole.keySet().removeAll(partial.keySet());
    }

    /** Takes in a search that has shown nothing, so that its size is not covered whatever others show. */
    void addOpen(int n) {
        open.add(n);
        SearchScope covered = whole.remove(n);
        if (covered != null) {
            partial.put(n, covered);
        }
    }

    boolean isEmpty() {
        return whole.isEmpty() && partial.isEmpty();
    }

    boolean areWhole() {
        return partial.isEmpty();
    }

    boolean isWhole(int n) {
        return whole.containsKey(n);
    }

    /** For a headline: the groups that are covered, as in "for n=1 to 3 with 2 input values", or else the others. */
    String summary() {
        return whole.isEmpty() ? text("") : "for " + SearchScope.text(whole.values());
    }

    /**
     * As in "from every reachable state for n=2, 3, and from the states that the budget allowed for n=4".
     *
     * @param restriction what follows the states, if only some of them are starts
     */
    String text(String restriction) {
        List<String> parts = new ArrayList<>();
        if (!whole.isEmpty()) {
            parts.add("from every reachable state" + restriction + " for " + SearchScope.text(whole.values()));
        }
        if (!partial.isEmpty()) {
            parts.add("from the states that the budget allowed" + restriction + " for "
                    + SearchScope.text(partial.values()));
        }
        return String.join(", and ", parts);
    }
}
