package dev.earshot.runtime.core;

import dev.earshot.specs.api.Internal;

/**
 * The placeholder that a process sends to a process for which it has no message in this round. Waiting algorithms and
 * timed rounds wait until they have heard of enough processes, and in the model a process is heard of whether it has
 * something to say or not.
 *
 * @hidden
 */
@Internal
public enum NullMessage {
    /** It is in the round, and sent nothing. */
    SENT
}
