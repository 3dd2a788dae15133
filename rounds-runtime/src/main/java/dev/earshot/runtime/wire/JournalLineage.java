package dev.earshot.runtime.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The starts that a member's own journal has been through, and how far each came. A peer remembers one point of this
 * history. If that point is not in it, the journal went back.
 *
 * <p>The history is bounded: it has the latest starts, and for each peer the last start in which that peer's memory was
 * confirmed. A peer adopts a start only after such a confirmation, so it cannot know a later one.
 */
@NullMarked
final class JournalLineage {
    private static final int LATEST = 8;

    /** The end of each earlier start, the oldest first. */
    private final List<JournalSyncMark> earlier = new ArrayList<>();

    private final List<Long> confirmedIn;
    private JournalSyncMark current;

    /**
     * Begins a new start.
     *
     * @param starts as {@link #starts} gave them; the last has ended at the position
     * @param confirmedIn for each peer, as {@link #confirmedIn} gave it
     * @param position at which the journal was opened
     */
    JournalLineage(List<JournalSyncMark> starts, List<Long> confirmedIn, long position, long id) {
        this.confirmedIn = new ArrayList<>(confirmedIn);
        long last = starts.isEmpty() ? 0 : starts.get(starts.size() - 1).start();
        for (JournalSyncMark each : starts) {
            if (each.start() > last - LATEST || confirmedIn.contains(each.start())) {
                earlier.add(each.start() == last ? each.at(position) : each);
            }
        }
        this.current = new JournalSyncMark(last + 1, id, position);
    }

    /** The point that is durable. */
    JournalSyncMark current() {
        return current;
    }

    void synced(long position) {
        current = current.at(position);
    }

    /** The furthest point of the start that the peer remembers, or empty if the journal lacks what it remembers. */
    Optional<JournalSyncMark> confirm(int peer, JournalSyncMark remembered) {
        if (remembered.equals(JournalSyncMark.NONE)) {
            return Optional.of(remembered);
        }
        for (JournalSyncMark end : starts()) {
            if (end.start() == remembered.start()) {
                return Optional.of(end).filter(it -> it.covers(remembered));
            }
        }
        boolean confirmedSince = remembered.start() < confirmedIn.get(peer);
        return confirmedSince ? Optional.of(remembered.at(Long.MAX_VALUE)) : Optional.empty();
    }

    /** The peer may adopt the current start. Returns whether that is new, and so must be made durable first. */
    boolean confirmedTo(int peer) {
        return confirmedIn.set(peer, current.start()) != current.start();
    }

    /** The earlier starts, and then the current one. */
    List<JournalSyncMark> starts() {
        List<JournalSyncMark> all = new ArrayList<>(earlier);
        all.add(current);
        return all;
    }

    long confirmedIn(int peer) {
        return confirmedIn.get(peer);
    }
}
