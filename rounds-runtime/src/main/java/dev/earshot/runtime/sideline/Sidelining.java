package dev.earshot.runtime.sideline;

import static dev.earshot.runtime.progress.Timestamps.NONE;

import dev.earshot.runtime.progress.LatenessReport;
import dev.earshot.runtime.progress.Timestamps;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How one member agrees with its peers on who is late. {@code docs/reference/rounds.md} describes the rule.
 *
 * <p>Time passes in beats. During a {@link Survey}, and while anybody complains, the member sends each peer a report in each beat.
 * The report has timestamps for the {@link LatenessDetector}, and the member's {@link Complaints}. It rides on a batch if there is
 * one. All times are nanoseconds on the member's clock.
 */
public final class Sidelining {
    /** A beat lasts at least this long and for n instances, so it costs a member less than one message for each instance. */
    private static final long BEAT = 200_000_000;

    /** A peer that is owed so many reports is sent a message for them. Until then, a report waits for a batch. */
    private static final int OVERDUE = 2;

    /** A peer that is heard in so many beats of measuring, and sends no report, follows other rules. */
    private static final int PATIENCE = 4;

    private static final class Peer {
        /** Its time minus that of the arrival here, until that is echoed. */
        long offset = NONE;

        int reportsOwed;
        boolean isHeardInBeat;
        /** Whether it has sent a report since it was last silent or restarted. */
        boolean takesPart;
        /** Otherwise, the beats of measuring in which it was heard. */
        int beatsWithoutReport;
    }

    private final int n;
    private final int self;
    private final BooleanSupplier isAllowed;
    private final Peer[] peers;
    private final Survey survey = new Survey();
    private final LatenessDetector detector;
    private final Complaints complaints;

    /** Half of the shortest timeout that the policy has given. */
    private long margin = Long.MAX_VALUE / 4;

    private int startsInBeat;
    private long beatEnds = Long.MIN_VALUE;
    private boolean measuresInBeat;

    /** The first time that it has sent. An echo of an earlier one is meant for the clock that it had before a restart. */
    private long firstStamp = NONE;

    /**
     * For the member with this index in a group of n.
     *
     * @param isAllowed whether the algorithm may do without a member; finding that out is costly, so a quick group never asks
     */
    public Sidelining(int n, int self, BooleanSupplier isAllowed) {
        this.isAllowed = isAllowed;
        this.n = n;
        this.self = self;
        this.peers = new Peer[n];
        Arrays.setAll(peers, q -> new Peer());
        this.detector = new LatenessDetector(n, self);
        this.complaints = new Complaints(n);
    }

    /** The members of which half the group complains. This one may be among them. Other threads may see an earlier set. */
    public PidSet sidelined() {
        return complaints.sidelined();
    }

    /** The members to which this one passes on each result, since they have a bad link to the coordinator. */
    public PidSet relayedTo() {
        return complaints.relayedBy(self);
    }

    /** The policy has given this timeout. */
    public void armed(long timeout) {
        margin = Math.min(margin, timeout / 2);
    }

    /** An instance has decided or timed out, so long after it began. */
    public void waited(long nanos) {
        survey.waited(nanos);
    }

    /** A batch has come from the peer. */
    public void heard(int from) {
        peers[from].isHeardInBeat = true;
    }

    /** The peer has started anew, perhaps under other rules. */
    public void restarted(int peer) {
        peers[peer] = new Peer();
        complaints.set(peer, PidSet.empty());
    }

    /**
     * An instance begins, which may end a beat.
     *
     * @param silent the peers that are suspected
     * @param isCutOff whether this member hears too few processes
     * @return the peers that must be sent a batch now, for the sake of its report
     */
    public PidSet starting(PidSet silent, boolean isCutOff, long now) {
        if (++startsInBeat < n || now < beatEnds) {
            return PidSet.empty();
        }
        startsInBeat = 0;
        beatEnds = now + BEAT;

        PidSet before = detector.complaints();
        judge(silent, isCutOff, now);
        survey.endBeat(margin, detector.wasAnyLate());
        measuresInBeat = measures();
        return oweReports(!before.equals(detector.complaints()));
    }

    private boolean measures() {
        return (survey.isOn() || !complaints.isEmpty()) && isAllowed.getAsBoolean();
    }

    /**
     * Two kinds of peers are not judged. Rounds do without a suspected one anyway, and it should count as soon as it is back. One
     * that sends batches and no reports may not know that it is asked.
     */
    private void judge(PidSet silent, boolean isCutOff, long now) {
        PidSet asked = PidSet.empty();
        for (int q = 0; q < n; q++) {
            Peer peer = peers[q];
            if (silent.contains(q)) {
                peer.takesPart = false;
                peer.beatsWithoutReport = 0;
            } else if (measuresInBeat && peer.isHeardInBeat && !peer.takesPart) {
                peer.beatsWithoutReport = Math.min(PATIENCE, peer.beatsWithoutReport + 1);
            } else if (measuresInBeat) {
                asked = asked.with(Pid.of(q));
            }
            peer.isHeardInBeat = false;
        }
        detector.judge(isGroupMixed() ? PidSet.empty() : asked, isCutOff, margin, now);
        for (int q = 0; q < n; q++) {
            if (silent.contains(q) || detector.hasLost(q)) {
                // its complaints may be outdated, and it cannot withdraw them
                complaints.set(q, PidSet.empty());
            }
        }
        complaints.set(self, detector.complaints());
    }

    /** A member with other rules would wait in the phases that the others skip. So nobody is sidelined while there is one. */
    private boolean isGroupMixed() {
        return Arrays.stream(peers).anyMatch(it -> !it.takesPart && it.beatsWithoutReport == PATIENCE);
    }

    /** New complaints are sent at once, and twice, since reports may be lost. */
    private PidSet oweReports(boolean hasNews) {
        PidSet overdue = PidSet.empty();
        for (int q = 0; q < n; q++) {
            Peer peer = peers[q];
            if (hasNews) {
                peer.reportsOwed = OVERDUE;
            } else if (measuresInBeat || peer.offset != NONE) {
                peer.reportsOwed = Math.min(OVERDUE, peer.reportsOwed + 1);
            } else {
                peer.reportsOwed = 0;
            }
            if (q != self && peer.reportsOwed == OVERDUE) {
                overdue = overdue.with(Pid.of(q));
            }
        }
        return overdue;
    }

    /**
     * What a batch to the peer carries; null for most.
     *
     * @param now the time before the sync that the batch has waited for, so that a slow disk makes its member late
     */
    public @Nullable LatenessReport reportFor(int to, long now) {
        Peer peer = peers[to];
        if (peer.reportsOwed == 0) {
            return null;
        }
        peer.reportsOwed--;
        long sent = measures() ? now : NONE;
        firstStamp = firstStamp == NONE ? sent : firstStamp;
        long echo = peer.offset == NONE ? NONE : now + peer.offset;
        peer.offset = NONE;
        return new LatenessReport(new Timestamps(sent, echo), detector.complaints());
    }

    /** The member handles a batch with this report, after all that was queued before it. */
    public void received(int from, LatenessReport report, long now) {
        if (!isAllowed.getAsBoolean()) {
            return;
        }
        Timestamps times = report.timestamps();
        peers[from].takesPart = true;
        if (times.sent() != NONE) {
            peers[from].offset = times.sent() - now;
        }
        if (times.echo() != NONE && firstStamp != NONE && times.echo() >= firstStamp) {
            detector.answered(from, Math.max(0, now - times.echo()), now);
        }
        if (!detector.hasLost(from)) {
            complaints.set(from, report.complaints().and(PidSet.all(n)));
        }
    }
}
