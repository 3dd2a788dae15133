package dev.earshot.verifier.verdict.account;

/** What the statuses of all claims add up to, from best to worst. */
public enum OverallOutcome {
    /** Every claim that was asked for holds. */
    HOLDS(0),
    /** Something is undecided, or was not checked. */
    UNDECIDED(2),
    /** There is no claim to check. */
    NOTHING_CLAIMED(3),
    /** The code cannot be read, or premises contradict each other. */
    REFUSED(3),
    /** An executed run violates a claim, or throws. */
    REFUTED(1);

    private final int exitCode;

    OverallOutcome(int exitCode) {
        this.exitCode = exitCode;
    }

    /** The exit code of a command with this outcome. */
    public int exitCode() {
        return exitCode;
    }

    /** The worse of the two, as for several protocols. */
    public OverallOutcome and(OverallOutcome other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
