package dev.earshot.specs.engine.values;

import dev.earshot.specs.ProtocolException;

/** The cause of a {@link ProtocolException} about a value whose copy would mean something else. */
public final class Uncopyable extends Exception {
    private static final long serialVersionUID = 1L;

    private Uncopyable(String message) {
        super(message, null, false, false);
    }

    static ProtocolException refusal(String message) {
        return new ProtocolException(message, new Uncopyable(message));
    }

    /** Throws such a refusal again: it is about the class, and is no failure of one step. */
    public static void rethrow(Throwable thrown) {
        if (thrown instanceof ProtocolException refusal && refusal.getCause() instanceof Uncopyable) {
            throw refusal;
        }
    }
}
