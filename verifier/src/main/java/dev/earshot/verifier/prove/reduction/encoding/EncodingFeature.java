package dev.earshot.verifier.prove.reduction.encoding;

/** A family of axioms, a choice of triggers or an option of the solver. None can make a proof wrong. */
public enum EncodingFeature {
    /** A set is compared with the subformulas that define it. */
    PARTS,
    /** Clauses are also instantiated for witnesses, and for processes with extreme values. */
    FURTHER,
    /** Parts of mailboxes are bounded by sets of senders, and only these are compared. */
    BY_SENDERS,
    /** Omits the axioms and values with most instances; a set after the round is compared only with itself before. */
    FEW_INSTANCES,
    /** Only the sets of the processes at hand are compared, by their honest members and by their liars. */
    BY_QUORUMS,
    /** Axioms on three sets are added. */
    THREE_SETS,
    /** Every value that comes up is tried, not only those at hand. */
    ALL_VALUES,
    /** A part of a mailbox is also compared with the counted parts that contain it, as where a send has a guard. */
    GUARDS,
    /** A clause on all values is also used for those whose tally comes up. */
    TALLIES,

    /** Sets that are given by intervals and remainders of positions have their exact sizes. */
    PROGRESSIONS,
    /** With {@link #BY_SENDERS}: two sets meet if together they outnumber a third that contains them. */
    SUBGROUPS,
    /** The pairs of a relation are counted by rows and by columns. */
    DOUBLE_COUNTING,
    /** With {@link #FEW_INSTANCES}: omits that a set may shrink in a round, and that two small ones leave somebody out. */
    LARGE_SETS,
    /** The sequent is not split, and models of its ground instances choose further ones. No other feature applies. */
    BY_MODELS,
    /** Patterns of several terms match at once. Z3 puts them off otherwise, and misses long chains. */
    MULTI_PATTERNS
}
