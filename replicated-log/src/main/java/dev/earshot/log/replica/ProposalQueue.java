package dev.earshot.log.replica;

import dev.earshot.log.clock.LogClock;
import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.message.LogMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The leader's queue of what waits for a slot. All that arrives between two steps, or while the window is full, forms a
 * batch.
 */
final class ProposalQueue {
    /** Beyond this weight chunks are dropped; their sessions repeat them. */
    private static final long MOST_BYTES = 64 << 20;

    /** A lighter batch costs more in messages and wake-ups than in bytes. */
    private static final int SMALL = 1 << 16;

    /** The longest time from one batch until a small one follows, in nanoseconds. */
    private static final long PACE = 1_000_000;

    private record Key(long session, long number) {}

    private record Proposed(long slot, Key key) {}

    private final ReplicaHost host;
    private final ReplicatedState state;
    private final LogClock clock;
    private final ChangeVetter changes;
    private final ArrayDeque<LogMessage.Submit> chunks = new ArrayDeque<>();
    private final Set<Key> keys = new HashSet<>();
    private final Set<BatchItem.MemberJoined> seated = new LinkedHashSet<>();

    /** Chunks in undecided slots keep their keys, so that a repeat takes no second slot. */
    private final ArrayDeque<Proposed> proposed = new ArrayDeque<>();

    /** The last slot for which this member has proposed a seat. */
    private long seatedIn;

    private long bytes;
    private long nonce;
    private long dueAt;

    ProposalQueue(ReplicaHost host, ReplicatedState state, LogClock clock, ChangeVetter changes) {
        this.changes = changes;
        this.host = host;
        this.state = state;
        this.clock = clock;
        this.nonce = host.ports.random();
    }

    /** Whether nothing is ready for a slot. */
    boolean isEmpty() {
        return chunks.isEmpty() && seated.isEmpty();
    }

    /** Whether nothing is ready, and no change is put off. */
    boolean isIdle() {
        return isEmpty() && changes.isEmpty();
    }

    void add(LogMessage.Submit submit) {
        RequestChunk chunk = submit.chunk();
        if (bytes + changes.bytes() < Math.min(MOST_BYTES, host.settings.memory())
                && keys.add(new Key(chunk.session(), chunk.number()))
                && !changes.keeps(submit)) {
            enqueue(submit);
        }
    }

    private void enqueue(LogMessage.Submit submit) {
        chunks.add(submit);
        bytes += submit.chunk().weight();
    }

    /** Makes the changes ready that need not be put off any longer. */
    void releaseChanges() {
        if (!changes.isEmpty()) {
            changes.release(this::enqueue);
        }
    }

    /**
     * Proposes a seat for a disk that has applied this slot, unless it lacks a change of the seats. A lost disk has never
     * applied the seating of its successor, so its late frames cannot undo that.
     */
    void seat(BatchItem.MemberJoined part, long commit) {
        if (commit >= Math.max(seatedIn, state.membership.latest().from() - 1)) {
            seated.add(part);
        }
    }

    /**
     * Whether the next batch has to wait. The replica then gets a step when it is worth asking again.
     *
     * @param isPipelined whether enough slots are in flight that a decision is worth waiting for
     */
    boolean waits(Replica replica, boolean isPipelined) {
        if (bytes >= SMALL) {
            return !host.pacer.admits(replica);
        }
        boolean fills = isPipelined && host.now() - dueAt < 0;
        if (fills) {
            host.pacer.fillUntil(replica, dueAt);
        }
        return fills;
    }

    /** The slots up to this one are applied. */
    void applied(long slot) {
        while (!proposed.isEmpty() && proposed.getFirst().slot() <= slot) {
            keys.remove(proposed.removeFirst().key());
        }
    }

    /** The batch for the slot, which is empty if nothing waits. */
    LogBatch take(long slot) {
        List<BatchItem> parts = new ArrayList<>(seated);
        if (state.level < ReplicatedState.LEVEL && allAreHeard()) {
            parts.add(new BatchItem.Upgraded());
        }
        long time = clock.propose();
        seatedIn = seated.isEmpty() ? seatedIn : slot;
        seated.clear();
        dueAt = host.now() + Math.min(PACE, host.settings.retry() / 16);
        for (long least = bytes - LogLimits.BATCH; bytes > least && !chunks.isEmpty(); ) {
            RequestChunk chunk = chunks.removeFirst().chunk();
            bytes -= chunk.weight();
            proposed.add(new Proposed(slot, new Key(chunk.session(), chunk.number())));
            parts.add(state.prolonged(changes.vetted(chunk), clock.doubt()));
        }
        return new LogBatch(time, nonce++, host.name, parts);
    }

    private boolean allAreHeard() {
        return state.membership.eras().stream()
                .flatMap(era -> era.config().seats().stream())
                .allMatch(seat -> seat.name().equals(host.name) || host.contact(seat.name()).boot != 0);
    }

    /** Hands over all chunks, because this member does not lead. */
    void drain(Consumer<LogMessage.Submit> to) {
        seated.clear();
        changes.drain(this::enqueue);
        while (!chunks.isEmpty()) {
            to.accept(remove());
        }
    }

    private LogMessage.Submit remove() {
        LogMessage.Submit submit = chunks.removeFirst();
        keys.remove(new Key(submit.chunk().session(), submit.chunk().number()));
        bytes -= submit.chunk().weight();
        return submit;
    }
}
