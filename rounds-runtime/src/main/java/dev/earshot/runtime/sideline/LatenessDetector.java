package dev.earshot.runtime.sideline;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Arrays;

/**
 * Finds the peers that answer one member much later than a majority does, or not at all. It judges once in a beat. All times
 * are nanoseconds.
 */
final class LatenessDetector {
    /** A late answer takes this many times as long as a majority's, and the margin more. */
    private static final int FACTOR = 3;

    /**
     * A queue that a majority has had excuses every member until it could have drained at 97 % load, which takes so many times
     * its length. After a backlog some members drain later than others. Sidelining those would raise the cost of an instance,
     * and so keep a group near its capacity behind for good.
     */
    private static final int DRAINING = 30;

    /**
     * An outage leaves a backlog, and so counts as a queue of its length, up to this one. Flow control parks instances beyond such
     * a queue. Without a bound, a long outage would excuse a sick member for hours.
     */
    private static final long LONGEST_OUTAGE = 4_000_000_000L;

    /** So many late beats in a row make a complaint. */
    private static final int STREAK = 4;

    /** A complaint lasts so many beats after the last such streak, and so many times longer after each relapse. */
    private static final int LEAST_HOLD = 8;

    private static final int MOST_HOLD = 512;

    /** A complaint that follows the last one within so many beats is a relapse. */
    private static final int PROBATION = 2 * MOST_HOLD;

    private static final class Peer {
        long trip;
        long answeredAt;
        /** The beats since its last answer. */
        int unanswered;
        /** The late beats in a row. */
        int streak;
        /** The last beat that ended a whole streak. */
        long lateIn = -PROBATION;
        /** For how many beats after that the complaint lasts. */
        int hold;
    }

    private final int self;
    private final Peer[] peers;
    private long beat;
    private long judgedAt;

    /** The round trip to a majority, or what is left of an earlier and longer one, or of an outage. */
    private long draining;

    private boolean wasAnyLate;

    private PidSet complaints = PidSet.empty();

    LatenessDetector(int n, int self) {
        this.self = self;
        this.peers = new Peer[n];
        Arrays.setAll(peers, q -> new Peer());
    }

    /** The peers that this member finds late. */
    PidSet complaints() {
        return complaints;
    }

    /** Whether some peer was late in the last beat, even if a queue may excuse it. That is not yet a complaint. */
    boolean wasAnyLate() {
        return wasAnyLate;
    }

    /** Whether the peer has stopped answering while a majority has not. */
    boolean hasLost(int peer) {
        return peers[peer].streak >= STREAK && peers[peer].unanswered > STREAK;
    }

    void answered(int from, long trip, long now) {
        Peer peer = peers[from];
        peer.trip = trip;
        peer.answeredAt = now;
        peer.unanswered = 0;
    }

    /**
     * Ends a beat.
     *
     * @param asked the peers that owe answers; the others count as quick
     * @param isCutOff whether this member hears too few processes
     * @param margin a difference up to this is not worth doing without a member
     */
    void judge(PidSet asked, boolean isCutOff, long margin, long now) {
        beat++;
        countSilence(asked, now);
        long majority = tripToMajority();
        long elapsed = beat == 1 ? 0 : now - judgedAt;
        long outage = isCutOff ? Math.min(LONGEST_OUTAGE, draining + elapsed) : 0;
        draining = Math.max(Math.max(majority, outage), draining - elapsed / DRAINING);
        judgedAt = now;
        long bar = FACTOR * majority + margin;
        wasAnyLate = Arrays.stream(peers).anyMatch(it -> it.trip > bar);

        PidSet late = PidSet.empty();
        PidSet held = PidSet.empty();
        for (int q = 0; q < peers.length; q++) {
            Peer peer = peers[q];
            peer.streak = peer.trip > bar && !mayBeDraining(peer, margin) ? peer.streak + 1 : 0;
            if (peer.streak >= STREAK) {
                renewComplaint(peer);
                late = late.with(Pid.of(q));
            } else if (isHeld(peer)) {
                held = held.with(Pid.of(q));
            }
        }
        // no group can do without half of its members, so old complaints give way to present ones
        PidSet both = late.or(held);
        complaints = 2 * both.size() < peers.length ? both : late;
    }

    /** A peer that has not answered for some beats takes at least that long. */
    private void countSilence(PidSet asked, long now) {
        for (int q = 0; q < peers.length; q++) {
            Peer peer = peers[q];
            if (q == self || !asked.contains(q)) {
                answered(q, 0, now);
            } else if (++peer.unanswered > STREAK) {
                peer.trip = Math.max(peer.trip, now - peer.answeredAt);
            }
        }
    }

    private long tripToMajority() {
        return Arrays.stream(peers).mapToLong(it -> it.trip).sorted().toArray()[peers.length / 2];
    }

    /** While its queue grows, a peer may give no answer for many beats. */
    private boolean mayBeDraining(Peer peer, long margin) {
        return peer.trip <= FACTOR * draining + margin;
    }

    private boolean isHeld(Peer peer) {
        return beat - peer.lateIn <= peer.hold;
    }

    /** A slow member may be quick while it has little to do on the sideline. So each relapse keeps it there for longer. */
    private void renewComplaint(Peer peer) {
        if (!isHeld(peer)) {
            peer.hold = beat - peer.lateIn < PROBATION ? Math.min(MOST_HOLD, LEAST_HOLD * peer.hold) : LEAST_HOLD;
        }
        peer.lateIn = beat;
    }
}
