package dev.earshot.log.ports;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The state machine, as a replica sees it. What it throws stops the replica. */
public interface StateMachinePort {
    /** The time in the log, in milliseconds since 1970, when it has grown and before a restore. */
    void advance(long millis);

    /** Applies a command, and returns its answer. */
    byte[] apply(byte[] command);

    /**
     * Returns the command with its relative deadlines so many milliseconds later. The leader proposes the result instead
     * while the log's time may be that far behind. It must not throw, or change the argument.
     */
    default byte[] prolong(byte[] command, long millis) {
        return command;
    }

    /** A hash of the state that is the same at all members after the same commands. */
    long digest();

    /** Captures the state. */
    Capture snapshot();

    /** Whether later commands leave a capture as it is, so that another thread may write it meanwhile. */
    default boolean snapshotsInBackground() {
        return true;
    }

    /** Replaces the state by a snapshot. */
    void restore(InputStream in) throws IOException;

    /** A captured state. */
    interface Capture {
        void writeTo(OutputStream out) throws IOException;
    }
}
