package dev.earshot.log.replica;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.message.LogMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Another member, as one log sees it. */
final class ReplicaPeer {
    /** The commit of a peer that has not been heard since it or this member started, or since it became reachable. */
    static final long UNKNOWN = -2;

    final PeerLink contact;
    final ReplicaPeers owner;
    List<LogMessage> outbox = new ArrayList<>();

    /** Whether it has a seat in a configuration of the window, or is a founder of a log that is blank here. */
    boolean isMember;

    /** Its address in the latest configuration. */
    @Nullable
    String address;

    long commit = UNKNOWN;
    long index = -1;
    long lineage;
    boolean absent;
    boolean quorate = true;

    /** Until then it is told of decisions at once, because it has passed on a command or asked for a read. */
    long eagerUntil;

    /** The last slot in which its message came before the decision. */
    long helpedIn;

    /** The slot to which the last large answer to its fetches brings it. */
    long answeredThrough = UNKNOWN;

    /** While it lacks its seat: the last slot that the leader had applied at that time. */
    long goal = Long.MAX_VALUE;

    long goalAt;

    ReplicaPeer(PeerLink contact, ReplicaPeers owner, long now) {
        this.contact = contact;
        this.owner = owner;
        this.eagerUntil = now;
    }

    String name() {
        return contact.name;
    }

    /** Whether it is reachable and runs the log. */
    boolean isUp() {
        return contact.reachable && !absent;
    }

    /** Whether it runs with the store that holds the seat, as far as is known. */
    boolean holds(ConfiguredMember seat) {
        return contact.disk == seat.disk() || contact.disk == 0;
    }
}
