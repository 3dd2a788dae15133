package dev.earshot.runtime.node;

import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * The clock of a {@link NodeMachine}, and where its frames, outcomes and notices go. The machine calls these during its
 * steps, and they must not call it back.
 *
 * @hidden
 */
@Internal
@NullMarked
public interface NodePorts {
    /** Monotonic nanoseconds from any origin. It is read at the start of a turn, and before and after a sync. */
    long now();

    /** Sends a frame, which may be lost, repeated or overtaken. Nobody but the addressee may read it. */
    void send(int to, byte[] frame);

    /** Takes a line for the operator. */
    void notice(String line);

    /** Takes a line about something that has gone wrong. */
    default void warning(String line) {
        notice(line);
    }

    /** An instance has this outcome, after so many nanoseconds. A result is durable by now. */
    default void outcome(Reply reply, long nanos) {}

    /** The journal was synced, which took so many nanoseconds. */
    default void synced(long nanos) {}
}
