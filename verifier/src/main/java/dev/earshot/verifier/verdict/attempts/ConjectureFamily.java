package dev.earshot.verifier.verdict.attempts;

/**
 * Where a lemma of inference comes from. Up to {@link #ELECTIONS}, each is a rule of {@code ConjectureGenerator} or
 * {@code VoteConjectures} that has about the same name.
 */
public enum ConjectureFamily {
    ORIGINS,
    ORIGINS_IN_SUBGROUPS,
    AGREEMENTS,
    VALUE_QUORUMS,
    TURNS,
    CONSEQUENCES,
    SOURCES,
    KEYED_LOCKS,
    LOCKS,
    LOCKS_WITHOUT_VALUE,
    WAYS_TO_DECIDE,
    OFFER_LOCKS,
    PROMISES,
    OFFERS,
    FLAG_LOCKS,
    ELECTIONS,
    /** A conjecture that was false, with an exception added. */
    EXCEPTIONS,
    /** A single fact about one process. */
    BASICS,
    /** An implication between two facts about one process. */
    IMPLICATIONS,
    /** A clause that was searched to separate the states of runs from a counterexample to induction. */
    SEPARATION,
    /** A property of the author's, used as an invariant. */
    PROPERTIES,
    LEMMA_FILE
}
