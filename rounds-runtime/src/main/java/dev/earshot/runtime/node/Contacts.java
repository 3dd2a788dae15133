package dev.earshot.runtime.node;

import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.wire.JournalStanding.Doubt;
import dev.earshot.runtime.wire.PeerAdmission;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Records when a member last heard from each other one. Rounds stop waiting for those that are long silent. */
final class Contacts {
    private static final long SILENT_MILLIS = 5_000;

    /** A process is suspected after this many nanoseconds of silence. */
    private static final long SUSPECT = RuleSet.SILENCE.toNanos();

    /** A carrier queues what a frozen peer does not take, so a peer gets this many bytes between two signs of life. */
    static final int MOST_UNANSWERED = 16 << 20;

    private final int self;
    private final PeerAdmission links;
    private final Notices notices;
    private final long[] lastHeard;
    private final long[] unanswered;
    /** Whom each process has last reported as silent; null until its first hello. */
    private final PidSet[] reported;

    private PidSet silent = PidSet.empty();
    private PidSet suspected = PidSet.empty();
    private long lastSilence = Long.MIN_VALUE;
    private List<String> saidSilent;

    Contacts(int n, int self, PeerAdmission links, Notices notices) {
        this.self = self;
        this.links = links;
        this.notices = notices;
        this.lastHeard = new long[n];
        this.unanswered = new long[n];
        this.reported = new PidSet[n];
    }

    /** Silence counts from now. */
    void start(long now) {
        Arrays.fill(lastHeard, now);
    }

    /** Returns who is still suspected. */
    PidSet heard(int from, long now) {
        if (links.isInDoubt(from) && !links.isInDoubt(self)) {
            // it takes no part, and may wait for its operator for long
            return suspected;
        }
        lastHeard[from] = now;
        // a peer that speaks and does not hear has taken nothing
        if (reported[from] == null || !reported[from].contains(self)) {
            unanswered[from] = 0;
        }
        if (silent.contains(from)) {
            silent = silent.without(Pid.of(from));
            judge();
        }
        return suspected;
    }

    void sent(int to, int bytes) {
        unanswered[to] += bytes;
    }

    /** Whether the peer is to get only signs of life until it answers. */
    boolean isSaturated(int peer) {
        return unanswered[peer] >= MOST_UNANSWERED;
    }

    long unansweredBytes(int peer) {
        return unanswered[peer];
    }

    void reports(int from, PidSet itsSilent) {
        reported[from] = itsSilent;
        judge();
    }

    /** The processes that rounds need not wait for. */
    PidSet suspected(long now) {
        for (int q = 0; q < lastHeard.length; q++) {
            if (q != self && now - lastHeard[q] > SUSPECT && !silent.contains(q)) {
                silent = silent.with(Pid.of(q));
                judge();
            }
        }
        lastSilence = silent.isEmpty() ? lastSilence : now;
        return suspected;
    }

    /** When some process was last silent; the lowest long if none ever was. */
    long lastSilence() {
        return lastSilence;
    }

    /**
     * A silent process is not suspected while a peer hears it, or this member would leave phases that the others
     * complete. A member without a majority suspects all that are silent, so that its instances notice when it is back.
     */
    private void judge() {
        links.reportSilent(silent);
        suspected = silent;
        for (int q = 0; q < reported.length && 2 * silent.size() < reported.length; q++) {
            if (reported[q] != null && !silent.contains(q)) {
                suspected = suspected.and(reported[q]);
            }
        }
    }

    /** -1 if the two have not accepted each other. */
    long silentMillis(int process, long now) {
        if (process == self) {
            return 0;
        }
        return links.isLinked(process) ? TimeUnit.NANOSECONDS.toMillis(now - lastHeard[process]) : -1;
    }

    /** Says whom it hears of, if that has changed. */
    void report(long now) {
        List<String> heard = new ArrayList<>();
        List<String> unheard = new ArrayList<>();
        for (int q = 0; q < lastHeard.length; q++) {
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
