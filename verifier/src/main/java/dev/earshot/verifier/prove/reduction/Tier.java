package dev.earshot.verifier.prove.reduction;

/** Names a preset of axioms and triggers. The strategies that build on it share its budget and seed. */
public enum Tier {
    /** All sets are compared with each other, and with the parts that they are made of. */
    LEAN,
    /** Sets are compared with each other only, and not with the parts that they are made of. */
    WHOLE,
    /**
     * As {@link #WHOLE}, and patterns of several terms match at once. Z3 puts them off otherwise, and misses long
     * chains.
     */
    EAGER,
    /** Also: three sets may be compared at once, and every value that comes up is tried, not only those at hand. */
    RICH,
    /** Counts of messages are bounded by sets of senders, and only these are compared: for thresholds. */
    SENDERS,
    /** As {@link #SENDERS}, but a set after the round is compared only with the same set before it. */
    NARROW,
    /** Only the sets of the processes at hand are compared, each by its honest members and by its liars. */
    QUORUMS
}
