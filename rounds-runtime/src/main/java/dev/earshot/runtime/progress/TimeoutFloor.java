package dev.earshot.runtime.progress;

/** The least timeout that a member gives its rounds now, whatever their policy says. */
public interface TimeoutFloor {
    /** In place of a receiver, where the last messages had several or none. */
    int NOBODY = -1;

    /**
     * In nanoseconds; 0 if the policy alone counts.
     *
     * @param receiver the only process to which the instance has last sent, such as a coordinator, or {@link #NOBODY}
     */
    long nanos(boolean isDecided, int receiver);

    /** False only if no instance has a floor above this timeout. A healthy member can tell that at once. */
    boolean mayExceed(long timeout);
}
