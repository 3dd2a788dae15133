package dev.earshot.log.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one member sends to another in one step. A frame without packets is a heartbeat, which serves all logs.
 *
 * @param disk the number of the sender's store
 * @param boot a random number that differs with each start of the sender
 * @param hears whether the sender hears the addressee, and its own disk makes progress
 * @param wire the version of the wire format that both members speak
 * @param millis the sender's wall clock; 0 on wire 1
 * @param stamp missing if the sender has no folder, and on wire 1
 */
public record LogFrame(
        long disk,
        long boot,
        boolean hears,
        List<LogPacket> packets,
        int wire,
        long millis,
        @Nullable RollbackStamp stamp) {
    /** The highest version of the wire format that this release speaks. */
    public static final int WIRE = 2;

    /** A frame of wire 1. */
    public LogFrame(long disk, long boot, boolean hears, List<LogPacket> packets) {
        this(disk, boot, hears, packets, 1, 0, null);
    }

    /** What a member that speaks this version gets of it. */
    public LogFrame on(int version) {
        return version >= wire ? this : new LogFrame(disk, boot, hears, packets);
    }
}
