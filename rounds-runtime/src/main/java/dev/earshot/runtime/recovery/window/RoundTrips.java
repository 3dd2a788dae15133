package dev.earshot.runtime.recovery.window;

import static dev.earshot.runtime.progress.Timestamps.NONE;

import dev.earshot.runtime.progress.Timestamps;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a message to each other member and one back take, with all queues on the way. The time above the
 * least one seen is spent in queues (S. Shalunov et al., "Low extra delay background transport", RFC 6817). Timeouts,
 * lost messages and dead processes do not add to it.
 *
 * <p>The times ride on messages that are sent anyway. They are nanoseconds, and each is compared only with the clock
 * that gave it.
 */
final class RoundTrips {
    /** A member sends each other one its time at most once in this period, and in the longer one while all is well. */
    private static final long SPACING = 20_000_000;

    private static final long CALM_SPACING = 500_000_000;

    /** For so long after a sign of trouble, the shorter period holds. */
    private static final long WATCH = 2_000_000_000;

    /** So many samples of each member are kept. */
    private static final int SAMPLES = 8;

    /** A delay up to this one is taken for a queue, however much delays vary. */
    private static final long SHORT = 15_000_000;

    /** A longer sample cannot be true, and sums of shorter ones do not overflow. */
    private static final long LONGEST = Long.MAX_VALUE / (4 * SAMPLES);

    /**
     * The last round trips to one member.
     *
     * @param least what they take without queues of the group's making
     * @param standing by how much the shortest of them is longer: a queue that has not emptied meanwhile
     * @param rise by how much they exceed the usual variation; it shows short bursts too
     * @param longest the longest of them
     */
    record RoundTrip(long least, long standing, long rise, long longest) {}

    private static final class Peer {
        long sentAt = NONE;
        /** Its time minus the time of the arrival here, until that is echoed. */
        long offset = NONE;

        long sampledAt = NONE;
        final long[] samples = new long[SAMPLES];
        int latest;
        long sum;
        /** The shortest since the last outage, unless none has been measured since. */
        long least = Long.MAX_VALUE;

        boolean isBeforeOutage;
        long leastSum = Long.MAX_VALUE;
        /** What a {@link GrowthTrial} has taken for the round trip without queues, and what held before that. */
        long unloaded;

        long unloadedBefore;
        long recentLeastSum = Long.MAX_VALUE;

        void sample(long nanos, long now) {
            if (sampledAt == NONE) {
                Arrays.fill(samples, nanos);
                sum = SAMPLES * nanos;
            }
            latest = (latest + 1) % SAMPLES;
            sum += nanos - samples[latest];
            samples[latest] = nanos;
            least = isBeforeOutage ? nanos : Math.min(least, nanos);
            isBeforeOutage = false;
            leastSum = Math.min(leastSum, sum);
            unloaded = Math.min(unloaded, 2 * sum / SAMPLES);
            recentLeastSum = Math.min(recentLeastSum, sum);
            sampledAt = now;
        }

        RoundTrip roundTrip() {
            long shortest = Long.MAX_VALUE;
            long longest = 0;
            // a queue empties no faster than time passes, so a sudden fall shows how much the network itself varies
            long fall = 0;
            for (int i = 0; i < SAMPLES; i++) {
                long sample = samples[i];
                fall = i == latest ? fall : Math.max(fall, sample - samples[(i + 1) % SAMPLES]);
                shortest = Math.min(shortest, sample);
                longest = Math.max(longest, sample);
            }
            long usual = Math.max(Math.max(least, leastSum / SAMPLES), unloaded);
            long excess = Math.max(0, Math.min(sum / SAMPLES, samples[latest]) - usual);
            // the least mean lies about halfway between the least sample and the usual mean
            long variation = 2 * Math.max(0, leastSum / SAMPLES - least);
            long rise = Math.max(excess - Math.max(variation, fall), Math.min(excess, SHORT));
            return new RoundTrip(usual, Math.max(0, shortest - usual - fall), rise, longest);
        }
    }

    private final Peer[] peers;
    /** Until when no batch to each member carries a time. Every batch looks here, and most need nothing else. */
    private final long[] plainUntil;

    private long watchUntil = Long.MIN_VALUE;

    /** For a member of a group of n. */
    RoundTrips(int n) {
        peers = new Peer[n];
        plainUntil = new long[n];
        Arrays.setAll(peers, q -> new Peer());
        Arrays.fill(plainUntil, Long.MIN_VALUE);
    }

