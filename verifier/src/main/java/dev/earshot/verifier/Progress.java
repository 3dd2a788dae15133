package dev.earshot.verifier;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ObligationReport;
import java.util.List;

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
     * An open claim has its diagnosis and next step. The long searches for runs follow, and may still refute it.
     *
     * @param claim with a provisional verdict
     */
    default void advised(Report.ClaimReport claim) {}

    /**
     * The stated invariants do not suffice, and the search for others begins. If it finds some, all obligations are
     * decided and reported again. The searches for runs go on meanwhile.
     */
    default void inferring() {}

    /** Tells nobody. */
    static Progress none() {
        return (done, total, task) -> {};
    }
}
