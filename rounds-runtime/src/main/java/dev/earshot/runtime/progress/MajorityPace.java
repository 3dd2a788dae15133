package dev.earshot.runtime.progress;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Chooses whom a process in timed rounds catches up with, so that no minority sets the pace.
 *
 * <p>It goes to the lowest round in which a majority can meet. With five processes in the rounds 3, 3, 10, 40 and 90,
 * that is round 10; if one of the first two is silent, it is 40. A majority may be too few for the algorithm, so after a
 * block of phases it also joins the nearest process ahead. A process that merely was ahead then stays with the others.
 * One whose clock is fast runs away again, and is ignored for another block.
 */
final class MajorityPace {
    private final int n;
    private final int self;
    private final PeerRounds others;
    private final long patience;
    /** Where each process was at the last leap. Its messages up to there came too early, and were dropped. */
    private final int[] reachedAtLeap;

    private int goal;
    /** The round in which some process was two rounds ahead, if one has been ahead ever since; else -1. */
    private int behindSince = -1;

    /** @param patience for how many rounds a minority that is ahead is ignored */
    MajorityPace(int n, int self, PeerRounds others, long patience) {
        this.n = n;
        this.self = self;
        this.others = others;
        this.patience = patience;
        this.reachedAtLeap = new int[n];
        Arrays.fill(reachedAtLeap, -1);
    }

    /** The round to which the process leaps, or has leapt last. */
    int goal() {
        return goal;
    }

    /** Whether the message of the process for this round was sent before the last leap. */
    boolean isSkipped(int process, int round) {
        return round <= goal + 1 && round <= reachedAtLeap[process];
    }

    /** Whether a leap begins in this round. */
    boolean leaps(int round, IntPredicate isSilent) {
        if (others.target() <= round + 1) {
            // one whose timeouts end between one and two rounds earlier is two ahead only part of the time
            behindSince = others.target() > round ? behindSince : -1;
            return false;
        }
        behindSince = behindSince < 0 ? round : behindSince;
        int[] rounds = IntStream.range(0, n)
                .filter(q -> q == self || !isSilent.test(q))
                .map(q -> q == self ? round : others.reached(q))
                .sorted()
                .toArray();
        // without a majority there is nobody to meet, and those that seem silent may only be slow
        int place = n / 2 < rounds.length ? n / 2 : 0;
        while (round - behindSince >= patience && rounds[place] <= round + 1 && place + 1 < rounds.length) {
            place++;
        }
        if (rounds[place] <= round + 1) {
            return false;
        }
        goal = rounds[place];
        behindSince = -1;
        Arrays.setAll(reachedAtLeap, others::reached);
        return true;
    }
}
