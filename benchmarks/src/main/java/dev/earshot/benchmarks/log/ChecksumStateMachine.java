package dev.earshot.benchmarks.log;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The state machine of every system: it counts the commands and hashes all their bytes, in order. One thread at a time
 * changes it, and any may read it.
 */
public final class ChecksumStateMachine {
    public static final int SNAPSHOT_BYTES = 16;

    // in the middle of an array, so that the members' threads share no cache line
    private static final int COUNT = 15;
    private static final int HASH = 16;
    private static final int RESTORES = 17;

    private final AtomicLongArray state = new AtomicLongArray(32);

    static List<ChecksumStateMachine> forMembers(int members) {
        return Stream.generate(ChecksumStateMachine::new).limit(members).toList();
    }

    /** Waits until each member has applied exactly so many commands, and all have the same hash. */
    static void check(List<ChecksumStateMachine> members, long acknowledged, Duration patience)
            throws InterruptedException {
        Await.until(
                patience,
                () -> members.stream()
                        .allMatch(member -> member.count() == acknowledged
                                && member.hash() == members.get(0).hash()),
                () -> acknowledged + " commands were acknowledged, but the members have " + members);
    }

    /** Answers with the number of commands so far, in eight bytes. */
    public byte[] apply(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        long count = state.getPlain(COUNT) + 1;
        state.setPlain(HASH, 31 * state.getPlain(HASH) + crc.getValue());
        state.setRelease(COUNT, count);
        return ByteBuffer.allocate(Long.BYTES).putLong(count).array();
    }

    public byte[] snapshot() {
        return ByteBuffer.allocate(SNAPSHOT_BYTES)
                .putLong(count())
                .putLong(hash())
                .array();
    }

    public void restore(byte[] snapshot) {
        ByteBuffer in = ByteBuffer.wrap(snapshot);
        state.set(HASH, in.getLong(Long.BYTES));
        state.set(COUNT, in.getLong(0));
        state.incrementAndGet(RESTORES);
    }

    long count() {
        return state.get(COUNT);
    }

    private long hash() {
        return state.get(HASH);
    }

    /** How often this member skipped commands by means of a snapshot. */
    long restores() {
        return state.get(RESTORES);
    }

    @Override
    public String toString() {
        return count() + " commands with hash " + Long.toHexString(hash());
    }
}
