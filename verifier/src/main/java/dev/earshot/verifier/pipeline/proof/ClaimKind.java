package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.logic.transition.GuidedClaim;
import java.util.Locale;

/** What a claim of a transition system says. */
public enum ClaimKind {
    GIVEN,
    ASSUMPTION,
    INVARIANT,
    LEMMA,
    DEFINEDNESS,
    PROPERTY,
    STEP,
    REACHABLE,
    TERMINATION;

    /** The kind of a stated claim. */
    public static ClaimKind of(GuidedClaim claim) {
        if (claim.isLemma()) {
            return LEMMA;
        }
        return switch (claim.kind()) {
            case INVARIANT, INVARIANT_SINCE_START -> INVARIANT;
            case PROPERTY, PROPERTY_SINCE_START -> PROPERTY;
            case STEP -> STEP;
            case REACHABLE -> REACHABLE;
            case CONSTRAINT, ASSUMPTION, CONDITION, REACHED ->
                throw new AssertionError(claim.kind() + " is not claimed");
        };
    }

    /** The name in reports, as in {@code invariant}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
