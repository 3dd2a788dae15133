package dev.earshot.runtime.core;

/**
 * What a process does for the others after it has put out its result. It is quiet: it holds back what it would send,
 * and closes no round. A working process wakes it for one phase. So does a helping process, but that wake-up does not
 * propagate, so finished processes cannot keep each other awake.
 */
final class AfterDecision {
    private final int roundsPerPhase;
    private final int linger;
    private final boolean mayGoQuiet;
    private boolean begun;
    private boolean quiet;
    /** Up to this round it is awake, and up to this one because of somebody who is working. */
    private int awakeUntil;

    private int helpsUntil;
    private boolean askedLately;
    private int quietTimeouts;
    private int resultRound;

    AfterDecision(int roundsPerPhase, int linger, boolean mayGoQuiet) {
        this.roundsPerPhase = roundsPerPhase;
        this.linger = linger;
        this.mayGoQuiet = mayGoQuiet;
    }

    void clear() {
        begun = false;
        quiet = false;
        askedLately = false;
        quietTimeouts = 0;
    }

    /** The process has put out its result after a round; the others that are working were last heard of in another. */
    void begin(int round, int lastWorking) {
        begun = true;
        resultRound = round;
        awakeUntil = lastWorking;
        helpsUntil = lastWorking;
    }

    /** It takes part up to this round unasked, which wakes no other finished process. */
    void stayAwakeUntil(int round) {
        awakeUntil = Math.max(awakeUntil, round);
    }

    boolean hasBegun() {
        return begun;
    }

    /** Whether a process that is still working in this round has been helped for two phases in vain. */
    boolean isBeyondHelp(int round) {
        return round - resultRound > 2 * roundsPerPhase;
    }

    boolean isQuiet() {
        return quiet;
    }

    SenderStatus progress(int round) {
        if (!begun) {
            return SenderStatus.WORKING;
        }
        return round <= helpsUntil ? SenderStatus.HELPING : SenderStatus.DONE;
    }

    /** A round begins; the process goes on without being asked up to the target. */
    void open(int round, int target) {
        quiet = begun && mayGoQuiet && round > awakeUntil && round >= target;
    }

    /** Records another process's round and status; returns whether that ends the quiet period. */
    boolean hear(SenderStatus progress, int round) {
        if (!begun || progress == SenderStatus.DONE) {
            return false;
        }
        askedLately = true;
        quietTimeouts = 0;
        awakeUntil = Math.max(awakeUntil, round + roundsPerPhase);
        if (progress == SenderStatus.WORKING) {
            helpsUntil = awakeUntil;
        }
        boolean wasQuiet = quiet;
        quiet = false;
        return wasQuiet;
    }

    /** Handles a timeout while quiet; returns whether it is time to leave. */
    boolean isTimeToLeave() {
        return quietTimeouts++ >= linger;
    }

    /** A timer ran out in a round that must stay open: quiet, unless somebody asked since the last one. */
    void stuck() {
        quiet = begun && mayGoQuiet && !askedLately;
        askedLately = false;
    }
}
