package dev.earshot.verifier.pipeline.search;

import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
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

    /** How an invariant is limited to the start of this round, as in {@code " .after(Vote.Ask.class)"}; empty if there is no other. */
    public static String before(RoundSystem system, int round) {
        return system.rounds().size() > 1 ? " .after(" + previous(system, round) + ")" : "";
    }

    /** The class of the round before this one. */
    public static String previous(RoundSystem system, int round) {
        int last = system.rounds().size() - 1;
        return literal(system, system.rounds().get(round == system.places().opening() ? last : Math.max(0, round - 1)));
    }

    /** Qualified, since a generic algorithm's rounds must be. */
    public static String literal(RoundSystem system, RoundRelation round) {
        return system.name() + "." + round.name().split("#", -1)[0] + ".class";
    }

    /** @param round counted from 1 */
    private static String afterGoodRound(int round) {
        return "state what holds after good round " + round + " in its then(name, claim)";
    }
}
