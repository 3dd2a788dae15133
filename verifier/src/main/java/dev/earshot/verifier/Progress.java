package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Receives the progress of a verification, from any thread. */
@FunctionalInterface
public interface Progress {
    /**
     * Something was finished.
     *
     * @param done how many of the tasks known so far are finished
     * @param total how many are known so far
     * @param task what was finished last
     */
    void at(int done, int total, String task);

    /**
     * Reports the verdict on an obligation. The verdict on its claim may still depend on others.
     *
     * @param claim the name of the claim
     */
    default void decided(String claim, ObligationReport obligation) {}

    /**
     * Every obligation has its verdict, perhaps from an earlier verification. No claim has one yet: the cross-checks go
     * on, and may still find that the code was misread.
     */
    default void allDecided(List<ObligationReport> obligations) {}

    /**
     * A run breaks a claim. This is reported as soon as it is known; the report has it
     * again, or a smaller one.
     *
     * @param claim the name of the claim
     * @param run from an initial state
     */
    default void refuted(String claim, Trace run) {}

    /**
     * The code cannot be read. A search for runs against its claims follows, and the report has these refusals too.
     *
     * @hidden
     */
    @Internal
    default void refused(List<Report.Refusal> refusals) {}

    /**
     * The run to show at once: the report will have it too. This is called once at most.
     *
     * @param claim refuted, and without its obligations
     *
     * @hidden
     */
    @Internal
    default void firstRefutation(Report.ClaimReport claim) {}

    /**
     * An open claim has its diagnosis and next step. The long searches for runs follow, and may still refute it.
     *
     * @param claim with a provisional verdict
     */
    default void advised(Report.ClaimReport claim) {}

    /**
     * The stated invariants do not suffice, and the search for others begins. If it finds some, all obligations are
     * decided and reported again. The costly searches for runs follow if a claim stays open.
     */
    default void inferring() {}

    /**
     * The search has given up a goal, and begins again round by round.
     *
     * @hidden
     */
    @Internal
    default void inferringByRounds() {}

    /**
     * The search for invariants works on this obligation, until the next call or {@link #searched}.
     *
     * @param obligation in words
     * @param percentLeft of the verification's budget, whenever it is asked
     *
     * @hidden
     */
    @Internal
    default void resisting(String obligation, IntSupplier percentLeft) {}

    /**
     * The prover makes its long attempts at this lemma, during which the budget stands still. They last until the next
     * call of this method, of {@link #resisting} or of {@link #searched}.
     *
     * @hidden
     */
    @Internal
    default void attempting(Optional<String> lemma) {}

    /**
     * Lemmas have closed all obligations of further claims. That is no verdict: the checks follow.
     *
     * @param statements the Java of all lemmas so far
     * @param lemmaFile the same as the text of a lemma file
     *
     * @hidden
     */
    @Internal
    default void closed(List<String> claims, List<String> statements, String lemmaFile) {}

    /**
     * The search for invariants has ended.
     *
     * @hidden
     */
    @Internal
    default void searched() {}

    /**
     * The search for invariants has given up a goal in its first pass. It tries the other claims briefly, and a second pass
     * may still close the goal.
     *
     * @param goal the first obligation that is open, in words
     * @param step an executed counterexample to it
     * @param unrelated the fields that play no part in that step
     * @param advice why the search has ended, and what the author can do
     *
     * @hidden
     */
    @Internal
    default void gaveUp(String goal, Optional<Trace> step, Set<String> unrelated, String advice) {}

    /**
     * The first attempts at this obligation have failed, and small groups have no counterexample. Longer attempts follow.
     *
     * @hidden
     */
    @Internal
    default void shortProofFailed(String goal) {}

    /**
     * A goal does not follow from the invariants so far. The verification goes on, and may still prove or refute it.
     *
     * @param goal the obligation, in words
     * @param step an executed counterexample to it
     * @param unrelated the fields that play no part in that step
     * @param advice how far the search is, and what the author can do
     *
     * @hidden
     */
    @Internal
    default void stillOpen(String goal, Optional<Trace> step, Set<String> unrelated, String advice) {}

    /**
     * A goal has no proof yet, and only the last round of its phase has a counterexample. The earlier rounds may exclude that
     * step, so the goal may follow from the invariants as they are.
     *
     * @hidden
     */
    @Internal
    default void openInLastRound(String goal, Trace step, Set<String> unrelated, String advice) {
        stillOpen(goal, Optional.of(step), unrelated, advice);
    }

    /**
     * A claim is open, and only the long searches for runs can still decide it.
     *
     * @hidden
     */
    @Internal
    default void searchingLongRuns() {}

    /**
     * The cross-checks have ended, so it is final which claims are proved and which are refuted. Advice and notes follow.
     *
     * @hidden
     */
    @Internal
    default void admitted(List<Report.ClaimReport> claims) {}

    /**
     * The search begins whether more good rounds would help the refuted termination of this name.
     *
     * @hidden
     */
    @Internal
    default void diagnosing(String termination) {}

    /**
     * The verdicts are final, and the search begins for good rounds that lead to the goal.
     *
     * @param percentLeft of the verification's budget, whenever it is asked
     *
     * @hidden
     */
    @Internal
    default void deriving(IntSupplier percentLeft) {}

    /**
     * Who is told each attempt of a verification, from any thread. It is asked once, as the verification begins.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("exports")
    default Optional<Consumer<Attempt>> attempts() {
        return Optional.empty();
    }

    /**
     * Whether a claim that throws in a run ends the verification with its error, unless a run refutes a claim. Otherwise
     * the report has definedness open, which suits a caller that tries many variants.
     *
     * @hidden
     */
    @Internal
    default boolean endsAtClaimError() {
        return false;
    }

    /** Tells nobody. */
    static Progress none() {
        return (done, total, task) -> {};
    }
}
