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
    /** All rounds of a synchronous algorithm are timed, and a process that has nothing to send says so. */
    SYNCHRONOUS_ROUNDS,
    /** Among f liars, a process follows only f + 1 others, and the timeout of a timed round needs 2f + 1. */
    LIAR_QUORUMS,
    /** A waiting algorithm does not forget the rounds that another process still needs. */
    RETENTION,
    /** A timeout policy does not learn from the wait before catching up, which grows with the timeout. */
    UNLEARNED_WAITS,
    /** Every round of an instance that has fallen back is timed, and not only those in its blocks. */
    TIMED_AT_ONCE,
    /** A timed round repeats no message that may still be under way. */
    LATE_REPEATS,
    /** A timed round that has a majority gives each other process a short time, which grows if it was too short. */
    GRACE,
    /** In timed rounds, a process catches up with a majority, and only seldom with fewer. */
    MAJORITY_PACE,
    /** What the timed rounds of one instance learn of the network serves the next instances. */
    MEMORY,
    /** Once an instance has taken too long, only some of the undecided instances of a member run timeouts. */
    WINDOW,
    /** Unless the window is on: timeouts outlast the measured round trips, and instances are parked in an outage or an overload. */
    FLOW_CONTROL,
    /** A process that may have decided before the others, as a coordinator does, finishes its phase before it is quiet. */
    FINISH_PHASE,
    /** With flow control, and in consensus on inputs: instances do without a member that half the group finds late. */
    SIDELINE;

    /** What it is called in options and files, such as {@code early-telling}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
