package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;

/**
 * What a member answers to a proposal.
 *
 * @param number the round of an output, or the process from which a result was learned; otherwise 0
 * @param value the result, or the text of a failure; otherwise null
 * @hidden
 */
@Internal
public record Reply(int group, long instance, Kind kind, int number, Object value) {
    /**
     * The outcome of the instance at the member.
     *
     * @hidden
     */
    public enum Kind {
        /** It put out a result. */
        OUTPUT,
        /** It learned the result from another process, or from itself if it remembers it from before the proposal. */
        LEARNED,
        /** The code of a round threw. */
        FAILED,
        /** It takes no part and knows no result. */
        ABSENT,
        /** It has too many instances, and may be asked again. */
        BUSY
    }

    /** Whether the value is a result. */
    public boolean isResult() {
        return kind == Kind.OUTPUT || kind == Kind.LEARNED;
    }
}
