package dev.earshot.runtime.akka.cluster;

import org.jspecify.annotations.NullMarked;

/**
 * Decides when the connections to one peer are given up. Time is counted in ticks of the thread that also serves the
 * sockets, so it stands still while this JVM does.
 *
 * <p>Silence alone never lengthens the wait, or a long partition would be followed by a long wait. Only evidence does:
 * a slow answer, a slow handshake, or a control stream that is answered while the message stream is not.
 */
@NullMarked
final class ReconnectPolicy {
    static final int TICK_MILLIS = 250;

    /** A probe is sent every so many ticks. */
    static final int PROBE = 2;

    /** Three probes in a row may go unanswered. */
    static final int SILENCE = 7;

    /** What a new connection has for its handshakes and a first answer. */
    static final int ATTEMPT = 5;

    /** However slow a link is, no wait is longer than so many ticks. */
    static final int LONGEST = 120;

    /** The wait for a congested message stream is halved after five minutes in which it sufficed. */
    static final int CALM = 1200;

    /** A new connection is answered after two round trips, and the peer's own may take as long. */
    private static final int ROUND_TRIPS = 4;

    private long now;
    private long answered = -SILENCE;
    private long steadySince;
    private long roundTrip;
    private long handshake;
    private int behind;
    private int congestion = SILENCE;
    private long congested;

    /** The number of ticks so far. */
    long now() {
        return now;
    }

    void tick() {
        now++;
        if (!isLate()) {
            behind++;
            if (now - steadySince > SILENCE + handshake) {
                handshake = 0;
            }
        }
        if (now - congested >= CALM) {
            congested = now;
            congestion = Math.max(SILENCE, congestion / 2);
        }
    }

    /** A probe that entered the control stream at that tick is answered. */
    void controlAnswered(long sent) {
        if (isSilent()) {
            steadySince = now;
        }
        answered = now;
        // an earlier one has waited for the connection, which says nothing about the path
        if (sent >= steadySince && sent <= now) {
            roundTrip = now - sent;
        }
    }

    /** A probe of the message stream is answered. */
    void messagesAnswered() {
        behind = 0;
    }

    /** A TLS handshake with the peer, on a connection of its own, took this long. */
    void handshakeTook(long millis) {
        handshake = Math.min(LONGEST, (millis + TICK_MILLIS - 1) / TICK_MILLIS);
    }

    /** Whether an answer is missing. */
    boolean isLate() {
        return now - answered > PROBE + 1;
    }

    boolean isSilent() {
        return now - answered >= atLeast(SILENCE);
    }

    /** Whether to give up a connection that was first seen established at that tick. */
    boolean isDead(long established) {
        return isSilent() && now - established >= atLeast(ATTEMPT);
    }

    /**
     * Whether to give up the message stream although the control stream is answered. It may be dead, or be busy with
     * large frames on a slow path, so each yes doubles the next wait.
     */
    boolean givesUpMessages() {
        if (behind < atLeast(congestion)) {
            return false;
        }
        behind = 0;
        congested = now;
        congestion = Math.min(LONGEST, 2 * congestion);
        return true;
    }

    /** The connections were given up, so the message stream starts afresh. */
    void reconnected() {
        behind = 0;
    }

    private long atLeast(int ticks) {
        return Math.min(LONGEST, Math.max(ticks, ROUND_TRIPS * Math.max(roundTrip, handshake)));
    }
}
