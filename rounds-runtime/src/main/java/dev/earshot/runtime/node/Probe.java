package dev.earshot.runtime.node;

import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;

/**
 * Lets an experiment inject faults into a member and observe its rounds. All members of a group have one, or none has.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
public interface Probe<P extends RoundProcess<?, ?>> {
    /** The faults of its messages and its clock. */
    Faults faults();

    /** The seed of its coins. */
    long seed();

    /** The observer of the instance. */
    RunObserver<P> observer(long instance);

    /** The member is about to keep and act on the observed rounds. The counts are totals since the start. */
    void flush(long posted, Counters.Counts counts);
}
