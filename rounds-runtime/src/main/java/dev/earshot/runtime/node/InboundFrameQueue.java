package dev.earshot.runtime.node;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The bounded queue of frames that wait for a turn. It is thread-safe. */
@NullMarked
final class InboundFrameQueue {
    private static final int FRAME_OVERHEAD = 64;

    private final int mostBytes;
    private List<byte[]> frames = new ArrayList<>();
    private long bytes;
    private long dropped;

    InboundFrameQueue(int mostBytes) {
        this.mostBytes = mostBytes;
    }

    /** Queues the frame, or drops it if there is no room. Returns whether it is the first that waits. */
    synchronized boolean offer(byte[] frame) {
        if (bytes + frame.length + FRAME_OVERHEAD > mostBytes) {
            dropped++;
            return false;
        }
        bytes += frame.length + FRAME_OVERHEAD;
        frames.add(frame);
        return frames.size() == 1;
    }

    /** Removes all frames, the oldest first. */
    synchronized List<byte[]> drain() {
        if (frames.isEmpty()) {
            return List.of();
        }
        List<byte[]> all = frames;
        frames = new ArrayList<>();
        bytes = 0;
        return all;
    }

    synchronized long dropped() {
        return dropped;
    }
}
