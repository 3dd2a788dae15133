package dev.earshot.specs;

import dev.earshot.specs.api.Internal;

/**
 * The author of a protocol wrote something that Earshot cannot run; the message says what, where and what to write
 * instead.
 */
public final class ProtocolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final String LACKS_INPUT =
            "the value given to Consensus is null after init; name a field that holds the input after init";

    private boolean isOfClaim;

    /** What is wrong, where, and what to write instead. */
    public ProtocolException(String message) {
        super(message);
    }

    /** The same, with the exception that the author's code threw. */
    public ProtocolException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * A line of code, as in {@code File.java:12}. The class name replaces an unknown file name, and an unknown line is
     * omitted.
     */
    public static String place(StackTraceElement where) {
        String file = where.getFileName() == null ? where.getClassName() : where.getFileName();
        return where.getLineNumber() > 0 ? file + ":" + where.getLineNumber() : file;
    }

    /**
     * The message of an exception from the author's code. If {@code getMessage} itself throws, describes that
     * exception.
     */
    public static String message(Throwable thrown) {
        try {
            return thrown.getMessage();
        } catch (Throwable again) {
            return "(its getMessage() threw " + again.getClass().getSimpleName() + ")";
        }
    }

    /** The code of a claim, stated at this place, threw at the start of a round. */
    public static ProtocolException ofClaim(String claim, StackTraceElement where, int round, Throwable thrown) {
        ProtocolException error = new ProtocolException(
                "claim \"" + claim + "\" at " + place(where) + " threw "
                        + thrown.getClass().getSimpleName() + " at the start of round " + (round + 1) + ": "
                        + (lacksInput(thrown) ? LACKS_INPUT : message(thrown)),
                thrown);
        error.isOfClaim = true;
        return error;
    }

    /** The claims of {@link Consensus} that take a value call {@code equals} on the initial one, and on nothing else. */
    private static boolean lacksInput(Throwable thrown) {
        if (thrown.getClass() != NullPointerException.class) {
            return false;
        }
        StackTraceElement[] frames = thrown.getStackTrace();
        return frames.length > 0
                && frames[0].getClassName().equals(Consensus.class.getName())
                && frames[0].getMethodName().matches("lambda[$](claim|validity|unanimity)[$].*");
    }

    /**
     * Whether {@link #ofClaim} made it.
     *
     * @hidden
     */
    @Internal
    public boolean isOfClaim() {
        return isOfClaim;
    }
}
