package dev.earshot.log.data;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.Codec;

/**
 * An operator's change of the configuration.
 *
 * @param address of a member that is added; empty keeps the address of one that has a seat. In a withheld change it is
 *     the reason, or empty before 0.7.0.
 */
public record MembershipChange(Kind kind, String name, String address) {
    private static final Codec<MembershipChange> CODEC = Codec.of(MembershipChange.class);

    /** What is changed. */
    public enum Kind {
        /** Adds a voter, promotes a learner, or changes a voter's address. */
        VOTER,
        /** Adds a learner, demotes a voter, or changes a learner's address. */
        LEARNER,
        REMOVE,
        /** Hands over to a voter. */
        LEAD,
        /** Changes nothing. The leader puts it in the place of a change that would stop the log. */
        WITHHELD
    }

    /** The command of a chunk that holds this change. */
    public byte[] bytes() {
        return CODEC.bytes(this);
    }

    /**
     * Reads such a command.
     *
     * @throws MalformedException if it is none
     */
    public static MembershipChange of(byte[] bytes) {
        return CODEC.read(new ByteReader(bytes));
    }
}
