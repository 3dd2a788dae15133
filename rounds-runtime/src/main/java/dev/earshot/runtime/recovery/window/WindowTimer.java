package dev.earshot.runtime.recovery.window;

import dev.earshot.runtime.core.RoundTimer;
import dev.earshot.runtime.core.TimerExtension;
import dev.earshot.runtime.recovery.PacedInstance;

/** What the window adds to the timer of one instance. Times are nanoseconds. */
final class WindowTimer implements TimerExtension {
    /** While instances wait for the window, a quiet process waits this many timeouts in place of one. */
    private static final int LONGER = 32;

    /** The window needs to know whether the policy backs off to this multiple of a timeout. */
    private static final int FAR = 12;

    private final RoundTimer timer;

    /** How long the member now expects a round to wait; 0 unless it has bounded its instances. */
    private long expectedWait;

    private long largestTimeout;
    private boolean lingersLonger;

    private WindowTimer(RoundTimer timer) {
        this.timer = timer;
    }

    /** Extends the timer of an instance that is about to start or resume. */
    static void addTo(PacedInstance<?> it) {
        it.machine.timer().extend(new WindowTimer(it.machine.timer()));
    }

    static WindowTimer of(PacedInstance<?> it) {
        return (WindowTimer) it.machine.timer().extension();
    }

    /**
     * Messages may take this long. If the next timer to run out was much shorter, the round gets a longer timeout. A wait beyond
     * one round trip is one for the places or timers of other members, and teaches the policy nothing.
     */
    void expect(long wait) {
        expectedWait = wait;
        timer.learnAtMost(wait == 0 ? Long.MAX_VALUE : wait / 2);
    }

    @Override
    public long waitAnew() {
        return timer.isMuchLonger(expectedWait) && timer.isMuchLonger(timer.backedOffTo(expectedWait))
                ? expectedWait
                : 0;
    }

    @Override
    public void released() {
        largestTimeout = timer.backedOffTo(FAR * timer.timeout());
    }

    /** How far the policy backs off at least, as found when the timeouts were last released. */
    long largestTimeout() {
        return largestTimeout;
    }

    /** The process has its result, and others probably have its messages in their queues. */
    void lingerLonger() {
        lingersLonger = true;
    }

    @Override
    public boolean lingersLonger() {
        return lingersLonger;
    }

    @Override
    public long quietWait(long timeout) {
        return lingersLonger ? LONGER * timeout : timeout;
    }
}
