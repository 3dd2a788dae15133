package dev.earshot.verifier.explore.termination;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The sizes of the groups in which a search has found no counterexample, and whether it has covered them. */
final class SearchedGroups {
    private final SortedSet<Integer> whole = new TreeSet<>();
    private final SortedSet<Integer> partial = new TreeSet<>();
    private final SortedSet<Integer> open = new TreeSet<>();

    /** A size with several values of the parameters is covered only if each is. */
    void add(int n, boolean isWhole) {
        (isWhole && !open.contains(n) ? whole : partial).add(n);
        whole.removeAll(partial);
    }

    /** Takes in a search that has shown nothing, so that its size is not covered whatever others show. */
    void addOpen(int n) {
        open.add(n);
        if (whole.remove(n)) {
            partial.add(n);
        }
    }

    boolean isEmpty() {
        return whole.isEmpty() && partial.isEmpty();
    }

    boolean areWhole() {
        return partial.isEmpty();
    }

    boolean isWhole(int n) {
        return whole.contains(n);
    }

    /** The sizes that are covered, as in "n=1 to 3". */
    String wholeSizes() {
        return sizes(whole);
    }

    /**
     * As in "from every reachable state for n=2, 3, and from the states that the budget allowed for n=4".
     *
     * @param restriction what follows the states, if only some of them are starts
     */
    String text(String restriction) {
        List<String> parts = new ArrayList<>();
        if (!whole.isEmpty()) {
            parts.add("from every reachable state" + restriction + " for " + sizes(whole));
        }
        if (!partial.isEmpty()) {
            parts.add("from the states that the budget allowed" + restriction + " for " + sizes(partial));
        }
        return String.join(", and ", parts);
    }

    private static String sizes(SortedSet<Integer> sizes) {
        return sizes.size() > 2 && sizes.last() - sizes.first() == sizes.size() - 1
                ? "n=" + sizes.first() + " to " + sizes.last()
                : sizes.stream().map(String::valueOf).collect(Collectors.joining(", ", "n=", ""));
    }
}
