package dev.earshot.verifier.verdict.attempts;

import java.util.Locale;

/**
 * One thing that a verification has tried, and how that ended. {@code docs/formats/attempts.md} describes the values.
 *
 * @param name of the strategy, the search or the family of conjectures
 * @param subject the obligation, the claims or the lemma
 * @param effort in the solver's units
 * @param part the part of a sequence that is verified on its own; empty for the protocol itself
 */
public record Attempt(Stage stage, Kind kind, String name, String subject, Result result, long effort, String part) {
    /** The constant as the trace spells it, as in {@code told-results}. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The work that an attempt serves. */
    public enum Stage {
        AUXILIARY_INVARIANTS,
        PROOFS,
        RUNS,
        INFERENCE,
        /** The proofs of all obligations with inferred or saved lemmas. */
        LEMMAS,
        ADVICE,
        TOLD_RESULTS,
        CROSS_CHECKS,
        LIVENESS,
        /** No single stage. */
        VERIFICATION
    }

    /** What was tried. */
    public enum Kind {
        /** A way to prove a sequent for every n. */
        STRATEGY,
        /** A search for a run, or for a structure that refutes a sequent. */
        SEARCH,
        /** A lemma that inference has chosen. */
        CONJECTURE,
        /** The whole search for the lemmas of one obligation. */
        GOAL,
        /** A task whose result an earlier verification has stored. */
        CACHE,
        /** The whole verification. */
        TOTAL
    }

    /** How an attempt ended. */
    public enum Result {
        PROVED(true),
        REFUTED(true),
        FOUND(true),
        /** A strategy has proved a part of what a later one has completed, or a lemma is in the final proof. */
        USED(true),
        CACHED(true),
        /** A search has found nothing. */
        NONE(false),
        /** More effort would not have helped. */
        STUCK(false),
        EXHAUSTED(false),
        /** A lemma was no longer needed, or its goal was given up. */
        DROPPED(false),
        UNKNOWN(false),
        CANCELLED(false);

        /** Whether it stands although the work was cancelled meanwhile. */
        final boolean isDefinite;

        Result(boolean isDefinite) {
            this.isDefinite = isDefinite;
        }
    }
}
