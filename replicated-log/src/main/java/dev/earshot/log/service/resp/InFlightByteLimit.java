package dev.earshot.log.service.resp;

import java.util.ArrayDeque;

/**
 * Limits the bytes of answers and new values in flight, so that the log omits no answer and the store stays near its
 * limit. Requests get them in turn.
 */
final class InFlightByteLimit {
    static final int BYTES =
            (int) Math.max(4 << 20, Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 64));

    /** So many allowances fit into half of the memory for the log's answers, which is a tenth of the heap. */
    private static final long HEADROOM = Math.max(1, Runtime.getRuntime().maxMemory() / 20 / BYTES);

    private record Waiting(int bytes, Runnable then, Runnable otherwise) {}

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private int free = BYTES;

    /** What to take for an answer whose values have this size now. A write in flight may make one as long as the longest. */
    static int forAnswer(int bytes, int longest) {
        return bytes == 0 ? 0 : (int) Math.max(bytes, longest / HEADROOM);
    }

    /** Takes the bytes and says so, or else takes them later and then calls back. */
    synchronized boolean take(int bytes, Runnable later, Runnable otherwise) {
        if (!waiting.isEmpty() || bytes > free) {
            waiting.add(new Waiting(bytes, later, otherwise));
            return false;
        }
        free -= bytes;
        return true;
    }

    /** The log makes no progress, so those that wait get no bytes, and their other callback. */
    synchronized void giveUp() {
        waiting.forEach(it -> it.otherwise().run());
        waiting.clear();
    }

    synchronized void release(int bytes) {
        free += bytes;
        while (!waiting.isEmpty() && waiting.getFirst().bytes() <= free) {
            Waiting next = waiting.removeFirst();
            free -= next.bytes();
            next.then().run();
        }
    }
}
