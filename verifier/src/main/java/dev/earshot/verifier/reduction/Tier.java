package dev.earshot.verifier.reduction;

import java.util.Set;

/** How many instances a proof attempt may make. */
public enum Tier {
    /** All sets are compared with each other, and with the parts that they are made of. */
    LEAN(Feature.PARTS),
    /** Sets are compared with each other only, and not with the parts that they are made of. */
    WHOLE(Feature.FURTHER),
    /** Sets as wholes, three at a time, and little else: for quorums whose intersection outnumbers the liars. */
    TRIPLES,
    /**
     * As {@link #WHOLE}, and patterns of several terms match at once. Z3 puts them off otherwise, and misses long
     * chains.
     */
    EAGER(Feature.FURTHER),
    /** Also: three sets may be compared at once, and every value that comes up is tried, not only those at hand. */
    RICH(Feature.PARTS, Feature.FURTHER),
    /** Counts of messages are bounded by sets of senders, and only these are compared: for thresholds. */
    SENDERS(Feature.BY_SENDERS, Feature.FURTHER),
    /** As {@link #SENDERS}, but a set after the round is compared only with the same set before it. */
    NARROW(Feature.BY_SENDERS),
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
    SHALLOW(Feature.BY_SENDERS);

    private enum Feature {
        PARTS,
        FURTHER,
        BY_SENDERS
    }

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<Feature> features;

    Tier(Feature... features) {
        this.features = Set.of(features);
    }

    /** Whether sets are compared without their parts. */
    boolean isOfWholes() {
        return !features.contains(Feature.PARTS);
    }

    /** Whether only the sets of the processes at hand are compared. */
    boolean isByQuorums() {
        return this == QUORUMS || this == SIDES || this == SPARSE;
    }

    /** Whether it does without the axioms and the values that have most instances. */
    boolean isNarrow() {
        return this == NARROW || this == SHALLOW;
    }

    /** Whether more processes are looked at than the sequent names. */
    boolean looksFurther() {
        return features.contains(Feature.FURTHER);
    }

    /** Whether the parts of mailboxes are bounded by sets of senders, and compared with no other set. */
    boolean isBySenders() {
        return features.contains(Feature.BY_SENDERS);
    }
}
