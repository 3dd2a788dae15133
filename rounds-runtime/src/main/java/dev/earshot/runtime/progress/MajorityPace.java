package dev.earshot.runtime.progress;

import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Chooses whom a process in timed rounds catches up with, so that no minority sets the pace.
 *
 * <p>Invariant: call the majority that has no fault <em>steady</em>. A process leaps beyond the foremost steady one only
 * after all steady ones have shared a block of rounds. ADR 0028 has the argument.
 *
 * <p>It goes to the <em>meeting round</em>, the lowest one in which a quorum can meet. With five processes in the
 * rounds 3, 3, 10, 40 and 90, that is round 10; if one of the first two is silent, it is 40. Those beyond it wait, and
 * are reached round by round. As a shortcut, the process joins the nearest one that is far ahead, once that has been the
 * same one for a block.
 */
final class MajorityPace {
    /** A process that is at most this many rounds ahead is soon reached without a leap. */
    private static final int NEAR = 4;

    private static final int NONE = -1;

    private final int n;
    private final int self;
    private final PeerRounds others;
    private final TimedPhaseSchedule blocks;
    /** Where each process was at the last leap. Its messages up to there came too early, and were dropped. */
    private final int[] reachedAtLeap;

    private final int[] sorted;

    private int goal;
    /** The nearest process that is far ahead, and the round since which it has been that. */
    private int awaited = NONE;

    private int awaitedSince;

    MajorityPace(int n, int self, PeerRounds others, TimedPhaseSchedule blocks) {
        this.n = n;
        this.self = self;
        this.others = others;
        this.blocks = blocks;
        this.reachedAtLeap = new int[n];
        this.sorted = new int[n];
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

    /** The meeting round, for a process in this round; negative if those that are not silent are no quorum. */
    int meetingRound(int round, IntPredicate isSilent) {
        int count = 0;
        for (int q = 0; q < n; q++) {
            if (q == self || !isSilent.test(q)) {
                sorted[count++] = q == self ? round : Math.max(0, others.reached(q));
            }
        }
        Arrays.sort(sorted, 0, count);
        int quorum = others.quorum();
        return count >= quorum ? sorted[quorum - 1] : NONE;
    }

    /** Whether a leap begins in this round. */
    boolean leaps(int round, int meetingRound, IntPredicate isSilent) {
        int nearest = nearestBeyond(round + NEAR, isSilent);
        awaitedSince = nearest == awaited ? awaitedSince : round;
        awaited = nearest;
        if (meetingRound > round + 1) {
            return leapTo(meetingRound);
        }
        if (meetingRound == NONE && !blocks.contains(round)) {
            // with no quorum to meet, all rounds time out, and only this puts the processes in step
            int next = nearestBeyond(round, isSilent);
            if (next != NONE) {
                return leapTo(others.reached(next));
            }
        }
        if (awaited == NONE || round - awaitedSince < NEAR + blocks.blockRounds()) {
            return false;
        }
        awaited = NONE;
        return leapTo(others.reached(nearest));
    }

    private int nearestBeyond(int round, IntPredicate isSilent) {
        int nearest = NONE;
        for (int q = 0; q < n; q++) {
            if (others.reached(q) > round
                    && (nearest == NONE || others.reached(q) < others.reached(nearest))
                    && !isSilent.test(q)) {
                nearest = q;
            }
        }
        return nearest;
    }

    private boolean leapTo(int round) {
        goal = round;
        Arrays.setAll(reachedAtLeap, others::reached);
        return true;
    }
}
