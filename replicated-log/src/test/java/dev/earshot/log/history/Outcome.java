package dev.earshot.log.history;

/** What a client knows of its call. */
public enum Outcome {
    /** It took effect, and its result is known. */
    OK,
    /** It did not take effect, and never will. */
    FAIL,
    /** It may take effect at any time after its invocation, or never. */
    UNKNOWN
}
