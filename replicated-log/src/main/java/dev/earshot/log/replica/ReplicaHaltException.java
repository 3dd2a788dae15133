package dev.earshot.log.replica;

import dev.earshot.runtime.core.RefusedException;

/** Stops one replica, for the reason in the message. The other logs of the host go on. */
final class ReplicaHaltException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ReplicaHaltException(String reason) {
        super(reason);
    }

    ReplicaHaltException(String reason, Throwable cause) {
        super(
                reason + ": " + cause + (cause.getStackTrace().length == 0 ? "" : " at " + cause.getStackTrace()[0]),
                cause);
    }

    RefusedException refusal() {
        RefusedException refusal = new RefusedException(String.valueOf(getMessage()));
        refusal.initCause(getCause());
        return refusal;
    }
}
