package dev.earshot.runtime.progress;

/** The least timeout that a member gives its rounds now, whatever their policy says. */
public interface TimeoutFloor {
    /** In place of an awaited process, where the last messages went to several. */
    int NOBODY = -1;

    /**
     * In nanoseconds; 0 if the policy alone counts.
     *
     * @param awaited the one process that the instance waits for, such as a coordinator, or {@link #NOBODY}
     */
    long nanos(boolean isDecided, int awaited);

    /** False only if no instance has a floor above this timeout. A healthy member can tell that at once. */
    boolean mayExceed(long timeout);
}
