package dev.earshot.runtime.recovery;

import dev.earshot.runtime.core.RoundMachine;
import dev.earshot.specs.RoundProcess;
import org.jspecify.annotations.Nullable;

/** A live instance, as a {@link Recovery} sees it. The member sets the public fields, and reuses the object for later instances. */
public abstract class PacedInstance<P extends RoundProcess<?, ?>> {
    @SuppressWarnings("NullAway.Init")
    public RoundMachine<P> machine;

    public long number;

    /** Its output or learned result; null until then. */
    public @Nullable Object result;

    /** Whether {@link FlowControl} counts it. */
    boolean isUndecided;

    /** When it began, or was last woken. */
    long runningSince;
}
