package dev.earshot.runtime.akka.cluster;

import akka.actor.ActorRef;
import akka.actor.Address;
import dev.earshot.runtime.wire.Endpoint;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sends frames to one member. It is thread-safe. */
@NullMarked
final class MemberLink {
    static final String GATE = "earshot-frames";

    final String process;
    final Endpoint where;
    final Address address;
    private final ArteryInternals artery;
    private volatile ActorRef gate;

    @SuppressWarnings("VolatileArrayField") // a frame is never written to
    private volatile byte @Nullable [] last;

    MemberLink(String process, Endpoint where, ArteryInternals artery) {
        this.process = process;
        this.where = where;
        this.address = ClusterCarrier.address(where);
        this.artery = artery;
        this.gate = artery.resolve(address, GATE);
    }

    void send(byte[] frame) {
        last = frame;
        gate.tell(frame, ActorRef.noSender());
    }

    /** Lets go of Akka's association, which may have been removed. */
    void renew() {
        gate = artery.resolve(address, GATE);
    }

    /** Sends the last frame again, so that a peer that is back need not wait for the next heartbeat. */
    void repeat() {
        byte[] frame = last;
        if (frame != null) {
            gate.tell(frame, ActorRef.noSender());
        }
    }
}
