package dev.earshot.log.ports;

import dev.earshot.log.data.ConfiguredMember;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a replica: its leader, its members, and how far it has committed and applied.
 *
 * @param leader the leader, unless it is suspected or has no quorum
 * @param slot the last applied slot
 * @param commit the highest index that is known to be committed, here or at another member
 * @param applied the index of the last applied command
 * @param snapshot the slot of the last snapshot, or 0
 * @param epoch how often the leader has changed
 * @param members empty until the log is founded or joined
 * @param stopped why the replica has stopped, if it has
 */
public record ReplicaStatus(
        @Nullable String leader,
        long slot,
        long commit,
        long applied,
        long snapshot,
        long epoch,
        List<Member> members,
        @Nullable String stopped) {
    /**
     * A member as this one sees it.
     *
     * @param applied its last reported index, or -1; only the leader hears from all
     * @param seated whether the store that it runs with holds its seat
     */
    public record Member(ConfiguredMember seat, boolean reachable, long applied, boolean seated) {}
}
