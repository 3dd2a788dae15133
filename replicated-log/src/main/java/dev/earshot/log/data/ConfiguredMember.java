package dev.earshot.log.data;

/**
 * A member's place in a configuration.
 *
 * @param address where the others reach it, as {@code host:port}
 * @param disk the random number of the store that holds the seat, or 0 while none does. A member of this name with
 *     another store does not vote.
 */
public record ConfiguredMember(String name, String address, long disk, Role role) {
    /** What a member does. */
    public enum Role {
        /** It is a process of each slot. */
        VOTER,
        /** It learns, and becomes a voter when it has caught up. */
        JOINING,
        /** It learns. */
        LEARNER
    }
}
