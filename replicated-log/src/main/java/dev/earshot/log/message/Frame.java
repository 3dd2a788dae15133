package dev.earshot.log.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one member sends to another in one step. A frame without packets is a heartbeat, which serves all logs.
 *
 * @param disk the number of the sender's store
 * @param boot a random number that differs with each start of the sender
 * @param hears whether the sender hears the addressee, and its own disk makes progress
 * @param stamp missing if the sender has no folder, or speaks wire 1
 */
public record Frame(
        long disk,
        long boot,
        boolean hears,
        List<Packet> packets,
        @Nullable Stamp stamp) {
    /** A frame without a stamp. */
    public Frame(long disk, long boot, boolean hears, List<Packet> packets) {
        this(disk, boot, hears, packets, null);
    }

    /** The same with this stamp. */
    public Frame stamped(@Nullable Stamp with) {
        return new Frame(disk, boot, hears, packets, with);
    }
}
