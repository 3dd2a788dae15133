package dev.earshot.log.replica;

/** Stops one replica, for the reason in the message. The other logs of the host go on. */
final class Halt extends RuntimeException {
    private static final long serialVersionUID = 1;

    Halt(String reason) {
        super(reason);
    }

    Halt(String reason, Throwable cause) {
        super(
                reason + ": " + cause + (cause.getStackTrace().length == 0 ? "" : " at " + cause.getStackTrace()[0]),
                cause);
    }
}
