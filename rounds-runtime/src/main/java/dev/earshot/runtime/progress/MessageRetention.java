package dev.earshot.runtime.progress;

import java.util.stream.IntStream;

/**
 * Keeps a waiting algorithm from forgetting messages that another process still needs.
 *
 * <p>A process can repeat its last few rounds only. Invariant: it forgets a round in which an unfinished process may be
 * stuck only while a quorum goes on with it, and after it has waited for that process. So during a partition of any
 * length a side without a quorum stops, with all that the others will ask for. The wait must end, since a stuck process looks like
 * a crashed one. What is forgotten then goes to the {@link SentMessageArchive}.
 */
final class MessageRetention {
    /** With the default back-off, the timeout reaches its cap within this many. */
    private static final int TIMEOUTS = 6;

    /** A process that is just one round behind is not stuck, so a smaller window would hold up every round. */
    static final int LEAST_ROUNDS = 3;

    private final int n;
    private final int self;
    private final int rounds;
    private final PeerRounds others;
    /** Processes that were last heard of before this round are not waited for. */
    private int givenUp;

    private int heldIn = -1;
    private int timeouts;

    /** @param rounds how many rounds the process can repeat, the current one included */
    MessageRetention(int n, int self, int rounds, PeerRounds others) {
        this.n = n;
        this.self = self;
        this.rounds = rounds;
        this.others = others;
    }

    /** The timeout of the round has run out. */
    void timedOut(int round) {
        timeouts = round == heldIn ? timeouts + 1 : 1;
        heldIn = round;
    }

    /** Whether the process may leave the round, and so forget its oldest one. */
    boolean mayLeave(int round) {
        int oldest = round + 1 - rounds;
        if (!isNeeded(givenUp, oldest)) {
            return true;
        }
        boolean waited = round == heldIn && timeouts >= TIMEOUTS && goesOnWithQuorum(round);
        if (waited || others.target() > round) {
            givenUp = oldest + 1;
            return true;
        }
        return false;
    }

    /** One that has its result counts only if it is in the round: otherwise it may have crashed without telling anybody. */
    private boolean goesOnWithQuorum(int round) {
        long with = IntStream.range(0, n)
                .filter(q -> q == self || others.reached(q) >= round)
                .count();
        return with >= others.quorum();
    }

    /** A process that was left behind is catching up, so it is waited for again. */
    void advanced() {
        givenUp = 0;
        timeouts = 0;
    }

    /** Whether another process may still ask for the round. One that has its result does so to help the others. */
    boolean isWanted(int round) {
        return IntStream.range(0, n).anyMatch(q -> q != self && others.reached(q) <= round);
    }

    private boolean isNeeded(int since, int round) {
        for (int q = 0; q < n; q++) {
            int reached = Math.max(0, others.reached(q));
            if (q != self && !others.isDone(q) && since <= reached && reached <= round) {
                return true;
            }
        }
        return false;
    }
}
