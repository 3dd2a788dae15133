package dev.earshot.runtime.node;

import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.specs.RoundProcess;

/**
 * What an experiment puts into a member: faults, and an eye on every round. All members of a group have one, or none has.
 *
 * @param <P> the process
 */
public interface Probe<P extends RoundProcess<?, ?>> {
    /** What happens to its messages and its clock. */
    Faults faults();

    /** The seed of its coins. */
    long seed();

    /** Who watches the instance. */
    RunObserver<P> observer(long instance);

    /** What was observed so far is about to be kept and acted on. The counts are since the start. */
    void flush(long posted, Counters.Counts counts);
}
