package dev.earshot.runtime.core;

import java.util.Arrays;

/**
 * The messages that came before their round: those of a bounded number of later rounds, and the one message further
 * ahead that triggered catching up.
 */
final class LaterRounds {
    private final int n;
    /** By round modulo a power of two, then by sender. The row of a round is made when it is first needed. */
    private final Object[][] kept;

    private int keptCount;
    private int heldFrom;
    private int heldRound = -1;
    private Object heldPayload;

    /** For n senders, and so many rounds after the current one. */
    LaterRounds(int n, int ahead) {
        this.n = n;
        this.kept = new Object[Integer.highestOneBit(Math.max(1, 2 * ahead - 1))][];
    }

    /** Keeps a message of a round within the bound; false if its sender already has one. */
    boolean keep(int round, int from, Object payload) {
        int place = round & kept.length - 1;
        if (kept[place] == null) {
            kept[place] = new Object[n];
        }
        if (kept[place][from] != null) {
            return false;
        }
        kept[place][from] = payload;
        keptCount++;
        return true;
    }

    /** Keeps a message of a round further ahead, to which the process is on its way. */
    void hold(int round, int from, Object payload) {
        heldRound = round;
        heldFrom = from;
        heldPayload = payload;
    }

    /** Drops the message that is held, if the process did not come to its round; whether there was one. */
    boolean dropHeld() {
        boolean held = heldRound >= 0;
        heldRound = -1;
        heldPayload = null;
        return held;
    }

    /** The round begins: what came for it moves to the inbox. No round may be skipped. */
    void open(int round, Inbox inbox) {
        Object[] come = keptCount == 0 ? null : kept[round & kept.length - 1];
        for (int from = 0; come != null && from < n; from++) {
            if (come[from] != null) {
                inbox.put(from, come[from]);
                come[from] = null;
                keptCount--;
            }
        }
        if (heldRound == round) {
            inbox.put(heldFrom, heldPayload);
            dropHeld();
        }
    }

    /** Forgets everything. */
    void clear() {
        dropHeld();
        if (keptCount > 0) {
            for (Object[] row : kept) {
                if (row != null) {
                    Arrays.fill(row, null);
                }
            }
            keptCount = 0;
        }
    }
}
