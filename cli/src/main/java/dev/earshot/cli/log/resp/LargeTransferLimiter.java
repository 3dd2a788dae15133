package dev.earshot.cli.log.resp;

import dev.earshot.log.ReplicatedLog;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Lets only a few connections hold a large request or reply at a time, so that a crowd waits instead of exceeding the
 * budget. Half of the budget is for those that have a turn. Only the server's thread calls it.
 */
final class LargeTransferLimiter {
    /** A connection may hold so many bytes without a turn, and reads at most as many at once. */
    final int share;

    private final Set<Turn> waiting = new LinkedHashSet<>();
    private long free;

    LargeTransferLimiter(int connections, long bytes) {
        share = (int) Math.max(1 << 12, Math.min(1 << 16, bytes / 4 / connections));
        free = Math.max(1, bytes / 2 / ReplicatedLog.MAX_COMMAND_BYTES);
    }

    /** That of one connection. */
    final class Turn {
        private final Runnable onGranted;
        private boolean isHeld;

        Turn(Runnable onGranted) {
            this.onGranted = onGranted;
        }

        boolean isHeld() {
            return isHeld;
        }

        /** Says whether the connection has its turn. If not, it is called back when it does. */
        boolean take() {
            if (!isHeld && free > 0) {
                free--;
                isHeld = true;
            } else if (!isHeld) {
                waiting.add(this);
            }
            return isHeld;
        }

        /** Passes the turn on, or stops waiting for it. */
        void release() {
            waiting.remove(this);
            if (isHeld && waiting.isEmpty()) {
                free++;
            } else if (isHeld) {
                Turn next = waiting.iterator().next();
                waiting.remove(next);
                next.isHeld = true;
                next.onGranted.run();
            }
            isHeld = false;
        }
    }
}
