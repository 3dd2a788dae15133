package dev.earshot.verifier.explore.state;

import dev.earshot.specs.ProtocolException;

/** Thrown if something is too large to explore; the message says what. */
public final class BeyondLimits extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BeyondLimits(String message) {
        super(message);
    }

    /** An error for a limit that the user can avoid. Its cause tells that the algorithm has no fault. */
    public static ProtocolException error(String message) {
        return new ProtocolException(message, new BeyondLimits(message));
    }
}
