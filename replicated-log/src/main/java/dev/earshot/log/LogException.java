package dev.earshot.log;

import dev.earshot.log.data.LogLimits;
import dev.earshot.log.session.RequestFailure;
import org.jspecify.annotations.Nullable;

/** Why a command, read or change has no answer. {@link #mayHaveBeenApplied} says whether to send it again is safe. */
public final class LogException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The kinds of failure. */
    public enum Reason {
        /** The command is larger than {@link ReplicatedLog#MAX_COMMAND_BYTES}. */
        TOO_LARGE,
        /** Too many bytes wait for their answers. Try again when some have completed. */
        OVERLOADED,
        /** The change of members, the query or the client was refused. */
        REFUSED,
        /** The log made no progress for as long as the patience lasts. */
        TIMEOUT,
        /** The log has evicted the session, and with it the answer. */
        EVICTED,
        /** The log, host or client was closed, or has stopped after a failure. */
        STOPPED
    }

    private final Reason reason;
    private final boolean mayHaveBeenApplied;

    LogException(Reason reason, boolean mayHaveBeenApplied, String message) {
        super(message);
        this.reason = reason;
        this.mayHaveBeenApplied = mayHaveBeenApplied;
    }

    static LogException of(RequestFailure failure, boolean mayHaveBeenApplied, String message) {
        Reason reason = switch (failure) {
            case TIMEOUT -> Reason.TIMEOUT;
            case EVICTED -> Reason.EVICTED;
            case STOPPED -> Reason.STOPPED;
        };
        return new LogException(reason, mayHaveBeenApplied, message);
    }

    static LogException stopped(String why, @Nullable Throwable cause) {
        LogException stopped = new LogException(Reason.STOPPED, false, why);
        stopped.initCause(cause);
        return stopped;
    }

    static LogException tooLarge(int bytes) {
        return new LogException(
                Reason.TOO_LARGE,
                false,
                "the command has " + bytes + " bytes, and the limit is " + LogLimits.COMMAND + " (1 MiB); split it");
    }

    /** The kind of failure. */
    public Reason reason() {
        return reason;
    }

    /** If true, the command may have been applied, or may be later. If false, it never is. */
    public boolean mayHaveBeenApplied() {
        return mayHaveBeenApplied;
    }
}
