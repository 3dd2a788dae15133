package dev.earshot.cli.report;

import dev.earshot.verifier.verdict.account.ClaimStatusTable;

/** How a command ends. The ordinal is the exit code. */
public enum Exit {
    /** Everything asked holds, at the strength asked. */
    HOLDS,
    /** A claim is refuted by an executed run. */
    REFUTED,
    /** Undecided, or the budget is used up. */
    UNDECIDED,
    /** The input is bad: an option, a name, a file, a protocol. */
    BAD_INPUT,
    /** An internal error in Earshot. */
    INTERNAL_ERROR;

    /** The one with this exit code, 0 to 4. */
    public static Exit ofCode(int code) {
        return values()[code];
    }

    /** How a command ends that has kept this account of the claims. */
    public static Exit of(ClaimStatusTable account) {
        return ofCode(account.outcome().exitCode());
    }

    /** The exit code, 0 to 4. */
    public int code() {
        return ordinal();
    }
}
