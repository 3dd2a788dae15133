package dev.earshot.verifier.reduction;

/** Names a preset of axioms and triggers. The strategies that build on it share its budget and seed. */
public enum Tier {
    /** All sets are compared with each other, and with the parts that they are made of. */
    LEAN,
    /** Sets are compared with each other only, and not with the parts that they are made of. */
    WHOLE,
    /** Sets as wholes, three at a time, and little else: for quorums whose intersection outnumbers the liars. */
    TRIPLES,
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
    QUORUMS,
    /**
     * As {@link #QUORUMS}, and the two sides are treated alike: the first k positions are exactly k, and sets meet among
     * them too. A process in two quorums has sets of its own.
     */
    SIDES,
    /**
     * The axioms of {@link #SIDES} for far fewer pairs of sets, and for the counts inside the condition of a count: for
     * rounds that count their mailbox in many ways.
     */
    SPARSE,
    /** As {@link #NARROW}, but the witness of "for all there is" gets no witness of its own at first: for rings. */
    SHALLOW
}
