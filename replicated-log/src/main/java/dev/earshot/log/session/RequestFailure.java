package dev.earshot.log.session;

/** Why a request or read has no answer. */
public enum RequestFailure {
    /** No answer came in time. A command may have been applied, or may be later. */
    TIMEOUT,
    /** The log has evicted the session. A command may have been applied. */
    EVICTED,
    /** The member has stopped or was closed. A command may have been applied, or may be later. */
    STOPPED
}
