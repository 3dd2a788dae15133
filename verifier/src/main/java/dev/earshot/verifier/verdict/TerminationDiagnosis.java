package dev.earshot.verifier.verdict;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/**
 * Whether an algorithm reaches the goal of a termination claim at all, and after how many good rounds. It is no verdict.
 *
 * @param claim the name of the termination, or {@link #UNCLAIMED}
 * @param headline the answer, as a clause
 * @param evidence what it rests on, a clause for each line
 * @param next what the author can do; empty if the claim needs no change
 * @param times how often the good rounds must come, if some number suffices
 * @param isProved whether that number is proved to suffice for all n
 * @param lasso an executed run whose loop never reaches the goal; beside a number of times, it has a crash
 * @param crashed those whom nobody hears in the loop of a run that blocks
 * @hidden
 */
@Internal
public record TerminationDiagnosis(
        String claim,
        Answer answer,
        String headline,
        List<String> evidence,
        Optional<String> next,
        OptionalInt times,
        boolean isProved,
        Optional<Trace> lasso,
        PidSet crashed) {
    /** Stands for the name where no termination is claimed, and the goal is that all decide. */
    public static final String UNCLAIMED = "";

    /**
     * The kinds of answers.
     *
     * @hidden
     */
    @Internal
    public enum Answer {
        /** The good rounds reach the goal as they are stated. The claim of an earlier round may still be false. */
        ENOUGH,
        /** They suffice if they come more often. */
        TOO_FEW,
        /** They never suffice, but a stable network does. */
        TOO_WEAK,
        /** Coins can keep even a stable network from the goal, but only with probability 0. */
        NEEDS_LUCK,
        /** Not even a stable network leads to the goal. */
        BLOCKS,
        /** The searches have ended without one of these answers. */
        UNDECIDED;

        /** The name for programs, such as {@code too_few}. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Copies the list. */
    public TerminationDiagnosis {
        evidence = List.copyOf(evidence);
    }

    /** Whether it is about a stated termination. */
    public boolean isClaimed() {
        return !claim.equals(UNCLAIMED);
    }

    /** What the file of its lasso is called after. */
    public String nameOfLasso() {
        return (isClaimed() ? claim : "undecided") + " for ever";
    }

    /** The same answer on another claim, with its lasso changed so. */
    public TerminationDiagnosis about(String other, UnaryOperator<Trace> change) {
        return new TerminationDiagnosis(
                other, answer, headline, evidence, next, times, isProved, lasso.map(change), crashed);
    }

    /** The same answer with another next step. */
    public TerminationDiagnosis advising(String step) {
        return new TerminationDiagnosis(
                claim, answer, headline, evidence, Optional.of(step), times, isProved, lasso, crashed);
    }

    /** Whether other conditions could lead to the goal, where more good rounds are not known to. */
    public boolean callsForOtherConditions() {
        return answer == Answer.TOO_WEAK
                || answer == Answer.UNDECIDED
                || (answer == Answer.BLOCKS && !crashed.isEmpty());
    }

    /** An answer without a number and without a run. */
    public static TerminationDiagnosis undecided(String claim, String why, String next) {
        return new TerminationDiagnosis(
                claim,
                Answer.UNDECIDED,
                "it is not known whether more good rounds would suffice",
                List.of(why),
                Optional.of(next),
                OptionalInt.empty(),
                false,
                Optional.empty(),
                PidSet.empty());
    }
}
