package dev.earshot.log.replica;

import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.transit.InFlightMessages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serves members that lag: with the slots that they miss, or with a snapshot if those are no longer kept.
 *
 * <p>A member repeats its request until the answer begins to arrive. The log has moved on by then, so a second answer would
 * differ from the first, and yet carry its content again. A request is therefore ignored while an answer is under way.
 */
final class CatchUpSender {
    private static final class Transfer {
        final LogStore.Snapshot snapshot;
        long usedAt;

        Transfer(LogStore.Snapshot snapshot) {
            this.snapshot = snapshot;
        }
    }

    private final ReplicaHost host;

    private final ReplicaPeers peers;
    private final LogTail tail;
    private final Snapshotter snapshots;
    private final Map<ReplicaPeer, Transfer> transfers = new LinkedHashMap<>();

    /** Those who wait for a snapshot to be taken, with the least slot that it must have. */
    private final Map<ReplicaPeer, Long> waiting = new LinkedHashMap<>();

    /** Known until the member starts from a snapshot. */
    @Nullable
    MembershipConfig genesis;

    CatchUpSender(ReplicaHost host, ReplicaPeers peers, LogTail tail, Snapshotter snapshots) {
        this.host = host;

        this.peers = peers;
        this.tail = tail;
        this.snapshots = snapshots;
    }

    /** Answers a peer that has applied the slots up to this one. */
    void fetch(ReplicaPeer by, long after) {
        if (isAnswered(by, after)) {
            return;
        }
        end(by);
        if (after < 0 && genesis != null && tail.first() == 1) {
            peers.send(by, new LogMessage.Genesis(genesis));
        } else if (after + 1 < tail.first()) {
            begin(by, Math.max(after + 1, tail.first() - 1));
            return;
        }
        List<LogMessage.Decided> slots = new ArrayList<>();
        tail.after(after, slots::add);
        slots.forEach(decided -> peers.send(by, decided));
        peers.send(by, new LogMessage.Fetched());
        if (!slots.isEmpty()) {
            long weight = slots.stream().mapToLong(it -> it.value().weight()).sum();
            noteAnswer(by, slots.get(slots.size() - 1).slot(), weight);
        }
    }

    private boolean isAnswered(ReplicaPeer by, long after) {
        return after < by.answeredThrough && by.contact.transit.awaitsAnswer(peers, by.answeredThrough);
    }

    private void noteAnswer(ReplicaPeer to, long through, long weight) {
        if (weight >= InFlightMessages.LARGE) {
            to.answeredThrough = through;
            to.contact.transit.answered(peers, through, host.now());
        }
    }

    void fetchPiece(ReplicaPeer by, long after, LogMessage.FetchPiece asked) {
        Transfer transfer = transfers.get(by);
        if (asked.offset() == 0) {
            if (!isAnswered(by, after)) {
                begin(by, asked.slot());
            }
        } else if (transfer != null
                && transfer.snapshot.slot() == asked.slot()
                && asked.offset() > 0
                && asked.offset() < transfer.snapshot.size()) {
            send(by, transfer, asked.offset());
        } else {
            fetch(by, after);
        }
    }

    /** Serves those whose snapshot has been taken. */
    void step() {
        if (!waiting.isEmpty()) {
            for (ReplicaPeer peer : List.copyOf(waiting.keySet())) {
                if (waiting.getOrDefault(peer, Long.MAX_VALUE) <= snapshots.slot) {
                    begin(peer, snapshots.slot);
                }
            }
        }
    }

    private void begin(ReplicaPeer to, long least) {
        end(to);
        LogStore.Snapshot snapshot = snapshots.open(least);
        if (snapshot == null) {
            waiting.putIfAbsent(to, Math.min(least, snapshots.slot + 1));
        } else {
            waiting.remove(to);
            Transfer transfer = new Transfer(snapshot);
            transfers.put(to, transfer);
            send(to, transfer, 0);
        }
    }

    private void send(ReplicaPeer to, Transfer transfer, long offset) {
        LogStore.Snapshot snapshot = transfer.snapshot;
        transfer.usedAt = host.now();
        try {
            byte[] bytes = snapshot.read(offset, (int) Math.min(LogLimits.PIECE, snapshot.size() - offset));
            peers.send(to, new LogMessage.Piece(snapshot.slot(), snapshot.size(), snapshot.checksum(), offset, bytes));
            noteAnswer(to, snapshot.slot(), bytes.length);
        } catch (IOException e) {
            end(to);
            waiting.put(to, snapshots.slot);
            snapshots.readFailed(e);
        }
    }

    private void end(ReplicaPeer peer) {
        Transfer transfer = transfers.remove(peer);
        if (transfer != null) {
            transfer.snapshot.close();
        }
    }

    /** Ends the transfers that nobody asks for, and says whether any is left. */
    boolean tick() {
        for (Map.Entry<ReplicaPeer, Transfer> each : List.copyOf(transfers.entrySet())) {
            if (each.getKey().contact.transit.isSlow(host.now())) {
                // the member cannot ask for the next piece before this one has arrived
                each.getValue().usedAt = host.now();
            } else if (host.now() - each.getValue().usedAt > 2 * host.settings.timeout()) {
                end(each.getKey());
            }
        }
        return !transfers.isEmpty();
    }

    void stop() {
        List.copyOf(transfers.keySet()).forEach(this::end);
    }
}
