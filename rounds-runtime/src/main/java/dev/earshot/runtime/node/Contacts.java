package dev.earshot.runtime.node;

import dev.earshot.runtime.wire.Admission;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Records when a member last heard from each other one. Only people read this; no round depends on it. */
final class Contacts {
    private static final long SILENT_MILLIS = 5_000;

    private final int self;
    private final Admission admission;
    private final Notices notices;
    private final long[] lastHeard;
    private List<String> saidSilent;

    Contacts(int n, int self, Admission admission, Notices notices) {
        this.self = self;
        this.admission = admission;
        this.notices = notices;
        this.lastHeard = new long[n];
    }

    void heard(int from, long now) {
        lastHeard[from] = now;
    }

    /** -1 if the two have not accepted each other. */
    long silentMillis(int process, long now) {
        if (process == self) {
            return 0;
        }
        return admission.isLinked(process) ? TimeUnit.NANOSECONDS.toMillis(now - lastHeard[process]) : -1;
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
        if (admission.isAdmitted()) {
            notices.say("hears of " + (heard.isEmpty() ? "nobody" : String.join(", ", heard))
                    + (silent.isEmpty() ? "" : "; not of " + missing));
        } else {
            notices.say("waits for " + missing
                    + ": it has no journal of before, so all others must say where it may have voted");
        }
    }
}
