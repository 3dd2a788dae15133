package dev.earshot.log.ports;

/**
 * The timeouts and limits that all logs of a member share.
 *
 * @param timeout nanoseconds of silence after which a member is suspected; a lease lasts half of it
 * @param patience nanoseconds without progress after which requests and reads fail
 * @param drift the bound on how much faster one member's clock runs than another's, such as 0.01
 * @param snapshotBytes a snapshot is taken after commands of this weight, or of the size of the last one if that is more
 * @param memory the bytes of the heap that each of these may take: kept answers, waiting proposals, the tails, and
 *     what a restart has to replay
 */
public record HostSettings(long timeout, long patience, double drift, long snapshotBytes, long memory) {
    /** With a fixed, ample memory. */
    public HostSettings(long timeout, long patience, double drift, long snapshotBytes) {
        this(timeout, patience, drift, snapshotBytes, 1L << 40);
    }

    /** The memory of a member in this JVM. */
    public static long shareOfHeap() {
        return Runtime.getRuntime().maxMemory() / 10;
    }

    /** The interval of heartbeats and of repeated messages. */
    public long retry() {
        return timeout / 8;
    }

    /** The longest that an answer takes while round trips and syncs stay below the timeout, with a margin. */
    public long longestAnswer() {
        return 4 * timeout;
    }

    /** How long a member promises to follow only the holder of a lease. */
    public long promise() {
        return timeout / 2;
    }
}
