package dev.earshot.runtime.typed;

/**
 * A stream lacks decisions that its member has forgotten or never learned. Instances between the first and the last
 * of them may have been delivered, or never decided.
 *
 * @since 0.6.0
 */
public final class DecisionGapException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long first;
    private final long last;

    DecisionGapException(String member, long first, long last) {
        super("the stream has a gap from instance " + first + " to " + last + ": " + member
                + " has forgotten or never learned their results; get them from another member, or go on from "
                + (last + 1));
        this.first = first;
        this.last = last;
    }

    /** The lowest instance that is missing. */
    public long first() {
        return first;
    }

    /** The highest instance that is missing. */
    public long last() {
        return last;
    }
}
