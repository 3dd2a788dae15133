package dev.earshot.runtime.recovery;

import dev.earshot.runtime.core.RoundMachine;
import dev.earshot.specs.RoundProcess;
import java.util.List;

/** A member, as its {@link Recovery} sees it. Times are nanoseconds on its own clock. */
public interface PacedMember<P extends RoundProcess<?, ?>> {

    long clock();

    /** The latest time since which a quorum has been heard from. */
    long quorumHeardAt();

    /** When an instance last got its result. */
    long lastResultAt();

    /** Gives the turn to the instance and returns its machine. All effects belong to this instance until the next call. */
    RoundMachine<P> of(PacedInstance<P> it);

    /** Call this when the machine has been given an event. The instance may have ended in it. */
    void afterEvent(PacedInstance<P> it);

    /** Lets each instance look again at how long it waits, and for whom. */
    void reconsider();

    /** A copy of the live instances, in no particular order. */
    List<? extends PacedInstance<P>> instances();

    /** How many those are. */
    int instanceCount();
}
