package dev.earshot.runtime.progress;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Arrays;

/**
 * Says which processes the timed rounds of one instance do not wait for. A process is silent when it has not been heard
 * of for two timeouts, or when it has missed its <em>grace</em>: the time that a round gives it after a majority has
 * arrived.
 *
 * <p>Invariant: a process that has missed its grace and is heard again gets at least twice the grace. A grace that
 * exceeds the timeout is never missed, so on a stable network each live process is taken for silent only a few times
 * (T. Chandra, S. Toueg, "Unreliable failure detectors for reliable distributed systems", JACM 43(2), 1996, figure 10).
 */
final class SilenceDetector {
    /** A live process sends in each round, so two of its messages arrive less than this many timeouts apart. */
    private static final int TIMEOUTS = 2;

    private static final long LONGEST_GRACE = Long.MAX_VALUE / 4;

    private final long[] heardAt;
    private final long[] grace;
    /** The round in which each process has missed its grace, and when that began; -1 if it was heard since. */
    private final int[] missedRound;

    private final long[] missedSince;
    /** Those that were silent before the instance fell back, and have not been heard since. */
    private PidSet presumed;

    private long timeout = Long.MAX_VALUE;

    /** @param firstGrace 0 for the first timeout that is set */
    SilenceDetector(int n, long firstGrace, PidSet presumed, long now) {
        this.heardAt = new long[n];
        this.grace = new long[n];
        this.missedRound = new int[n];
        this.missedSince = new long[n];
        this.presumed = presumed;
        Arrays.fill(heardAt, now);
        Arrays.fill(grace, firstGrace);
        Arrays.fill(missedRound, -1);
    }

    void setTimeout(long nanos) {
        if (grace[0] == 0) {
            Arrays.fill(grace, nanos);
        }
        timeout = nanos;
    }

    boolean isSilent(int process, long now) {
        return missedRound[process] >= 0
                || presumed.contains(process)
                || (now - heardAt[process]) / TIMEOUTS >= timeout;
    }

    boolean isHeardSince(int process, long time) {
        return heardAt[process] > time;
    }

    /** A message of the round came. */
    void heard(int from, int round, long now) {
        if (missedRound[from] >= 0) {
            // only a late message tells how long the round should have waited; a loss or an outage tells nothing
            long late = now - missedSince[from];
            long needed = round <= missedRound[from] && late < timeout ? late : 0;
            grace[from] = Math.min(LONGEST_GRACE, 2 * Math.max(grace[from], needed));
            missedRound[from] = -1;
        }
        if (presumed.contains(from)) {
            presumed = presumed.without(Pid.of(from));
        }
        heardAt[from] = now;
    }

    /** Whether the process, which is missing in a round that has had its majority since then, is silent from now on. */
    boolean missesGrace(int process, int round, long since, long now) {
        if (timeout == Long.MAX_VALUE || now - since < grace[process] || grace[process] >= timeout) {
            return false;
        }
        missedRound[process] = round;
        missedSince[process] = since;
        return true;
    }
}
