package dev.earshot.log.repair;

import java.util.function.Consumer;

/** How long the syncs of a member's disk take. All times are nanoseconds. */
public final class SyncTimes {
    private static final long MILLI = 1_000_000;

    /** So many syncs in a row make a disk slow, or fast again. A single one may have met a pause. */
    private static final int STREAK = 3;

    private final String name;
    private final long timeout;
    private final Consumer<String> notices;
    private boolean isSyncing;
    private long since;
    private long latest;
    private long latestSlow;
    private boolean isSlow;
    private int contrary;

    /** Those of the member with this name and timeout. */
    public SyncTimes(String name, long timeout, Consumer<String> notices) {
        this.name = name;
        this.timeout = timeout;
        this.notices = notices;
    }

    /** A sync is asked for. */
    public void requested(long now) {
        since = isSyncing ? since : now;
        isSyncing = true;
    }

    /** A sync has ended, and another may follow at once. */
    public void ended(boolean continues, long now) {
        latest = isSyncing ? now - since : latest;
        since = now;
        isSyncing = continues;
        boolean wasSlow = latest > Math.max(timeout / 4, 100 * MILLI);
        latestSlow = wasSlow ? latest : latestSlow;
        contrary = wasSlow == isSlow ? 0 : contrary + 1;
        if (contrary == STREAK) {
            contrary = 0;
            isSlow = wasSlow;
            notices.accept(isSlow ? warning(now) : name + " has a fast disk again");
        }
    }

    /** The time of the last sync. */
    public long latest() {
        return latest;
    }

    /** Whether the present sync has taken longer than the timeout. */
    public boolean isStalled(long now) {
        return isSyncing && now - since > timeout;
    }

    /** A line for the operator; empty unless the disk has been slow within the last 60 timeouts. */
    public String warning(long now) {
        if (!isStalled(now) && (!isSlow || now - since > 60 * timeout)) {
            return "";
        }
        return name + " has a slow disk: a sync has taken " + (isStalled(now) ? now - since : latestSlow) / MILLI
                + " ms, and the timeout is " + timeout / MILLI
                + " ms; use a faster disk, or give all members a longer timeout";
    }
}
