package dev.earshot.log.simulation;

import java.nio.ByteBuffer;

/**
 * Checks expiry for locks of all lengths at once. A lock ends early exactly if the log's time gains on real time between
 * the lock's request and a later command.
 */
final class LockExpiryCheck {
    private static final int MARK = -7;
    private static final int REQUESTED = Integer.BYTES;
    private static final int PROLONGED = REQUESTED + Long.BYTES;

    /** The most milliseconds by which a lock has ended early, and by which one was prolonged. */
    long early;

    long prolonged;

    private final World world;
    private long leastOffset = Long.MAX_VALUE;

    LockExpiryCheck(World world) {
        this.world = world;
    }

    byte[] request() {
        return ByteBuffer.allocate(PROLONGED + Long.BYTES)
                .putInt(MARK)
                .putLong(world.time.now() / Scenario.MILLI)
                .array();
    }

    static byte[] prolonged(byte[] command, long millis) {
        return Command.numberIn(command) == MARK
                ? ByteBuffer.wrap(command.clone()).putLong(PROLONGED, millis).array()
                : command;
    }

    void applied(byte[] command, long time) {
        if (Command.numberIn(command) == MARK) {
            ByteBuffer lock = ByteBuffer.wrap(command);
            leastOffset = Math.min(leastOffset, time + lock.getLong(PROLONGED) - lock.getLong(REQUESTED));
            early = Math.max(early, time - world.time.now() / Scenario.MILLI - leastOffset);
            prolonged = Math.max(prolonged, lock.getLong(PROLONGED));
        }
    }
}
