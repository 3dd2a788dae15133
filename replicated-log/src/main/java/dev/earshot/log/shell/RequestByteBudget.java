package dev.earshot.log.shell;

import java.util.concurrent.atomic.AtomicLong;

/** The bytes of a host's requests that wait for their answers. The loop counts without a contended write. */
public final class RequestByteBudget {
    /** What a request takes on the heap beyond its command, in bytes. */
    public static final int OVERHEAD = 128;

    private final AtomicLong takenElsewhere = new AtomicLong();
    private final AtomicLong takenOnLoop = new AtomicLong();
    private final long limit;

    /** A budget of so many bytes. */
    public RequestByteBudget(long limit) {
        this.limit = limit;
    }

    /** Takes the bytes if they fit, or if nothing else waits. */
    public boolean take(int bytes, boolean isOnLoop) {
        if (isOnLoop) {
            boolean fits = fits(pending(), bytes);
            if (fits) {
                release(-bytes);
            }
            return fits;
        }
        if (fits(takenElsewhere.getAndAdd(bytes) + takenOnLoop.get(), bytes)) {
            return true;
        }
        takenElsewhere.addAndGet(-bytes);
        return false;
    }

    private boolean fits(long pending, int bytes) {
        return pending <= 0 || bytes <= limit - pending;
    }

    /** On the loop: gives back bytes that any thread took. */
    public void release(int bytes) {
        takenOnLoop.setRelease(takenOnLoop.getPlain() - bytes);
    }

    public long pending() {
        return takenOnLoop.get() + takenElsewhere.get();
    }

    public long limit() {
        return limit;
    }
}
