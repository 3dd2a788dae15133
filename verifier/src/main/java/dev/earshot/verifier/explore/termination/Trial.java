package dev.earshot.verifier.explore.termination;

/** What has become of the claim when it was verified for all n with {@link TerminationFindings#times} repetitions. */
public sealed interface Trial {
    /** It was not verified. */
    record None() implements Trial {}

    /** It is proved with this strength, as in {@code for all n}. */
    record Proved(String reach) implements Trial {}

    /** It is neither proved nor refuted. */
    record Open() implements Trial {}

    /** A run of so many processes misses its goal. */
    record Refuted(int n) implements Trial {}
}
