package dev.earshot.runtime.node;

import dev.earshot.runtime.wire.Links;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Records when a member last heard from each other one. Rounds stop waiting for those that are long silent. */
final class Contacts {
    private static final long SILENT_MILLIS = 5_000;

    /** A process is suspected after this many nanoseconds of silence; on wire 1 it may speak only once a second. */
    private static final long SUSPECT = 1_000_000_000;

    private static final long SUSPECT_ON_WIRE_1 = 2_500_000_000L;

    private final int self;
    private final Links links;
    private final Notices notices;
    private final long[] lastHeard;
    private PidSet suspected = PidSet.empty();
    private List<String> saidSilent;

    Contacts(int n, int self, Links links, Notices notices) {
        this.self = self;
        this.links = links;
        this.notices = notices;
        this.lastHeard = new long[n];
    }

    /** Silence counts from now. */
    void start(long now) {
        Arrays.fill(lastHeard, now);
    }

    /** Returns who is still suspected. */
    PidSet heard(int from, long now) {
        lastHeard[from] = now;
        suspected = suspected.without(Pid.of(from));
        return suspected;
    }

    /** The processes that have long been silent. */
    PidSet suspected(long now) {
        for (int q = 0; q < lastHeard.length; q++) {
            if (q != self && now - lastHeard[q] > (links.version(q) == 1 ? SUSPECT_ON_WIRE_1 : SUSPECT)) {
                suspected = suspected.with(Pid.of(q));
            }
        }
        return suspected;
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
        List<String> silent = new ArrayList<>();
        for (int q = 0; q < lastHeard.length; q++) {
            long millis = silentMillis(q, now);
            if (q != self) {
                (millis < 0 || millis > SILENT_MILLIS ? silent : heard).add("p" + q);
            }
        }
        if (silent.equals(saidSilent)) {
            return;
        }
        saidSilent = silent;
        String missing = String.join(", ", silent);
        if (links.isAdmitted()) {
            notices.say("hears of " + (heard.isEmpty() ? "nobody" : String.join(", ", heard))
                    + (silent.isEmpty() ? "" : "; not of " + missing));
        } else {
            notices.say("waits for " + missing
                    + ": it has no journal of before, so all others must say where it may have voted");
        }
    }
}
