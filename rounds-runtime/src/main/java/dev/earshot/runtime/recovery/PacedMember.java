package dev.earshot.runtime.recovery;

import dev.earshot.runtime.core.RoundMachine;
import dev.earshot.specs.RoundProcess;
import java.util.List;

/** A member, as its {@link Recovery} sees it. Times are nanoseconds on its own clock, except for {@link #now}. */
public interface PacedMember<P extends RoundProcess<?, ?>> {
    /** The time of its driver, in which deadlines are given. */
    long now();

    long clock();

    /** The latest time since which a majority has been heard from. */
    long majorityHeardAt();

    /** When an instance last got its result. */
    long lastResultAt();

    /** Gives the turn to the instance and returns its machine. All effects belong to this instance until the next call. */
    RoundMachine<P> of(PacedInstance<P> it);

    /** Call this when the machine has been given an event. The instance may have ended in it. */
    void afterEvent(PacedInstance<P> it);

    /** The timer of the instance has run out, and runs again without its machine noticing. */
    void setTimerAnew(PacedInstance<P> it, long nanos);

    /** Lets each instance look again at how long it waits, and for whom. */
    void reconsider();

    /** A copy of the live instances, in no particular order. */
    List<? extends PacedInstance<P>> instances();

    /** How many those are. */
    int instanceCount();
}
