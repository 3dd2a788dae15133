package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Workers;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Follows a search on its thread. It can end the search, by cancelling the prover or by refusing it further work. */
@FunctionalInterface
public interface InvariantSearchListener extends Workers.Told {
    /**
     * The search turns to an obligation.
     *
     * @param spent the effort of this search so far
     */
    default void pursues(ProofObligation obligation, LongSupplier spent) {}

    /** The search has done work that no solver counts, at its price in the solver's units. */
    default void worked(long units) {}

    /** The search has done so much further work, the solver's included. Returns whether it may go on. */
    default boolean affords(long units) {
        return true;
    }

    /** The prover begins its long attempts at the lemma with this name; without a name, it has ended them. */
    default void triesAtLength(Optional<String> lemma) {}

    /** A lemma has turned out to be false, or too hard to prove. */
    default void givesUpLemma() {}

    /** A step of the induction holds in small groups and fails in a larger one, as it does with a wrong threshold. */
    default void failsInLargeGroup() {}

    /** The first goal has failed. The search goes on with the other claims, each with a small part of the budget. */
    default void givesUp(InvariantSearch.FirstOpenGoal goal, InvariantSearch.StopReason reason) {}

    /** The search has proved an obligation. The lemmas are those of all its proofs so far. */
    default void closed(
            ProofObligation obligation,
            List<InvariantSearch.Invariant> invariants,
            List<InvariantSearch.GoodRoundLemma> steps) {}
}
