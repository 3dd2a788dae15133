package dev.earshot.log.service.resp;

/** Tells from the bytes that a connection moves in a second whether its client has stalled. */
final class ClientPace {
    /** A client that sends and reads less in a second could keep a turn for a quarter of a minute. */
    private static final int LEAST_BYTES = 1 << 16;

    private enum State {
        BRISK,
        /** The server waits for the rest of a request or transaction. */
        NOT_SENDING,
        /** Replies wait for the client. */
        NOT_READING
    }

    private final int share;
    private State state = State.BRISK;
    private long received;
    private long written;
    private long backlog;
    private boolean wasHeldUp;

    /** @param share a client that has not been sending is brisk again after so many bytes in one second */
    ClientPace(int share) {
        this.share = share;
    }

    boolean isStalled() {
        return state != State.BRISK;
    }

    boolean isNotReading() {
        return state == State.NOT_READING;
    }

    void received(int bytes) {
        received += bytes;
        if (received >= share) {
            asks();
        }
    }

    /** The client has sent something that needs much memory. */
    void asks() {
        state = state == State.NOT_SENDING ? State.BRISK : state;
    }

    void written(int bytes) {
        written += bytes;
    }

    /** The server does not read, so the client's silence in this second says nothing. */
    void heldUp() {
        wasHeldUp = true;
    }

    /**
     * A second has passed.
     *
     * @param isAwaited whether the connection holds much memory, and it is the client that it waits for
     * @param unsent the bytes that the socket has not taken
     */
    void tick(boolean isAwaited, long unsent) {
        long sent = backlog + written - unsent;
        if (backlog > 0 && unsent > 0 && sent < LEAST_BYTES) {
            state = State.NOT_READING;
        } else {
            state = isAwaited && !wasHeldUp && received + sent < LEAST_BYTES ? State.NOT_SENDING : State.BRISK;
        }
        backlog = unsent;
        received = 0;
        written = 0;
        wasHeldUp = false;
    }
}
