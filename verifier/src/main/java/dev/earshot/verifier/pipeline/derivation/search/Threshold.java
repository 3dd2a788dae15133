package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.verifier.explore.state.MaskSet;
import org.jspecify.annotations.NullMarked;

/** What a good round can ask of a set of processes. A superset of a set that meets it meets it too. */
@NullMarked
sealed interface Threshold permits CountThreshold, QuorumThreshold {
    /** A size that each set has which meets it. */
    int least(GroupSize size);

    /** A size from which on every set meets it. */
    int sufficient(GroupSize size);

    /** The sets that meet it, in a group that can be {@linkplain FilterGroups#LARGEST searched}. */
    MaskSet sets(GroupSize size);
}
