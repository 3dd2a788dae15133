package dev.earshot.runtime.sim;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * Records since when each process has been unable to hear each other one. It stands in for the heartbeats of a
 * deployment.
 */
@NullMarked
final class SimulatedFailureDetector {
    private static final long HEARD = Long.MAX_VALUE;

    /** Which links are dead at present. */
    interface Links {
        boolean isDead(int from, int to);
    }

    private final long patience;
    /** By listener, and by speaker. */
    private final long[][] since;

    private final PidSet[] missed;

    /** @param patience after how many nanoseconds of silence a process is missed */
    SimulatedFailureDetector(int n, long patience) {
        this.patience = patience;
        this.since = new long[n][n];
        this.missed = new PidSet[n];
        for (int p = 0; p < n; p++) {
            forget(p);
        }
    }

    /** The process starts anew, and misses nobody. */
    void forget(int process) {
        Arrays.fill(since[process], HEARD);
        missed[process] = PidSet.empty();
    }

    /** Notes whom a process hears now. Returns when it will miss another one, or {@link Long#MAX_VALUE}. */
    long update(int process, Links links, long now) {
        long next = Long.MAX_VALUE;
        PidSet silent = PidSet.empty();
        for (int q = 0; q < since.length; q++) {
            boolean dead = q != process && links.isDead(q, process);
            since[process][q] = dead ? Math.min(since[process][q], now) : HEARD;
            if (dead && now - since[process][q] >= patience) {
                silent = silent.with(Pid.of(q));
            } else if (dead) {
                next = Math.min(next, since[process][q] + patience);
            }
        }
        missed[process] = silent;
        return next;
    }

    /** Those that the process misses, and so do all that it hears; else it would leave phases that the others finish. */
    PidSet suspected(int process) {
        PidSet suspected = missed[process];
        for (int peer = 0; peer < since.length; peer++) {
            if (since[process][peer] == HEARD) {
                suspected = suspected.and(missed[peer]);
            }
        }
        return suspected;
    }
}
