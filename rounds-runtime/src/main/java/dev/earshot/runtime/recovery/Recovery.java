package dev.earshot.runtime.recovery;

import dev.earshot.runtime.core.RoundMachine;
import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.specs.RoundProcess;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which instances of a member run their timers, and for how long. That only affects heard-of sets, so it is safe for
 * every algorithm that is not synchronous. The defaults leave each instance to itself.
 */
public interface Recovery<P extends RoundProcess<?, ?>> {
    /** A new instance is about to start. It may be made {@linkplain RoundMachine#startDormant dormant}. */
    default void starting(PacedInstance<P> it) {}

    /** An instance of that journal is about to resume. */
    default void resuming(PacedInstance<P> it) {}

    /** The machine of the instance has handled an event, and may have ended. */
    default void update(PacedInstance<P> it) {}

    /** The instance ends because nobody needs it any more. */
    default void remove(PacedInstance<P> it) {}

    /** Lets waiting instances run, if there is room. The member calls this after each event. */
    default void schedule() {}

    /** The timer of the instance has run out, and its machine is about to handle that. */
    default void timerRanOut(PacedInstance<P> it) {}

    /** What a batch to this peer carries now, if anything. */
    default @Nullable PaceReport reportFor(int peer, long clock) {
        return null;
    }

    /** The member handles a batch with this report, after all that was queued before it. */
    default void received(int peer, PaceReport report) {}

    /** Whether the peer has so long a queue that this probably holds the answers to what it asks. */
    default boolean isFarBehind(int peer) {
        return false;
    }

    /** Whether the peer answers so late that no round should wait for it. */
    default boolean isBuried(int peer) {
        return false;
    }

    /** Whether the member hears no majority, and so builds up a backlog. */
    default boolean isCutOff() {
        return false;
    }

    /** The member has crashed, and all its instances have ended. */
    default void clear() {}
}
