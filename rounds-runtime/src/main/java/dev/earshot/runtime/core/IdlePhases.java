package dev.earshot.runtime.core;

import org.jspecify.annotations.NullMarked;

/**
 * Keeps {@link Silence} from driving an instance in which nobody sends through phases at the speed of the network. A phase is
 * idle for a process that sends no message to another in it, and receives none. From the second idle phase in a row on, the
 * last round rests until its timeout, unless an earlier round of the phase has timed out.
 *
 * <p>Invariant: the first process to leave such a phase has had a timeout in it. So the others may follow at once, and an idle
 * process holds up those that send only until it hears from one of them.
 */
@NullMarked
final class IdlePhases {
    private boolean followsIdlePhase;
    private boolean hasMessage;
    private boolean hasTimedOut;

    /** Resets it for another instance. */
    void clear() {
        followsIdlePhase = false;
        hasMessage = false;
        hasTimedOut = false;
    }

    /** Whether the last round of the current phase rests, unless it has a message itself. */
    boolean isRestDue() {
        return followsIdlePhase && !hasMessage && !hasTimedOut;
    }

    /** A round closes, in which the process has or has not exchanged a message. */
    void roundClosed(Cause cause, boolean withMessage, boolean endsPhase) {
        hasMessage |= withMessage;
        hasTimedOut |= cause == Cause.TIMEOUT;
        if (endsPhase) {
            followsIdlePhase = !hasMessage;
            hasMessage = false;
            hasTimedOut = false;
        }
    }
}
