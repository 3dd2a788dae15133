package dev.earshot.runtime.recovery;

import static dev.earshot.runtime.progress.Timestamps.NONE;

import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.progress.Timestamps;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Measures the round trip to each peer, with all queues on the way. What it takes beyond the shortest one is
 * taken for a queue.
 *
 * <p>As with the timestamps of TCP (RFC 7323), the times ride on batches that are sent anyway, and each is compared only with
 * the clock that gave it. All are nanoseconds.
 */
final class RoundTripMeter {
    /** A peer is sent the time at most once in this period, so that most batches of a busy member carry none. */
    private static final long SPACING = 20_000_000;

    /** A shorter sample lowers the estimate by this part of the difference. A longer one replaces it. */
    private static final int DECAY = 4;

    /** A sample below this part of the estimate replaces it too: the queue is gone, as after a pause. */
    private static final int DRAINED = 16;

    private static final class Peer {
        long stampDue = Long.MIN_VALUE;
        /** Its time minus that of the arrival here, until that is echoed. */
        long offset = NONE;

        long trip;
        long shortest = Long.MAX_VALUE;
        long measuredAt;
    }

    private final Peer[] peers;
    private final int liars;
    private final long[] sorted;
    private long ofMajority;
    private long longest;
    private long bound;
    /** From then on a measurement is too old, and the two summaries are computed anew. */
    private long validUntil = Long.MAX_VALUE;

    RoundTripMeter(int n, int liars) {
        this.peers = new Peer[n];
        this.liars = liars;
        this.sorted = new long[n];
        clear();
    }

    void clear() {
        Arrays.setAll(peers, q -> new Peer());
        validUntil = Long.MIN_VALUE;
    }

    /** The times for a batch that leaves now, if any are due. A member that does not measure still echoes. */
    @Nullable
    Timestamps toSend(int to, boolean measures, long now) {
        Peer peer = peers[to];
        boolean isDue = measures && now >= peer.stampDue;
        if (!isDue && peer.offset == NONE) {
            return null;
        }
        Timestamps times = new Timestamps(isDue ? now : NONE, peer.offset == NONE ? NONE : now + peer.offset);
        peer.offset = NONE;
        if (isDue) {
            peer.stampDue = now + SPACING;
        }
        return times;
    }

    void received(int from, Timestamps times, long now) {
        Peer peer = peers[from];
        if (times.sent() != NONE) {
            peer.offset = times.sent() - now;
        }
        // a fast clock at the peer, or a restart here, can give an echo from the future
        long sample = now - times.echo();
        if (times.echo() != NONE
                && peer.stampDue != Long.MIN_VALUE
                && sample >= 0
                && sample <= TimeoutPolicy.LONGEST.toNanos()) {
            boolean isOutdated = !isFresh(peer, peer.trip, now) || sample < peer.trip / DRAINED;
            peer.trip = isOutdated ? sample : Math.max(sample, peer.trip - (peer.trip - sample) / DECAY);
            peer.shortest = Math.min(peer.shortest, sample);
            peer.measuredAt = now;
            bound = 0;
            for (Peer any : peers) {
                bound = Math.max(bound, any.trip);
            }
            validUntil = Long.MIN_VALUE;
        }
    }

    /** The round trip to the peer; 0 if it has echoed nothing for two of them, or for the longest timeout. */
    long to(int peer, long now) {
        return isFresh(peers[peer], peers[peer].trip, now) ? Math.min(peers[peer].trip, toSlowest(now)) : 0;
    }

    /** The time in which a majority answers, or all that do if they are fewer. */
    long toMajority(long now) {
        summarise(now);
        return ofMajority;
    }

    /** The longest round trip. Among f liars, the f longest do not count, so an honest peer takes at least this long. */
    long toSlowest(long now) {
        summarise(now);
        return longest;
    }

    /** The most by which the round trip to a peer exceeds the shortest one to that peer. */
    long longestQueue(long now) {
        long queue = 0;
        for (int q = 0; q < peers.length; q++) {
            queue = Math.max(queue, to(q, now) - peers[q].shortest);
        }
        return queue;
    }

    /** No round trip is longer. This needs no clock, since it counts outdated measurements too. */
    long bound() {
        return bound;
    }

    private static boolean isFresh(Peer peer, long trip, long now) {
        return peer.trip > 0 && now < expiry(peer, trip);
    }

    private static long expiry(Peer peer, long trip) {
        return peer.measuredAt + Math.min(2 * (trip + SPACING), FlowControl.LONGEST_TIMEOUT);
    }

    private void summarise(long now) {
        if (now < validUntil) {
            return;
        }
        for (int q = 0; q < peers.length; q++) {
            sorted[q] = isFresh(peers[q], peers[q].trip, now) ? peers[q].trip : 0;
        }
        Arrays.sort(sorted);
        long slowest = sorted[peers.length - 1 - liars];
        int count = 0;
        validUntil = Long.MAX_VALUE;
        for (Peer peer : peers) {
            // a quick peer counts for as long as the slowest one, which would otherwise be taken for the majority
            if (slowest > 0 && isFresh(peer, slowest, now)) {
                sorted[count++] = peer.trip;
                validUntil = Math.min(validUntil, expiry(peer, slowest));
            }
        }
        Arrays.sort(sorted, 0, count);
        int trusted = count - liars;
        longest = trusted <= 0 ? 0 : sorted[trusted - 1];
        ofMajority = trusted <= 0 ? 0 : sorted[Math.min(trusted, peers.length / 2) - 1];
    }
}
