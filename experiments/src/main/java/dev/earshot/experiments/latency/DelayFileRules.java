package dev.earshot.experiments.latency;

/** By which rules a delay file is read. A stored study must get the delays that its runs were made with. */
public enum DelayFileRules {
    /** For new runs: a file that may be something else than delays is refused. */
    NEW_STUDY,
    /** For a file that has been checked already: the same delays, but it is not refused for a doubt. */
    STORED_STUDY,
    /** For the report of stored runs: a file is only hashed, and gives no delays. */
    UNPARSED
}
