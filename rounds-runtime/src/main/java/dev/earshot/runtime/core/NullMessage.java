package dev.earshot.runtime.core;

/**
 * The placeholder that a process sends to a process for which it has no message in this round. Waiting algorithms and
 * timed rounds wait until they have heard of enough processes, and in the model a process is heard of whether it has
 * something to say or not.
 */
public enum NullMessage {
    /** It is in the round, and sent nothing. */
    SENT
}
