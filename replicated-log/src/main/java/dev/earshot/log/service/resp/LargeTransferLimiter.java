package dev.earshot.log.service.resp;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Makes a crowd of large requests and replies wait, so that it does not exceed the budget. Only the server's thread calls
 * it.
 *
 * <p>The shares of all connections make a quarter of the budget. Beyond those, connections take another quarter freely.
 * After that, a connection needs a <i>turn</i>, which reserves all that its request or reply needs, so that it can end.
 * Turns are given in order, while no more than half of the budget is used or reserved.
 *
 * <p>A stalled client has no turn and does not count here. The server closes it if its memory is needed. But a stall
 * shows only after the client has had its turn, so any number of frozen clients can stand in the queue. When the queue
 * lasts into the next second, new transfers therefore <i>overtake</i> it, the newest first, in an eighth of the budget.
 */
final class LargeTransferLimiter {
    /** A transfer is new until the stalls of those that overtook before it have surely been noticed. */
    private static final int NEW_SECONDS = 4;

    private static final long NEVER = Long.MAX_VALUE;

    /** A part of the budget. */
    private static final class Lane {
        final long room;

        /** The bytes that its connections use or have reserved beyond their shares. */
        long committed;

        int holders;

        Lane(long room) {
            this.room = room;
        }
    }

    /** A connection may hold so many bytes without asking, and reads at most as many at once. */
    final int share;

    private final long budget;
    private final Lane inOrder;
    private final Lane overtaking;
    private final Set<Turn> waiting = new LinkedHashSet<>();

    /** Those of the waiting that may overtake. */
    private final ArrayDeque<Turn> newcomers = new ArrayDeque<>();

    /** The bytes that connections use beyond their shares. */
    private long inUse;

    private long second;

    LargeTransferLimiter(int connections, long bytes) {
        share = (int) Math.max(1 << 12, Math.min(1 << 16, bytes / 4 / connections));
        budget = bytes;
        inOrder = new Lane(bytes / 2);
        overtaking = new Lane(bytes / 8);
    }

    /** The part of the budget that neither shares nor turns take. */
    long spare() {
        return budget - budget / 4 - inOrder.room - overtaking.room;
    }

    /** A larger reply would exceed the budget by itself, or with the little that idle connections hold. */
    long largestReply() {
        return budget - budget / 64;
    }

    /** A second has passed. */
    void tick() {
        second++;
        newcomers.removeIf(turn -> !turn.isNew());
        admit();
    }

    private void admit() {
        while (!waiting.isEmpty() && oldest().fits(inOrder, oldest().wanted)) {
            oldest().grant(inOrder);
        }
        while (isJammed() && !newcomers.isEmpty() && newcomers.getLast().fits(overtaking, newcomers.getLast().wanted)) {
            newcomers.getLast().grant(overtaking);
        }
    }

    private Turn oldest() {
        return waiting.iterator().next();
    }

    private boolean isJammed() {
        return !waiting.isEmpty() && oldest().firstWaitedIn < second;
    }

    /** That of one connection. */
    final class Turn {
        private final Runnable onGranted;
        private Lane lane = inOrder;
        private long used;
        private long reserved;
        private long wanted;
        private long counted;

        /** The second in which the present transfer first had to wait. */
        private long firstWaitedIn = NEVER;

        Turn(Runnable onGranted) {
            this.onGranted = onGranted;
        }

        boolean isHeld() {
            return reserved > 0;
        }

        /** The connection now holds so many bytes. */
        void uses(long bytes) {
            inUse += Math.max(0, bytes - share) - Math.max(0, used - share);
            used = bytes;
            reserve(lane, reserved);
            admit();
        }

        /** Says whether the connection may go on towards so many bytes. If not, it is called back when it may. */
        boolean take(long bytes) {
            if (bytes <= reserved) {
                return true;
            }
            if (isHeld()) {
                release();
            }
            if (waiting.contains(this)) {
                wanted = Math.max(wanted, bytes);
                return false;
            }
            if (waiting.isEmpty() && committedWith(inOrder, bytes) <= budget / 4) {
                reserve(inOrder, 0);
                return true;
            }
            if (waiting.isEmpty() && fits(inOrder, bytes)) {
                reserve(inOrder, bytes);
                return true;
            }
            if (isJammed() && (isNew() || lane.equals(overtaking)) && fits(overtaking, bytes)) {
                reserve(overtaking, bytes);
                return true;
            }
            enqueue(bytes);
            return false;
        }

        private void enqueue(long bytes) {
            wanted = bytes;
            firstWaitedIn = Math.min(firstWaitedIn, second);
            waiting.add(this);
            if (isNew() && bytes <= overtaking.room) {
                newcomers.add(this);
            }
        }

        private void dequeue() {
            if (waiting.remove(this)) {
                newcomers.remove(this);
            }
        }

        private void grant(Lane in) {
            dequeue();
            reserve(in, wanted);
            onGranted.run();
        }

        private boolean isNew() {
            return firstWaitedIn > second - NEW_SECONDS;
        }

        /** One turn is always given in order, or unfinished requests could wait for each other's memory for ever. */
        private boolean fits(Lane in, long bytes) {
            return (in.equals(inOrder) && in.holders == 0) || committedWith(in, bytes) <= in.room;
        }

        private long committedWith(Lane in, long bytes) {
            return in.committed - (in.equals(lane) ? counted : 0) + Math.max(used, bytes);
        }

        /** Counts it in this lane, with so many bytes reserved. Its transfer ends when there is nothing to count. */
        private void reserve(Lane in, long bytes) {
            lane.holders -= Long.signum(reserved);
            lane.committed -= counted;
            reserved = bytes;
            counted = Math.max(0, Math.max(used, reserved) - share);
            boolean hasEnded = counted == 0 && !isHeld() && (firstWaitedIn == NEVER || !waiting.contains(this));
            lane = hasEnded ? inOrder : in;
            firstWaitedIn = hasEnded ? NEVER : firstWaitedIn;
            lane.holders += Long.signum(reserved);
            lane.committed += counted;
        }

        /**
         * The connection has read what there was. Unless it waits or overtakes, or unfinished requests leave too little
         * room for turns, it passes its turn on and need not ask before more bytes come. Says whether that is so.
         */
        boolean rests() {
            boolean rests = !waiting.contains(this) && lane.equals(inOrder) && inUse <= 3 * budget / 8;
            if (rests) {
                release();
            }
            return rests;
        }

        /** Passes the turn on, or stops waiting for it. */
        void release() {
            dequeue();
            reserve(lane, 0);
            admit();
        }
    }
}
