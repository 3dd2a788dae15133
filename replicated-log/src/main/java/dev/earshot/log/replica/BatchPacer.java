package dev.earshot.log.replica;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Holds back the batches of a host's logs: a small one to fill it, or a large one until the links have room. */
final class BatchPacer {
    /** Half of a connection's backlog, beyond which frames are dropped, and more than the window of one log. */
    private static final long MOST_UNDECIDED = 16 << 20;

    private final Set<Replica> filling = new LinkedHashSet<>();
    private final Set<Replica> waiting = new LinkedHashSet<>();
    private @Nullable Replica called;
    private long filledAt;

    /** The weight of the host's proposals in flight. It fades, so that logs without a quorum hold up no other. */
    private long undecided;

    /** Gives the replica a step at this time, or earlier. */
    void fillUntil(Replica replica, long time) {
        filledAt = filling.isEmpty() || time - filledAt < 0 ? time : filledAt;
        filling.add(replica);
    }

    /** Whether the replica may propose a large batch. If not, it gets a step when its turn has come. */
    @SuppressWarnings("ReferenceEquality")
    boolean admits(Replica replica) {
        boolean admits = undecided < MOST_UNDECIDED && (waiting.isEmpty() || replica == called);
        if (!admits) {
            waiting.add(replica);
        }
        return admits;
    }

    void proposed(long weight) {
        undecided += weight;
    }

    void decided(long weight) {
        undecided = Math.max(0, undecided - weight);
    }

    void tick() {
        undecided -= undecided / 8;
    }

    /** Hands over the replicas that are due for a step. */
    void release(long now, Consumer<Replica> to) {
        if (!filling.isEmpty() && now - filledAt >= 0) {
            filling.forEach(to);
            filling.clear();
        }
        called = null;
        if (hasTurn()) {
            Iterator<Replica> first = waiting.iterator();
            called = first.next();
            first.remove();
            to.accept(called);
        }
    }

    private boolean hasTurn() {
        return undecided < MOST_UNDECIDED && !waiting.isEmpty();
    }

    /** When a replica is due, or the latest time if that is earlier. */
    long deadline(long now, long latest) {
        return hasTurn() ? now : !filling.isEmpty() && filledAt - latest < 0 ? filledAt : latest;
    }
}
