package dev.earshot.log;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The state that a log replicates. Each member has an instance of its own, which only the host's thread calls.
 *
 * <p>It must be deterministic: no clock, no randomness, no order of a hash table that differs between JVMs. An exception
 * from any method but {@link #query} stops the log at this member, so answer a bad command with an error of your own.
 *
 * <p>This counter adds up the first bytes of its commands:
 *
 * <pre>{@code
 * final class Counter implements StateMachine {
 *     long sum;
 *
 *     public byte[] apply(byte[] command) {
 *         sum += command[0];
 *         return command;
 *     }
 *
 *     public Snapshot snapshot() {
 *         long captured = sum;
 *         return out -> new DataOutputStream(out).writeLong(captured);
 *     }
 *
 *     public void restore(InputStream in) throws IOException {
 *         sum = new DataInputStream(in).readLong();
 *     }
 * }
 * }</pre>
 */
public interface StateMachine {
    /** Applies a command and returns its answer. The command is this method's to keep, and the answer is copied. */
    byte[] apply(byte[] command);

    /** Captures the state. The log writes it before the next command, unless {@link #snapshotsInBackground}. */
    Snapshot snapshot();

    /**
     * Whether another thread may write a snapshot while commands go on. That spares a large state a pause. Return true
     * only if {@link #snapshot} captures a copy or an immutable structure, which no later command changes.
     *
     * @since 0.10.0
     */
    default boolean snapshotsInBackground() {
        return false;
    }

    /** Replaces the whole state by what a {@link Snapshot} wrote, at this member or another. */
    void restore(InputStream in) throws IOException;

    /**
     * Takes the time in the log, before the commands of each slot in which it has grown, and before {@link #restore}.
     * It is the same at all members and never falls.
     *
     * @param millis since 1970, by the clocks of a majority; if those were set back, it runs on ahead of them
     */
    default void advance(long millis) {}

    /** A hash of the state, which members compare along with a hash of all answers. Keep it up to date in apply. */
    default long digest() {
        return 0;
    }

    /** Answers a remote client's query without changing the state. An exception refuses that query only. */
    default byte[] query(byte[] query) {
        throw new UnsupportedOperationException(getClass().getName() + " answers no queries; override query");
    }

    /** The state at one index. */
    @FunctionalInterface
    interface Snapshot {
        /** Writes it, for {@link StateMachine#restore} to read. */
        void writeTo(OutputStream out) throws IOException;
    }
}
