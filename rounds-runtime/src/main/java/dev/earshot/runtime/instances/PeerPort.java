package dev.earshot.runtime.instances;

import dev.earshot.runtime.wire.Frame;

/** How the classes that ask peers about instances reach those peers, and hand in the results that they are told. */
public interface PeerPort {
    /** Whether the two have accepted each other, so that parts may go there. */
    boolean isLinked(int peer);

    /** Returns false if no frame can hold the part. */
    boolean send(int to, Frame.Part part);

    /** Whether the peer has been sent so much, since it was heard, that further bulk could overflow its intake. */
    boolean isBusy(int peer);

    /** Takes over a peer's result of an instance that does not run here. That is no vote. */
    void learn(int from, InstanceId name, Object result);

    /** Whether some peer was silent at this time or later. */
    boolean hadSilentPeerSince(long time);
}
