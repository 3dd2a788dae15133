package dev.earshot.runtime.instances;

import dev.earshot.runtime.wire.Frame;

/** How the classes that ask peers about instances reach those peers, and hand in the results that they are told. */
public interface PeerPort {
    /** The version of the wire with the peer; 0 until they have met. */
    int wire(int peer);

    /** Returns false if no frame can hold the part. */
    boolean send(int to, Frame.Part part);

    /** Whether the peer has been sent so much, since it was heard, that further bulk could overflow its intake. */
    boolean isBusy(int peer);

    /** Takes over a peer's result of an instance that has never started here. That is no vote. */
    void learn(int from, InstanceId name, Object result);

    /** Whether the peer is known to speak no version of the wire from this one on. */
    default boolean isBefore(int version, int peer) {
        return wire(peer) > 0 && wire(peer) < version;
    }

    /** Whether some peer was silent at this time or later. */
    boolean hadSilentPeerSince(long time);
}
