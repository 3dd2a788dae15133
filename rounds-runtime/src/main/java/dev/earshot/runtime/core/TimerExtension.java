package dev.earshot.runtime.core;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the recovery of a member lengthen the waits of one instance, beyond a {@link RoundTimer#setFloor floor}. It is called
 * within the events of the machine, so it may ask the timeout policy. The defaults change nothing. Times are nanoseconds.
 *
 * @hidden
 */
@Internal
@NullMarked
public interface TimerExtension {
    /** The timer of an undecided instance has run out. Returns the least wait with which the round starts anew, or 0 if the timeout counts. */
    default long waitAnew() {
        return 0;
    }

    /** The timeouts have been released, and the timer is set. */
    default void released() {}

    /** How long a quiet process waits before it sends unasked, if its round has this timeout. */
    default long quietWait(long timeout) {
        return timeout;
    }

    /** Whether {@link #quietWait} is too long for a process that is asked for help, so that it needs a new timer then. */
    default boolean lingersLonger() {
        return false;
    }
}
