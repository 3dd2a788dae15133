package dev.earshot.verifier.pipeline.setup;

import static dev.earshot.verifier.pipeline.setup.VerificationMode.ALONE;
import static dev.earshot.verifier.pipeline.setup.VerificationMode.PART;
import static dev.earshot.verifier.pipeline.setup.VerificationMode.QUICK;
import static dev.earshot.verifier.pipeline.setup.VerificationMode.TRIAL;

import java.util.Set;

/**
 * The table of the steps that not every verification takes. Each row names the {@linkplain VerificationMode modes} that leave it
 * out. All modes read the code, explore small groups, make the required cross-checks and pass the gate.
 *
 * <p>The pipeline asks {@link VerificationSetup#runs} about a step, and never about a mode.
 */
public enum OptionalStep {
    // The search

    /** The solver tries to prove obligations. Otherwise it only searches small counterexamples. */
    PROOFS(QUICK),

    /** The invariants that were not asked for are decided and reported too. Otherwise they are taken as given. */
    OTHER_CLAIMS(ALONE),

    /** The first exploration skips the claims for which the store has one. */
    STORED_EXPLORATION(QUICK),

    /** An open goal and a counterexample to induction are shown before the report. */
    EARLY_OPEN_GOAL(QUICK),

    /** The search begins again without the invariants and terminations that a run breaks. */
    RETRY_WITHOUT_REFUTED(QUICK, ALONE),

    /** Missing invariants are searched, if the {@link InferenceMode} asks for that. */
    INFERENCE(QUICK, ALONE),

    /** Runs are searched and shortened in large groups too. */
    LARGE_GROUPS(QUICK),

    /** The costly searches for runs against the open claims. */
    LONG_RUNS(ALONE, TRIAL),

    // The verdicts

    /** The verdicts on lock-step runs are carried over to first outputs and told results. */
    RESULT_VERDICTS(PART),

    /** The claims on tolerated crashes, and {@code decidesByMajority}, get verdicts. */
    CRASH_AND_MAJORITY_VERDICTS(PART),

    /** The second solver of the setup, if it has one, is asked now, and its archive is filled. A sequence does both for its parts. */
    SECOND_SOLVER(PART),

    // The advice

    /** Open claims get their advice before the costly searches for runs, which that can make needless. */
    EARLY_ADVICE(QUICK, ALONE, TRIAL),

    /** Invariants are suggested, and claims that are open without a counterexample get a diagnosis. */
    COSTLY_ADVICE(QUICK, TRIAL),

    /** Notes on branches that cannot be taken. */
    BRANCH_NOTES(QUICK, TRIAL),

    /** The note that no process can ever decide. */
    MISSING_DECISION_NOTE(QUICK, ALONE, TRIAL),

    /** Notes on rounds that wait on a perfect network. */
    IDLE_ROUND_NOTES(ALONE, PART, TRIAL),

    /** Notes on claims and constructors of the class that the verification does not cover. */
    CLASS_NOTES(PART, TRIAL),

    /** What each proved termination needs of a real network. */
    LIVENESS_REQUIREMENTS(PART),

    /** Good rounds are searched for a refuted or missing termination, if the {@link TerminationHelp} asks for that. */
    GOOD_ROUND_SEARCH(QUICK, PART, TRIAL),

    /** The lemma file is written, if the user asks for that. */
    SAVING_LEMMAS(QUICK, ALONE, TRIAL);

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<VerificationMode> leftOutIn;

    OptionalStep(VerificationMode... leftOutIn) {
        this.leftOutIn = Set.of(leftOutIn);
    }

    boolean runsIn(VerificationMode mode) {
        return !leftOutIn.contains(mode);
    }
}
