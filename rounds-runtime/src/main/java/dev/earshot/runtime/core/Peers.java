package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.progress.PeerRounds;
import java.util.Arrays;
import java.util.function.IntSupplier;

/** The known progress of the other processes. */
final class Peers implements PeerRounds {
    private static final int DONE = 1 << 31;

    private final int n;
    private final IntSupplier quorum;
    private final int senders;
    /** One more than the highest round in which each was heard to be, and {@link #DONE} if it is done. */
    private final int[] heard;

    private int doneCount;
    private int target;

    Peers(int n, IntSupplier quorum, CatchUp catchUp) {
        this.n = n;
        this.quorum = quorum;
        this.senders = catchUp.senders();
        this.heard = new int[n];
    }

    /** Copies the rounds that they have reached. */
    void copyTo(Peers copy) {
        System.arraycopy(heard, 0, copy.heard, 0, n);
    }

    void clear() {
        Arrays.fill(heard, 0);
        doneCount = 0;
        target = 0;
    }

    /** Records that the process has reached the round; returns whether that was already known. */
    boolean isIn(int from, int round) {
        if (round <= reached(from)) {
            return true;
        }
        heard[from] = heard[from] & DONE | round + 1 & ~DONE;
        return false;
    }

    @Override
    public int reached(int from) {
        return (heard[from] & ~DONE) - 1;
    }

    /** The round up to which it is time to catch up: the highest one that sufficiently many have reached. */
    @Override
    public int target() {
        return target;
    }

    /** Some process is in this round, which is above the current one. */
    void raiseTarget(int round) {
        if (round <= target || senders > n - 1) {
            return;
        }
        if (senders == 1) {
            target = round;
            return;
        }
        for (int q = 0; q < n; q++) {
            if (reached(q) > target && countIn(reached(q)) >= senders) {
                target = reached(q);
            }
        }
    }

    private int countIn(int round) {
        int count = 0;
        for (int q = 0; q < n; q++) {
            if (reached(q) >= round) {
                count++;
            }
        }
        return count;
    }

    /** Records that the process has output its result; returns whether that is news. */
    boolean markDone(int from) {
        if (isDone(from)) {
            return false;
        }
        heard[from] |= DONE;
        doneCount++;
        return true;
    }

    @Override
    public boolean isDone(int from) {
        return heard[from] < 0;
    }

    /** The highest round in which any was heard to be; -1 for none. */
    int highest() {
        int highest = -1;
        for (int q = 0; q < n; q++) {
            highest = Math.max(highest, reached(q));
        }
        return highest;
    }

    @Override
    public int quorum() {
        return quorum.getAsInt();
    }

    /** Whether a quorum, with this process, was last heard of in the round or in the one before. */
    boolean isQuorumAround(int round) {
        return 1 + countIn(Math.max(0, round - 1)) - countIn(round + 1) >= quorum();
    }

    boolean areAllDone() {
        return doneCount == n - 1;
    }

    /** The highest round in which a process that is not done was heard to be; -1 for none. */
    int lastWorking() {
        int last = -1;
        for (int q = 0; q < n; q++) {
            if (!isDone(q)) {
                last = Math.max(last, reached(q));
            }
        }
        return last;
    }
}
