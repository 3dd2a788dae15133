package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Says what an author can state for an open obligation. What good rounds achieve is false of other reachable states, so
 * no invariant can say it: it belongs in the {@code then} of the good round before.
 */
@NullMarked
public final class NextStatement {
    private NextStatement() {}

    /** For a goal that inference has left open. */
    public static String forOpenGoal(ProofObligation goal) {
        return inThenBefore(goal).orElse("state an invariant for the open goal");
    }

    /** For the obligation of a good round that follows another; empty for all others. */
    public static Optional<String> inThenBefore(ProofObligation obligation) {
        int earlier = obligation.link().orElse(0);
        return earlier > 0 ? Optional.of(afterGoodRound(earlier)) : Optional.empty();
    }

    /**
     * For a counterexample to the obligation. Only an invariant can exclude an unreachable state before all good rounds.
     *
     * @param step the number of rounds that the counterexample has before that of the obligation
     * @param limit how an invariant is limited to its first state, as in {@code " .after(Ask.class)"}
     * @param state what the advice calls that state
     */
    public static String excluding(ProofObligation obligation, int step, String limit, String state) {
        int earlier = obligation.link().orElse(0) - step;
        if (earlier > 0) {
            return afterGoodRound(earlier) + ", so that it excludes " + state;
        }
        String invariant = "state an invariant" + limit + " that excludes " + state;
        return obligation.link().isEmpty()
                ? invariant
                : "add good rounds in front, whose then(name, claim) excludes " + state + "; or, if no run reaches it, "
                        + invariant;
    }

    /** @param round counted from 1 */
    private static String afterGoodRound(int round) {
        return "state what holds after good round " + round + " in its then(name, claim)";
    }
}
