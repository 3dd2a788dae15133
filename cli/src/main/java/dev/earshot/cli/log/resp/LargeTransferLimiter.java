package dev.earshot.cli.log.resp;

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
 * <p>A stalled client has no turn and does not count here. The server closes it if its memory is needed.
 */
final class LargeTransferLimiter {
    /** A connection may hold so many bytes without asking, and reads at most as many at once. */
    final int share;

    private final long budget;
    private final Set<Turn> waiting = new LinkedHashSet<>();

    /** The bytes that connections use or have reserved beyond their shares. */
    private long committed;

    /** The part of those that they use. */
    private long inUse;

    private int holders;

    LargeTransferLimiter(int connections, long bytes) {
        share = (int) Math.max(1 << 12, Math.min(1 << 16, bytes / 4 / connections));
        budget = bytes;
    }

    private void admit() {
        while (!waiting.isEmpty()) {
            Turn next = waiting.iterator().next();
            if (!next.fits(next.wanted)) {
                return;
            }
            waiting.remove(next);
            next.reserve(next.wanted);
            next.onGranted.run();
        }
    }

    /** That of one connection. */
    final class Turn {
        private final Runnable onGranted;
        private long used;
        private long reserved;
        private long wanted;
        private long counted;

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
            count();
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
            if (waiting.isEmpty() && committed - counted + Math.max(used, bytes) <= budget / 4) {
                return true;
            }
            if (waiting.isEmpty() && fits(bytes)) {
                reserve(bytes);
                return true;
            }
            wanted = waiting.add(this) ? bytes : Math.max(wanted, bytes);
            return false;
        }

        /** One turn is always given, or unfinished requests could wait for each other's memory for ever. */
        private boolean fits(long bytes) {
            return holders == 0 || committed - counted + Math.max(used, bytes) <= budget / 2;
        }

        private void reserve(long bytes) {
            holders += Long.signum(bytes) - Long.signum(reserved);
            reserved = bytes;
            count();
        }

        private void count() {
            committed -= counted;
            counted = Math.max(0, Math.max(used, reserved) - share);
            committed += counted;
        }

        /**
         * The connection has read what there was. Unless it waits, or unfinished requests leave too little room for turns,
         * it passes its turn on and need not ask before more bytes come. Says whether that is so.
         */
        boolean rests() {
            boolean rests = !waiting.contains(this) && inUse <= 3 * budget / 8;
            if (rests) {
                release();
            }
            return rests;
        }

        /** Passes the turn on, or stops waiting for it. */
        void release() {
            waiting.remove(this);
            reserve(0);
            admit();
        }
    }
}
