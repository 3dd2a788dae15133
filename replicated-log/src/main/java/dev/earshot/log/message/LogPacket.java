package dev.earshot.log.message;

import java.util.List;

/**
 * The messages of one log in a frame, with the sender's position in that log.
 *
 * @param lineage identifies the founding of the log; 0 if the sender has none yet
 * @param commit the sender has applied all slots up to this one; -1 without a lineage
 * @param index the index of the last command in those slots
 * @param touched the sender has taken part in no later slot
 * @param floor all members have applied the slots up to this one, as far as the sender knows
 */
public record LogPacket(
        String log, long lineage, long commit, long index, long touched, long floor, List<LogMessage> messages) {}
