package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;

/**
 * What a member answers to a proposal.
 *
 * @param number the round of an output, or the process from which a result was learned; 1 if the member
 *     is busy for want of answers; otherwise 0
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
        /** It has too many instances, or too few answers about a barred one. It may be asked again. */
        BUSY
    }

    /** Whether the value is a result. */
    public boolean isResult() {
        return kind == Kind.OUTPUT || kind == Kind.LEARNED;
    }

    /** The member is barred from the instance, and a peer that may have the result has not answered. */
    public static Reply unanswered(int group, long instance) {
        return new Reply(group, instance, Kind.BUSY, 1, null);
    }

    /** Whether the member is busy for want of {@linkplain #unanswered answers}. */
    public boolean isUnanswered() {
        return kind == Kind.BUSY && number == 1;
    }
}
