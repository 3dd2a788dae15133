package dev.earshot.runtime.wire;

import java.util.function.Consumer;

/**
 * Carries frames between the members of a group. It may lose, repeat and reorder them, and need not know who sent one. It promises one
 * thing: what is sent to a process is read by nobody else. Members build on that to know who speaks ({@link Admission}).
 */
public interface Carrier extends AutoCloseable {
    /** No frame has more bytes. */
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

    /** What it believes of the process, in a word for people. */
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
