package dev.earshot.runtime.core;

import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;

/**
 * Receives the effects that a machine requests as it runs. Calls allocate nothing. An implementation must not call the
 * machine back.
 *
 * @hidden
 */
@Internal
public interface Effects {
    /** The process has its initial state. */
    default void started() {}

    /**
     * The process has begun this round, in the state that it has now. Both must be on disk before any effect requested
     * after this call leaves the process. It is called in every round, even if no field has changed, because closing a
     * round is also a promise.
     */
    default void persist(int round) {}

    /** The process has recovered its state from the start of this round. */
    default void resumed(int round) {}

    /** The other processes that have long been silent. Call {@link RoundMachine#reconsider} when they change. */
    default PidSet suspected() {
        return PidSet.empty();
    }

    /**
     * A rule of the runtime has begun to act in this instance.
     *
     * @hidden
     */
    @Internal
    default void helped(RuntimeRule rule) {}

    /**
     * This instance does without these members from now on, since half the group finds them late.
     *
     * @hidden
     */
    @Internal
    default void sidelines(PidSet members) {}

    /**
     * The {@link #suspected} processes that are not silent, but answer very late.
     *
     * @hidden
     */
    @Internal
    default PidSet buried() {
        return PidSet.empty();
    }

    /** Send this to one other process. */
    void send(int to, int round, SenderStatus progress, Object payload);

    /** Send this to every other process. */
    void broadcast(int round, SenderStatus progress, Object payload);

    /** Tell every other process that this one is in the round; this does not count as being heard of. */
    void presence(int round, SenderStatus progress);

    /** Call {@link RoundMachine#timedOut} after this many nanoseconds; replaces the timer that was set before. */
    void setTimer(int round, long nanos);

    /**
     * The round is closed, the state has been updated and belongs to the start of the next round. During this call
     * {@link RoundMachine#heard()} is still the heard-of set of the closed round.
     */
    void roundClosed(int round, Cause cause);

    /** The process put out its result, first seen after the round with this number. */
    void output(int round, Object value);

    /** Another process told its result, before this one had its own. */
    void learned(int from, Object value);

    /** The machine has stopped. */
    void ended(End reason);

    /** The code of a round threw; {@link #ended} follows. */
    void failed(ProcessFailure failure);
}
