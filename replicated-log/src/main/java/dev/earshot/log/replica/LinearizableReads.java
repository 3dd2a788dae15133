package dev.earshot.log.replica;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.ports.ReadCallback;
import dev.earshot.log.session.RequestFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable reads that write nothing, at any member. A slot is decided only after a majority of its voters has
 * touched it. So if, after a read began, a majority of the voters of slot s + 1 had touched nothing beyond s, then
 * nothing beyond s had been applied anywhere, and the state after s is recent enough.
 *
 * <p>A lease keeps such answers valid: those who give it touch further slots only after the holder has.
 */
final class LinearizableReads {
    private record Reply(long disk, long touched, long promise) {}

    /** One question to all members, for the reads that began before it. */
    private static final class Poll {
        final long number;
        final long askedAt;
        final long askedAtMillis;
        final boolean asksLease;
        final List<ReadCallback> readings;
        final Map<String, Reply> replies = new HashMap<>();

        Poll(long number, long askedAt, long askedAtMillis, boolean asksLease, List<ReadCallback> readings) {
            this.number = number;
            this.askedAt = askedAt;
            this.askedAtMillis = askedAtMillis;
            this.asksLease = asksLease;
            this.readings = readings;
        }
    }

    /** A read that began at this age of the lease, when this member had touched this slot. */
    private record Leased(ReadCallback reading, Poll lease, long age, long touched) {}

    private final ReplicaHost host;
    private final ReplicatedState state;
    private final ReplicaPeers peers;
    private final SlotWindow window;
    private final ArrayDeque<Leased> leased = new ArrayDeque<>();
    private List<ReadCallback> waiting = new ArrayList<>();
    private boolean wantsLease;
    private @Nullable Poll poll;
    private @Nullable Poll lease;
    private long polls;
    private long since;

    LinearizableReads(ReplicaHost host, ReplicatedState state, ReplicaPeers peers, SlotWindow window) {
        this.host = host;
        this.state = state;
        this.peers = peers;
        this.window = window;
        polls = host.ports.random();
    }

    boolean isIdle() {
        return poll == null && waiting.isEmpty() && leased.isEmpty();
    }

    void read(boolean byLease, ReadCallback reading) {
        if (isIdle()) {
            since = host.now();
        }
        if (byLease && lease != null) {
            long age = age(lease);
            leased.add(new Leased(reading, lease, age, window.touched()));
            wantsLease |= age > host.settings.promise() / 2;
        } else {
            waiting.add(reading);
            wantsLease |= byLease;
        }
    }

    /**
     * The nanoseconds since the question, by the clock that has moved more. The monotonic clock may stand still while
     * the machine is suspended. The wall clock is rounded, and may be set in either direction.
     */
    private long age(Poll asked) {
        long monotonic = host.ports.now() - asked.askedAt;
        long wall = (Math.abs(host.ports.millis() - asked.askedAtMillis) + 1) * 1_000_000;
        return Math.max(monotonic, wall);
    }

    void replied(ReplicaPeer from, LogMessage.Probed probed) {
        // a majority has ended the poll, and later replies still strengthen its lease
        Poll asked = poll != null && poll.number == probed.number() ? poll : lease;
        if (asked != null && asked.number == probed.number()) {
            // any reply will do, and under steady writes only an early one is ever caught up with
            asked.replies.merge(
                    from.name(),
                    new Reply(from.contact.disk, probed.touched(), probed.promise()),
                    (old, reply) -> reply.disk() != old.disk() || reply.touched() < old.touched() ? reply : old);
        }
    }

    /** Serves the reads that can be, and asks for the others. */
    void step() {
        for (int left = leased.size(); left > 0 && leased.getFirst().touched() <= state.slot; left--) {
            Leased read = leased.removeFirst();
            if (isConfirmed(read.lease(), true, read.age())) {
                since = host.now();
                read.reading().ready(state.index);
            } else {
                waiting.add(read.reading());
                wantsLease = true;
            }
        }
        finishPoll();
        if (poll == null && (wantsLease || !waiting.isEmpty())) {
            Poll next = new Poll(++polls, host.ports.now(), host.ports.millis(), wantsLease, waiting);
            next.replies.put(host.name, new Reply(host.disk, window.touched(), Long.MAX_VALUE));
            poll = next;
            waiting = new ArrayList<>();
            wantsLease = false;
            ask(next);
            finishPoll();
        }
    }

    private void finishPoll() {
        Poll done = poll;
        if (done != null && isConfirmed(done, false, 0)) {
            poll = null;
            lease = done.asksLease ? done : lease;
            wantsLease &= !done.asksLease;
            since = host.now();
            done.readings.forEach(reading -> reading.ready(state.index));
        }
    }

    private boolean isConfirmed(Poll asked, boolean byLease, long age) {
        Membership.ConfigPeriod era = state.membership.head();
        int count = 0;
        for (ConfiguredMember voter : era.voters()) {
            Reply reply = asked.replies.get(voter.name());
            if (reply != null
                    && reply.disk() == voter.disk()
                    && reply.touched() <= state.slot
                    && (!byLease || age * (1 + host.settings.drift()) < reply.promise())) {
                count++;
            }
        }
        return count >= era.majority();
    }

    private void ask(Poll asked) {
        for (ReplicaPeer peer : peers.all()) {
            Reply reply = asked.replies.get(peer.name());
            // a member that has restarted may have forgotten the slots that it named
            boolean isOpen = reply == null || reply.disk() != peer.contact.disk || reply.touched() > state.slot;
            if (peer.isMember && peer.contact.reachable && isOpen) {
                peers.send(peer, new LogMessage.Probe(asked.number, asked.asksLease));
            }
        }
    }

    /** Asks again or gives up. */
    void tick() {
        if (!isIdle() && host.now() - since > host.settings.patience()) {
            fail(
                    RequestFailure.TIMEOUT,
                    "no majority of the members confirmed the read within " + host.settings.patience() / 1_000_000
                            + " ms; check that they are up");
        } else if (poll != null && host.now() - poll.askedAt >= host.settings.retry()) {
            ask(poll);
        }
    }

    void fail(RequestFailure failure, String why) {
        List<ReadCallback> failed = new ArrayList<>(poll == null ? List.of() : poll.readings);
        failed.addAll(waiting);
        leased.forEach(read -> failed.add(read.reading()));
        poll = null;
        waiting.clear();
        leased.clear();
        wantsLease = false;
        failed.forEach(reading -> reading.failed(failure, why));
    }
}
