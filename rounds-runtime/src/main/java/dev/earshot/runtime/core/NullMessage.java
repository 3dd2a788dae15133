package dev.earshot.runtime.core;

import dev.earshot.specs.api.Internal;

/**
 * The placeholder that a process sends to a process for which it has no message in this round. In the model a process is
 * heard of whether it has something to say or not.
 *
 * @hidden
 */
@Internal
public enum NullMessage {
    /**
     * Of waiting algorithms and timed rounds, which wait until they have heard of enough processes. Unless the algorithm
     * waits, it also calls its receiver to fall back.
     */
    SENT,
    /** Of a quick round, under the rule {@code silence}. It calls for nothing. */
    SILENCE
}
