package dev.earshot.runtime.core;

import dev.earshot.specs.api.Internal;

/**
 * The progress of a message's sender. A finished process continues only while this status shows that another is
 * unfinished, so finished processes do not keep each other busy.
 *
 * @hidden
 */
@Internal
public enum SenderStatus {
    /** It has no result yet. */
    WORKING,
    /** It has a result, and has lately heard from a process that is working. */
    HELPING,
    /** It has a result. */
    DONE
}
