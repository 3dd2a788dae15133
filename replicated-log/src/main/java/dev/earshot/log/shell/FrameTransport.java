package dev.earshot.log.shell;

import dev.earshot.log.message.LogFrame;

/** How the frames of one host reach the others. Only the loop calls it. */
public interface FrameTransport {
    /** Begins to carry frames to and from the host. */
    void start(HostRunner shell);

    /** Sends a frame, or loses it. */
    void send(String to, LogFrame frame);

    /** The member of this name is at this address. */
    default void locate(String name, String address) {}

    /** Throws a {@link dev.earshot.runtime.core.RefusedException} if no member may be at this address. */
    default void check(String address) {}

    /** Ends it, whether or not it was started. */
    void close();
}
