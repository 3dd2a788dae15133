package dev.earshot.verifier.explore.termination;

import dev.earshot.verifier.explore.search.Repetitions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps apart how often the good rounds must come and where that suffices. The number is the largest that some group needs.
 * It suffices only in the groups whose search has checked that very number.
 */
@NullMarked
final class RepetitionCounts {
    private record Group(int n, Repetitions.Enough found, boolean isWhole) {}

    private final List<Group> groups = new ArrayList<>();

    /** The sizes for which a search has given no number. */
    private final Set<Integer> open = new HashSet<>();

    private int times = 1;
    private int neededAmong;

    /** Takes in the search of a group. There may be several of one size, with different parameters. */
    void add(int n, Repetitions.Enough found, boolean isWhole) {
        groups.add(new Group(n, found, isWhole));
        atLeast(found.times(), n);
    }

    /** Takes in a search that has given no number. */
    void addOpen(int n) {
        open.add(n);
    }

    /** Takes in that a group of this size needs so many times. */
    void atLeast(int count, int n) {
        if (count > times || neededAmong == 0) {
            times = count;
            neededAmong = n;
        }
    }

    /** Each smaller number is too few for some group. */
    int times() {
        return times;
    }

    /** The size of the first group that needs so many times; 0 before there is one. */
    int neededAmong() {
        return neededAmong;
    }

    /** The groups in which the number was seen to suffice. */
    SearchedGroups checked() {
        SearchedGroups checked = new SearchedGroups();
        open.forEach(checked::addOpen);
        for (Group group : groups) {
            if (times <= group.found().upTo()) {
                checked.add(group.n(), group.isWhole());
            } else {
                checked.addOpen(group.n());
            }
        }
        return checked;
    }

    /** Why the number may fail in a group for which a smaller one suffices. A lack of budget is no such reason. */
    Optional<String> doubt() {
        for (Group group : groups) {
            if (times > group.found().upTo() && group.found().beyond() instanceof Repetitions.Unknown unknown) {
                return Optional.of("for n=" + group.n() + ", " + unknown.why());
            }
        }
        return Optional.empty();
    }
}
