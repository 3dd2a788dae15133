package dev.earshot.log.message;

import java.util.List;

/**
 * What one member sends to another in one step. A frame without packets is a heartbeat, which serves all logs.
 *
 * @param disk the number of the sender's store
 * @param boot a random number that differs with each start of the sender
 * @param hears whether the sender hears the addressee, and its own disk makes progress
 */
public record Frame(long disk, long boot, boolean hears, List<Packet> packets) {}
