package dev.earshot.log;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.ports.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A log as one member sees it.
 *
 * @param member whose view this is
 * @param leader empty while the leader is suspected or has no quorum
 * @param commitIndex the highest index that the member knows to be committed
 * @param appliedIndex the index of the last command that it has applied
 * @param slot the last slot that it has applied; a slot holds a batch of commands
 * @param snapshotSlot the slot of its last snapshot, or 0
 * @param leaderChanges since the log was founded
 * @param members empty until the log is founded or joined
 * @param stopped why the log has stopped at this member, if it has
 */
public record LogStatus(
        String log,
        String member,
        Optional<String> leader,
        long commitIndex,
        long appliedIndex,
        long slot,
        long snapshotSlot,
        long leaderChanges,
        List<Member> members,
        Optional<String> stopped) {
    /** What a member does. */
    public enum Role {
        /** It counts for the quorum. */
        VOTER,
        /** It votes once it has caught up: it was added, or has a new disk. */
        JOINING,
        /** It applies the log, and does not vote. */
        LEARNER
    }

    /**
     * A member of the log.
     *
     * @param address as {@code host:port}
     * @param appliedIndex as it last reported; only the leader hears from all
     */
    public record Member(String name, String address, Role role, boolean reachable, OptionalLong appliedIndex) {}

    /** Copies the list. */
    public LogStatus {
        members = List.copyOf(members);
    }

    static LogStatus of(String log, String member, ReplicaStatus position) {
        return new LogStatus(
                log,
                member,
                Optional.ofNullable(position.leader()),
                position.commit(),
                position.applied(),
                position.slot(),
                position.snapshot(),
                position.epoch(),
                position.members().stream().map(LogStatus::describe).toList(),
                Optional.ofNullable(position.stopped()));
    }

    private static Member describe(ReplicaStatus.Member member) {
        ConfiguredMember seat = member.seat();
        Role role = switch (seat.role()) {
            case VOTER -> member.seated() ? Role.VOTER : Role.JOINING;
            case JOINING -> Role.JOINING;
            case LEARNER -> Role.LEARNER;
        };
        OptionalLong applied = member.applied() < 0 ? OptionalLong.empty() : OptionalLong.of(member.applied());
        return new Member(seat.name(), seat.address(), role, member.reachable(), applied);
    }

    /** The number of committed commands that this member has yet to apply. */
    public long lag() {
        return commitIndex - appliedIndex;
    }

    /** Whether this member leads. */
    public boolean isLeader() {
        return leader.equals(Optional.of(member));
    }
}
