package dev.earshot.runtime.node;

import dev.earshot.runtime.member.FailureDetector;
import dev.earshot.runtime.wire.JournalStanding.Doubt;
import dev.earshot.runtime.wire.PeerAdmission;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Passes a member's signs of life to its failure detector, and says whom it hears. */
final class Contacts {
    private static final long SILENT_MILLIS = 5_000;

    /** A carrier queues what a frozen peer does not take, so a peer gets this many bytes between two signs of life. */
    static final int MOST_UNANSWERED = 16 << 20;

    private final int self;
    private final PeerAdmission links;
    private final Notices notices;
    private final FailureDetector detector;
    private final long[] unanswered;

    private long lastSilence = Long.MIN_VALUE;
    private List<String> saidSilent;

    Contacts(int n, int self, FailureDetector detector, PeerAdmission links, Notices notices) {
        this.self = self;
        this.detector = detector;
        this.links = links;
        this.notices = notices;
        this.unanswered = new long[n];
    }

    /** Returns who is still suspected. */
    PidSet heard(int from, long now) {
        if (links.isInDoubt(from) && !links.isInDoubt(self)) {
            // it takes no part, and may wait for its operator for long
            return detector.suspected();
        }
        // a peer that speaks and does not hear has taken nothing
        if (!detector.isSilentAt(from)) {
            unanswered[from] = 0;
        }
        detector.heard(from, now);
        links.reportSilent(detector.report());
        return detector.suspected();
    }

    /** A frame has left, with so many bytes that are no sign of life. */
    void sent(int to, int bytes) {
        detector.sent(to);
        unanswered[to] += bytes;
    }

    boolean owesHeartbeat(int process) {
        return detector.owesHeartbeat(process);
    }

    /** Whether the peer is to get only signs of life until it answers. */
    boolean isSaturated(int peer) {
        return unanswered[peer] >= MOST_UNANSWERED;
    }

    long unansweredBytes(int peer) {
        return unanswered[peer];
    }

    void reports(int from, PidSet itsSilent) {
        detector.reported(from, itsSilent);
    }

    /** The processes that rounds need not wait for. */
    PidSet suspected(long now) {
        detector.update(now);
        links.reportSilent(detector.report());
        lastSilence = detector.hasSilentPeer() ? now : lastSilence;
        return detector.suspected();
    }

    /** When some process was last silent; the lowest long if none ever was. */
    long lastSilence() {
        return lastSilence;
    }

    /** -1 if the two have not accepted each other. */
    long silentMillis(int process, long now) {
        if (process == self) {
            return 0;
        }
        return links.isLinked(process) ? TimeUnit.NANOSECONDS.toMillis(now - detector.lastHeard(process)) : -1;
    }

    /** Says whom it hears of, if that has changed. */
    void report(long now) {
        List<String> heard = new ArrayList<>();
        List<String> unheard = new ArrayList<>();
        for (int q = 0; q < unanswered.length; q++) {
            long millis = silentMillis(q, now);
            if (q != self) {
                (millis < 0 || millis > SILENT_MILLIS ? unheard : heard).add("p" + q);
            }
        }
        if (unheard.equals(saidSilent)) {
            return;
        }
        saidSilent = unheard;
        String missing = String.join(", ", unheard);
        if (links.isAdmitted()) {
            notices.say("hears of " + (heard.isEmpty() ? "nobody" : String.join(", ", heard))
                    + (unheard.isEmpty() ? "" : "; not of " + missing));
        } else if (unheard.isEmpty()) {
            // it has met all, and reports that once their pages have admitted it
            saidSilent = null;
        } else {
            notices.say(
                    "waits for " + missing
                            + (links.doubt() == Doubt.NEW
                                    ? ": a group is founded by all of its members"
                                    : ": it has no journal, so it needs all others to tell it in which instances it may have voted"));
        }
    }
}
