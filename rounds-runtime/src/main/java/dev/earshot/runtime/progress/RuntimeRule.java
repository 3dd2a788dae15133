package dev.earshot.runtime.progress;

import java.util.Locale;

/** Something that the runtime does beyond the model, and that can be switched off alone. */
public enum RuntimeRule {
    /** A process that has decided sends its result to one that has not, if the algorithm allows that. */
    TELLING,
    /** A process that has decided holds back its messages and closes no round, until another one needs it. */
    QUIET,
    /** An instance that takes too long falls back to timed rounds. */
    FALLBACK,
    /** A process tells its result while it is still in the instance, once it has helped for two phases in vain. */
    EARLY_TELLING,
    /** In timed rounds, a process catches up with a majority, and only seldom with fewer. */
    MAJORITY_PACE,
    /** What the timed rounds of one instance learn of the network serves the next instances. */
    MEMORY,
    /** Timeouts outlast the measured round trips, and instances are parked in an outage or an overload. */
    FLOW_CONTROL,
    /** With flow control, and in consensus on inputs: instances do without a member that half the group finds late. */
    SIDELINE,
    /** In an algorithm that claims agreement: a process says that it sends nothing, if an inherited {@code enough} waits for it. */
    SILENCE;

    /** What it is called in options and files, such as {@code early-telling}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
