package dev.earshot.verifier.pipeline.runs;

/**
 * The searches for runs against the claims that have no short proof, in the order of rising cost. A verification goes
 * through this list once, and pauses for inference and for long proofs.
 */
public enum RunSearch {
    /** Explores the good rounds of a termination, in the group of its counterexample to induction. */
    STALLED_TERMINATIONS,
    /** Two phases in the smallest group in which a quorum system has disjoint quorums. */
    DISJOINT_QUORUMS,

    /** Two phases among three blocks of any size: one phase decides a value, and the next overrules it. */
    THREE_BLOCKS,
    /** Four phases among the fewest processes: two leaders get half way, and two more disagree. */
    FOUR_PHASES,
    /** Three blocks beside one coordinator, since a fast quorum and a classic one need all three. */
    BESIDE_COORDINATOR,
    /** A few random runs. */
    BRIEF_SAMPLE,
    /** A few random runs with long outages, which reach what happens only after many phases. */
    BRIEF_OUTAGES,
    /** Explores more states, where the solver cannot express the claims or some claim is refuted already. */
    DEEP_EXPLORATION,
    /** Four phases among five processes, where a quorum can hold three different states. */
    LARGER_GROUP,
    /** Six phases among the fewest processes, which gives logs the time to grow apart. */
    SIX_PHASES,
    /** Many random runs with long outages. */
    OUTAGES,
    /** Two phases with a further block, for liars or for coordinators that take turns. */
    FOUR_BLOCKS,
    /** Explores the good rounds of a termination after prefixes of any length, in each small group. */
    LATE_STALLS,
    /** Bounded model checking, which can express every claim. */
    BOUNDED,
    /** The same for an operation that throws. */
    THROWING_CODE,
    /** Many random runs. */
    THOROUGH_SAMPLE
}
