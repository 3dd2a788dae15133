package dev.earshot.log.replica;

import dev.earshot.log.message.LogPacket;
import dev.earshot.log.transit.InFlightMessages;
import java.util.ArrayList;
import java.util.List;

/** Another member, as all logs of a host see it: whether it is reachable, and what waits to be sent to it. */
final class PeerLink {
    static final long NO_ROUND = -1;

    final String name;
    final InFlightMessages transit;

    /** The logs that have messages for it. */
    final List<ReplicaPeer> pending = new ArrayList<>();

    /** Packets for it that belong to no open log. */
    final List<LogPacket> refusals = new ArrayList<>();

    /** From its last frame; 0 until there is one. */
    long disk;

    long boot;
    long heardAt;

    /** Whether frames pass both ways. A new contact has that credit for one timeout. */
    boolean reachable = true;

    /** The number of logs in which it has a seat. */
    int seats;

    /** The round in which it was asked for its clock. Each tick forgets that, since the echo may be lost. */
    long askedIn = NO_ROUND;

    boolean urgent;
    boolean sentSinceTick;

    /** The weight of the decisions that wait for a frame to it. */
    long lingering;

    PeerLink(String name, InFlightMessages transit, long now) {
        this.transit = transit;
        this.name = name;
        this.heardAt = now;
    }
}
