package dev.earshot.runtime.progress;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;

/**
 * The processes whose rounds run out sooner than those of this one. Its quick rounds do not catch up with them while a
 * quorum can do without them.
 *
 * <p>A process is hasty if it has timed out, or is far ahead, before this one's first timeout is over. It may only have
 * started earlier, and be needed. So after that timeout it is ignored only if a quorum without it has been heard of.
 */
public final class HastyProcesses {
    private final int n;
    private final int self;
    private final PeerRounds others;
    private PidSet hasty = PidSet.empty();

    /** None is hasty at first. */
    public HastyProcesses(int n, int self, PeerRounds others) {
        this.n = n;
        this.self = self;
        this.others = others;
    }

    /** The process has shown haste. */
    public void add(int process) {
        hasty = hasty.with(Pid.of(process));
    }

    /** The highest round of a process that is not ignored. */
    public int target(boolean hasTimedOut, PidSet suspected) {
        int calm = 0;
        int ofCalm = 0;
        int ofAll = 0;
        for (int q = 0; q < n; q++) {
            ofAll = Math.max(ofAll, others.reached(q));
            if (!hasty.contains(q)) {
                ofCalm = Math.max(ofCalm, others.reached(q));
                calm += q == self || others.reached(q) >= 0 || (!hasTimedOut && !suspected.contains(q)) ? 1 : 0;
            }
        }
        return calm >= others.quorum() ? ofCalm : ofAll;
    }
}
