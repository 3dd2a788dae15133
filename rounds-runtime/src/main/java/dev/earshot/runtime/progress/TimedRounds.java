package dev.earshot.runtime.progress;

import java.util.function.IntPredicate;

/**
 * The rounds of one process in one instance that ignore {@code enough}, after M. Hutle, A. Schiper, "Communication
 * predicates: a high-level abstraction for coping with transient and dynamic faults", DSN 2007. The process sends
 * something to everybody in each of them. Times are nanoseconds on its own clock.
 */
sealed interface TimedRounds permits TimedFallback, SynchronousRounds {
    /** Whether the round is timed. */
    boolean isTimed(int round);

    /** The process has begun a round, timed or not. */
    void opened(int round, long now);

    /**
     * A message of any round came.
     *
     * @param isNews whether the sender had not been heard of in that round or a later one
     */
    default void heard(int from, int round, boolean isNews, long now) {}

    /** Another process has entered the round because the time of the one before was over. */
    default void timedOutInto(int from, int round) {}

    /** Starts the timeout of the current round. */
    void arm(long timeout, long now);

    /** How long the next timer of the current round runs. */
    long interval(long now);

    /** A timer ran out. Returns whether the timeout is over; if it is not, the process repeats its messages. */
    boolean tick(long now);

    /** Whether every message that the current round waits for has come, given who has been heard of in it. */
    boolean isComplete(IntPredicate heard, long now);

    /**
     * Whether a quick round too ends when it is complete. That holds only for a while after the group has changed, so
     * that an instance that cannot be decided does not spin.
     */
    default boolean isHopeful() {
        return false;
    }

    /** Whether the others have gone on, so that waiting is of no use. */
    boolean isOvertaken(long now);
}
