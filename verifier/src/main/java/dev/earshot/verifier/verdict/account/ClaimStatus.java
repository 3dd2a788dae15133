package dev.earshot.verifier.verdict.account;

import java.util.Locale;

/** What became of a claim. Where several engines or runs report on one claim, the later constant wins. */
public enum ClaimStatus {
    /** Nothing has evaluated it. Every claim starts so. */
    NOT_CHECKED,
    /** The command cannot decide claims of its kind, and says so. */
    OUT_OF_SCOPE,
    /** The user asked for other claims. */
    DESELECTED,
    /** It was evaluated, and holds at the strength of the engine: proved, explored, sampled or reached. */
    HOLDS,
    /** It was examined without a result. */
    UNDECIDED,
    /** Its code cannot be read, or its premises contradict each other. */
    REFUSED,
    /** An executed run violates it. */
    REFUTED;

    /** The name for programs, as in {@code not_checked}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
