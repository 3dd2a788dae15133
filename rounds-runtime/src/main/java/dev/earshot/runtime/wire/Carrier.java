package dev.earshot.runtime.wire;

import java.util.function.Consumer;

/**
 * Carries frames between the members of a group. It may lose, repeat and reorder them, and need not know who sent one.
 * It promises one thing: only the addressee can read a frame. Members rely on that to authenticate senders.
 */
public interface Carrier extends AutoCloseable {
    /** The maximum size of a frame in bytes. */
    int LARGEST = 250_000;

    /**
     * Begins to listen.
     *
     * @param frames takes what arrives, from any thread, and does not block
     * @param failed told if nothing can be carried any more
     * @throws dev.earshot.runtime.core.RefusedException if it cannot
     */
    void open(Consumer<byte[]> frames, Consumer<RuntimeException> failed);

    /** Sends a frame to the process with this index, without blocking. */
    void send(int to, byte[] frame);

    /** The carrier's view of the process, as one word for operators. */
    default String hint(int process) {
        return "-";
    }

    /** How many frames it has dropped. */
    default long dropped() {
        return 0;
    }

    @Override
    void close();
}
