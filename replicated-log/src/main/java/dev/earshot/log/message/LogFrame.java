package dev.earshot.log.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one member sends to another in one step. A frame without packets is a heartbeat, which serves all logs.
 *
 * @param disk the number of the sender's store
 * @param boot a random number that differs with each start of the sender
 * @param hears whether the sender hears the addressee, and its own disk makes progress
 * @param millis the sender's wall clock
 * @param stamp missing if the sender has no folder
 */
public record LogFrame(
        long disk,
        long boot,
        boolean hears,
        List<LogPacket> packets,
        long millis,
        @Nullable RollbackStamp stamp) {}
