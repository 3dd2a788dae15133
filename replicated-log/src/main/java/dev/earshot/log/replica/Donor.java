package dev.earshot.log.replica;

import dev.earshot.log.data.Config;
import dev.earshot.log.data.Limits;
import dev.earshot.log.message.Message;
import dev.earshot.log.store.Store;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serves members that lag: with the slots that they miss, or with a snapshot if those are no longer kept. */
final class Donor {
    private static final class Transfer {
        final Store.Snapshot snapshot;
        long usedAt;

        Transfer(Store.Snapshot snapshot) {
            this.snapshot = snapshot;
        }
    }

    private final Host host;

    private final Peers peers;
    private final Tail tail;
    private final Snapshots snapshots;
    private final Map<Peer, Transfer> transfers = new LinkedHashMap<>();

    /** Those who wait for a snapshot to be taken, with the least slot that it must have. */
    private final Map<Peer, Long> waiting = new LinkedHashMap<>();

    /** Known until the member starts from a snapshot. */
    @Nullable
    Config genesis;

    Donor(Host host, Peers peers, Tail tail, Snapshots snapshots) {
        this.host = host;

        this.peers = peers;
        this.tail = tail;
        this.snapshots = snapshots;
    }

    /** Answers a peer that has applied the slots up to this one. */
    void fetch(Peer by, long after) {
        end(by);
        if (after < 0 && genesis != null && tail.first() == 1) {
            peers.send(by, new Message.Genesis(genesis));
        } else if (after + 1 < tail.first()) {
            begin(by, Math.max(after + 1, tail.first() - 1));
            return;
        }
        tail.after(after, decided -> peers.send(by, decided));
        peers.send(by, new Message.Fetched());
    }

    void fetchPiece(Peer by, long after, Message.FetchPiece asked) {
        Transfer transfer = transfers.get(by);
        if (asked.offset() == 0) {
            begin(by, asked.slot());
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
            for (Peer peer : List.copyOf(waiting.keySet())) {
                if (waiting.getOrDefault(peer, Long.MAX_VALUE) <= snapshots.slot) {
                    begin(peer, snapshots.slot);
                }
            }
        }
    }

    private void begin(Peer to, long least) {
        end(to);
        Store.Snapshot snapshot = snapshots.open(least);
        if (snapshot == null) {
            waiting.putIfAbsent(to, Math.min(least, snapshots.slot + 1));
        } else {
            waiting.remove(to);
            Transfer transfer = new Transfer(snapshot);
            transfers.put(to, transfer);
            send(to, transfer, 0);
        }
    }

    private void send(Peer to, Transfer transfer, long offset) {
        Store.Snapshot snapshot = transfer.snapshot;
        transfer.usedAt = host.now();
        try {
            byte[] bytes = snapshot.read(offset, (int) Math.min(Limits.PIECE, snapshot.size() - offset));
            peers.send(to, new Message.Piece(snapshot.slot(), snapshot.size(), snapshot.checksum(), offset, bytes));
        } catch (IOException e) {
            end(to);
            waiting.put(to, snapshots.slot);
            snapshots.unreadable();
        }
    }

    private void end(Peer peer) {
        Transfer transfer = transfers.remove(peer);
        if (transfer != null) {
            transfer.snapshot.close();
        }
    }

    /** Ends the transfers that nobody asks for, and says whether any is left. */
    boolean tick() {
        for (Map.Entry<Peer, Transfer> each : List.copyOf(transfers.entrySet())) {
            if (host.now() - each.getValue().usedAt > 2 * host.settings.timeout()) {
                end(each.getKey());
            }
        }
        return !transfers.isEmpty();
    }

    void stop() {
        List.copyOf(transfers.keySet()).forEach(this::end);
    }
}
