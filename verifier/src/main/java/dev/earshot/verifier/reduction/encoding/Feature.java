package dev.earshot.verifier.reduction.encoding;

/** A family of axioms, a choice of triggers or an option of the solver. None can make a proof wrong. */
public enum Feature {
    /** A set is compared with the subformulas that define it. */
    PARTS,
    /** Clauses are also instantiated for witnesses, and for processes with extreme values. */
    FURTHER,
    /** Parts of mailboxes are bounded by sets of senders, and only these are compared. */
    BY_SENDERS,
    /** Omits the axioms and values with most instances; a set after the round is compared only with itself before. */
    FEW_INSTANCES,
    /** The witness of "for all there is" gets no witness of its own at first. */
    LATE_WITNESSES,
    /** Only the sets of the processes at hand are compared, by their honest members and by their liars. */
    BY_QUORUMS,
    /** With {@link #BY_QUORUMS}: the first k positions are exactly k. */
    FIRST_POSITIONS,
    /** With {@link #BY_QUORUMS}: sets also meet among the liars. */
    BOTH_SIDES,
    /** With {@link #BY_QUORUMS}: far fewer pairs of sets, but also the counts inside the condition of a count. */
    FEW_PAIRS,
    /** Axioms on three sets replace most of those on two. */
    ONLY_THREE_SETS,
    /** Axioms on three sets are added. */
    THREE_SETS,
    /** Every value that comes up is tried, not only those at hand. */
    ALL_VALUES,
    /** Patterns of several terms match at once. Z3 puts them off otherwise, and misses long chains. */
    MULTI_PATTERNS
}
