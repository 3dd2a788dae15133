package dev.earshot.verifier.explore.termination;

import dev.earshot.verifier.explore.search.Repetitions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps apart how often the good rounds must come and where that suffices. The number is the largest that some group needs.
 * It suffices only in the groups whose search has checked that very number.
 */
@NullMarked
final class RepetitionCounts {
    private record Group(SearchScope scope, Repetitions.Enough found, boolean isWhole) {
        int n() {
            return scope.n();
        }
    }

    private final List<Group> groups = new ArrayList<>();

    /** The sizes for which a search has given no number. */
    private final Set<Integer> open = new HashSet<>();

    private int times = 1;
    private int neededAmong;
    private Optional<String> missed = Optional.empty();

    /** Takes in the search of a group. There may be several of one size, with different parameters. */
    void add(SearchScope scope, Repetitions.Enough found, boolean isWhole) {
        groups.add(new Group(scope, found, isWhole));
        atLeast(found.times(), scope.n());
    }

    /** Takes in a search that has given no number. */
    void addOpen(int n) {
        open.add(n);
    }

    /**
     * Takes in a run that misses the goal after so many times. It shows only that they are too few, so the next number is a
     * guess. If the searches of its size have seen that they suffice, the searches do not cover all runs, as when an algorithm
     * fails only with three different inputs.
     */
    void addRefutation(int count, int n) {
        List<Group> ofSize = groups.stream().filter(group -> group.n() == n).toList();
        if (!open.contains(n)
                && !ofSize.isEmpty()
                && ofSize.stream()
                        .allMatch(group -> group.isWhole() && group.found().times() <= count)) {
            missed = Optional.of("for n=" + n + ", the search has missed the refuting run, so it may miss others too");
        }
        atLeast(count + 1, n);
    }

    private void atLeast(int count, int n) {
        if (count > times || neededAmong == 0) {
            times = count;
            neededAmong = n;
        }
    }

    /** Each smaller number is too few for some group. */
    int times() {
        return times;
    }

    /** The claims of earlier good rounds that some group can break the last time, if the good rounds come so many times. */
    Stream<String> falseClaims(int count) {
        return groups.stream().flatMap(group -> group.found().falseClaims().getOrDefault(count, List.of()).stream());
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
                checked.add(group.scope(), group.isWhole());
            } else {
                checked.addOpen(group.n());
            }
        }
        return checked;
    }

    /** Why no search can vouch that anything suffices, if a run contradicts one of them. */
    Optional<String> missedRun() {
        return missed;
    }

    /** Why the number may fail in a group that was searched. A lack of budget is no such reason. */
    Optional<String> doubt() {
        for (Group group : groups) {
            if (times > group.found().upTo() && group.found().beyond() instanceof Repetitions.Unknown unknown) {
                return Optional.of("for " + group.scope().text() + ", " + unknown.why());
            }
        }
        return missed;
    }
}
