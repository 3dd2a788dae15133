package dev.earshot.runtime.instances;

import dev.earshot.runtime.wire.InstanceSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tells one reader of a member's results, once each, of the missed instances that no peer will give a result for. */
public final class GapReader {
    /** The member lacks the results of the first and the last instance, and maybe of others between them. */
    public record Gap(int group, long first, long last) {}

    private final Map<Integer, InstanceSet> told = new HashMap<>();

    /** The number of changes to the doubts at which there was no further gap. */
    private long checked;

    /** The next gap; empty if there is none for now. Always pass the same histories. */
    public Optional<Gap> next(GroupHistories histories) {
        if (checked == histories.changesOfDoubts()) {
            return Optional.empty();
        }
        for (int group : histories.groupsWithDoubts()) {
            InstanceSet known = told.computeIfAbsent(group, any -> InstanceSet.exact());
            InstanceSet lost = histories.of(group).missedExcept(known);
            if (lost.runs() > 0) {
                known.addAll(lost);
                return Optional.of(new Gap(group, lost.first(0), lost.highest()));
            }
        }
        checked = histories.changesOfDoubts();
        return Optional.empty();
    }
}
