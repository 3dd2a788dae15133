package dev.earshot.verifier.explore.question;

import org.jspecify.annotations.NullMarked;

/** Where the continuation of a run is to end. */
@NullMarked
public sealed interface Goal {
    /**
     * Where a claim is false.
     *
     * @param claim the name of an invariant, a property, a step claim or a termination, or {@link
     *     dev.earshot.specs.lockstep.Violation#DEFINEDNESS} for code that throws
     */
    record Break(String claim) implements Goal {}

    /**
     * Where a reachability claim is true.
     *
     * @param claim its name
     */
    record Reach(String claim) implements Goal {}

    /** Where every process has an output. */
    record AllDecide() implements Goal {}
}
