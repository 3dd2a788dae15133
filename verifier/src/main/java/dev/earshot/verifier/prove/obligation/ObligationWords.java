package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.transition.RoundSystem;
import org.jspecify.annotations.NullMarked;

/**
 * Says what an obligation is about, with the names that the author gave to claims and rounds. Its own name identifies it in
 * files and in complete lists.
 */
@NullMarked
public final class ObligationWords {
    private ObligationWords() {}

    /** As in {@code "agreement" after round Vote}. */
    public static String of(ProofObligation obligation, RoundSystem system) {
        String claim = '"' + obligation.claim() + '"';
        String round = "round " + system.rounds().get(obligation.round()).name();
        return switch (obligation.kind()) {
            case INITIAL -> claim + " after init";
            case KEPT -> claim + " after " + round;
            case FOLLOWS -> claim + " before " + round;
            case STEP, ENFORCED -> claim + " in " + round;
            case LINK -> claim + " in good round " + (obligation.link().orElse(0) + 1);
            case POSSIBLE -> "the condition of " + claim + " in " + round;
            case DEFINED -> condition(obligation) + " at " + obligation.where();
            case IN_RANGE -> "no overflow at " + obligation.where();
        };
    }

    /** What the operation needs, such as that a mailbox is not empty. */
    private static String condition(ProofObligation obligation) {
        return obligation.alternatives().stream()
                .findFirst()
                .map(sequent -> '"' + sequent.goal().label() + '"')
                .orElse("no exception");
    }
}