    /** There is a sign of trouble, so the next round trips are measured often. */
    void watch(long now) {
        if (now >= watchUntil) {
            Arrays.fill(plainUntil, Long.MIN_VALUE);
        }
        watchUntil = now + WATCH;
    }

    /** The times for a batch that leaves now; null for most batches of a busy member. */
    @Nullable
    Timestamps toSend(int to, long now) {
        return now < plainUntil[to] ? null : timestamps(to, now);
    }

    private @Nullable Timestamps timestamps(int to, long now) {
        Peer peer = peers[to];
        long spacing = now < watchUntil ? SPACING : CALM_SPACING;
        boolean isDue = peer.sentAt == NONE || now - peer.sentAt >= spacing;
        long echo = peer.offset == NONE ? NONE : now + peer.offset;
        peer.sentAt = isDue ? now : peer.sentAt;
        peer.offset = NONE;
        plainUntil[to] = peer.sentAt + spacing;
        return isDue || echo != NONE ? new Timestamps(isDue ? now : NONE, echo) : null;
    }

    /** The member handles a batch with these times, after all that was queued before it. */
    void received(int from, Timestamps timestamps, long now) {
        Peer peer = peers[from];
        if (timestamps.sent() != NONE) {
            peer.offset = timestamps.sent() - now;
            plainUntil[from] = Long.MIN_VALUE;
        }
        // a fast clock at the peer, or a restart here, can give an echo from the future
        long nanos = now - timestamps.echo();
        if (timestamps.echo() != NONE && peer.sentAt != NONE && nanos >= 0 && nanos <= LONGEST) {
            peer.sample(nanos, now);
            if (nanos - peer.least > 2 * SPACING) {
                watch(now);
            }
        }
    }

    /**
     * The round trip with the longest queues, of those that were measured lately.
     *
     * @param lately for how long a measure counts, beyond the time that it takes to renew it
     * @param longestQueue a member with a longer standing queue counts only if all have one
     */
    Optional<RoundTrip> mostQueued(long lately, long longestQueue, long now) {
        RoundTrip most = null;
        RoundTrip quickest = null;
        for (Peer peer : peers) {
            RoundTrip it = peer.sampledAt == NONE ? null : peer.roundTrip();
            if (it == null || now - peer.sampledAt > lately + it.longest() + SPACING) {
                continue;
            }
            if (it.standing() <= longestQueue
                    && (most == null || it.standing() + it.rise() > most.standing() + most.rise())) {
                most = it;
            }
            if (quickest == null || it.standing() < quickest.standing()) {
                quickest = it;
            }
        }
        return Optional.ofNullable(most == null ? quickest : most);
    }

    /** The longest standing queue of the members that make the quickest majority with this one, as measured lately. */
    long queueOfMajority(long lately, long now) {
        long[] queues = Arrays.stream(peers)
                .filter(peer -> peer.sampledAt != NONE
                        && now - peer.sampledAt <= lately + peer.roundTrip().longest() + SPACING)
                .mapToLong(peer -> peer.roundTrip().standing())
                .sorted()
                .toArray();
        int needed = peers.length / 2;
        return needed == 0 || queues.length < needed ? Long.MAX_VALUE : queues[needed - 1];
    }

    /** Whether the standing queue of the member, as measured lately, exceeds those of a majority by this time. */
    boolean isBehind(int member, long nanos, long now) {
        Peer peer = peers[member];
        if (peer.sampledAt == NONE || peer.samples[peer.latest] - peer.least <= nanos) {
            return false;
        }
        RoundTrip trip = peer.roundTrip();
        return now - peer.sampledAt <= trip.longest() && trip.standing() - nanos > queueOfMajority(trip.longest(), now);
    }

    /** An outage has emptied the queues, and may end on a slower network. */
    void outageBegins() {
        for (Peer peer : peers) {
            peer.isBeforeOutage = true;
        }
    }

    /** Only the round trips from now on are recent. */
    void forgetRecent() {
        for (Peer peer : peers) {
            peer.recentLeastSum = Long.MAX_VALUE;
        }
    }

    /** The least mean of the recent round trips has no queue of the group's making, unless it exceeds this time. */
    void takeAsUnloaded(long longest) {
        for (Peer peer : peers) {
            peer.unloadedBefore = peer.unloaded;
            long recent = Math.min(peer.recentLeastSum, peer.sum) / SAMPLES;
            peer.unloaded = recent > longest ? peer.unloaded : Math.max(peer.unloaded, recent);
        }
    }

    /** They did have queues. */
    void undoUnloaded() {
        for (Peer peer : peers) {
            peer.unloaded = Math.min(peer.unloaded, peer.unloadedBefore);
        }
    }
}
