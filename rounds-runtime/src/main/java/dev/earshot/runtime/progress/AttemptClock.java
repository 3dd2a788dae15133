package dev.earshot.runtime.progress;

/** Measures for how long an instance has tried to decide. It stands still while the instance's timeouts are held. */
public final class AttemptClock {
    private long startedAt;
    private long heldSince;
    private boolean isHeld;
    private long firstTimeout;
    private long openedAt;

    /** The instance begins. */
    public void start(long now) {
        startedAt = now;
        isHeld = false;
        firstTimeout = 0;
    }

    /** A round opens. */
    public void opened(long now) {
        openedAt = now;
    }

    /** The round closes. Returns how long it has waited while the clock ran. */
    public long closed(long now) {
        return isHeld ? 0 : now - openedAt;
    }

    /** The time so far does not count, since the instance had no chance in it. The next timeout counts as the first. */
    public void renew(long now) {
        startedAt = isHeld ? heldSince : now;
        firstTimeout = 0;
    }

    /** A round has got this timeout. */
    public void armed(long timeout) {
        firstTimeout = firstTimeout == 0 ? timeout : firstTimeout;
    }

    /** The timeout of the first round that had to wait; 0 until then. */
    public long firstTimeout() {
        return firstTimeout;
    }

    /** Stops the clock. */
    public void hold(long now) {
        if (!isHeld) {
            isHeld = true;
            heldSince = now;
        }
    }

    /** Lets the clock run on. */
    public void release(long now) {
        if (isHeld) {
            isHeld = false;
            startedAt += now - heldSince;
            openedAt = now;
        }
    }

    /** Whether the clock stands still. */
    public boolean isHeld() {
        return isHeld;
    }

    /** The nanoseconds for which the clock has run. */
    public long elapsed(long now) {
        return (isHeld ? heldSince : now) - startedAt;
    }

    /** Whether quick rounds will probably not finish the instance. */
    public boolean hasTakenTooLong(long now) {
        return ProgressState.hasTakenTooLong(elapsed(now), firstTimeout);
    }
}
