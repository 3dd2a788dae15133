package dev.earshot.log.replica;

import dev.earshot.log.message.LogMessage;
import dev.earshot.log.repair.LogLineage;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.StoreRepairAdvice;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fetches what another member has applied and this one has not. One request is under way at a time. */
final class CatchUpFetcher {
    /** A member that ignores so many requests in a row may be unable to take a snapshot. */
    private static final int MOST_UNANSWERED = 8;

    private static final long MOST_LISTENING_NANOS = 1_000_000_000;

    /** A snapshot that is being received. */
    private static final class Download {
        final LogMessage.Piece first;
        final LogStore.Draft draft;
        long received;

        Download(LogMessage.Piece first, LogStore.Draft draft) {
            this.first = first;
            this.draft = draft;
        }

        boolean isOf(LogMessage.Piece piece) {
            return piece.slot() == first.slot() && piece.size() == first.size() && piece.checksum() == first.checksum();
        }
    }

    private final ReplicaHost host;
    private final Replica replica;
    private final ReplicatedState state;
    private final ReplicaPeers peers;
    private final Snapshotter snapshots;
    private final long openedAt;
    private @Nullable Download download;
    private @Nullable ReplicaPeer asked;
    private long askedAt;
    private int unanswered;

    /** The slot of the snapshot that was asked for in the place of a lost one. */
    private long wanted;

    /** The slot that was the last one applied when the member was found to be behind, and since when. */
    private long behindAt = ReplicaPeer.UNKNOWN;

    private long behindSince;

    CatchUpFetcher(
            ReplicaHost host, Replica replica, ReplicatedState state, ReplicaPeers peers, Snapshotter snapshots) {
        this.host = host;
        this.replica = replica;
        this.state = state;
        this.peers = peers;
        this.snapshots = snapshots;
        openedAt = host.now();
    }

    /** The member that is furthest ahead of this one, if any is; the one that is being asked while it can serve. */
    @Nullable
    ReplicaPeer source() {
        ReplicaPeer best = null;
        for (ReplicaPeer peer : peers.all()) {
            if (isAhead(peer)) {
                if (peer == asked) {
                    return peer;
                }
                best = best == null || peer.commit > best.commit ? peer : best;
            }
        }
        return best;
    }

    /**
     * Asks, if this member is behind.
     *
     * @param takesPart whether it runs the first open slot, and so is likely to decide it in a moment
     */
    void step(boolean takesPart) {
        ReplicaPeer source = source();
        if (source == null) {
            asked = null;
            discard();
            return;
        }
        if (behindAt != state.slot) {
            behindAt = state.slot;
            behindSince = host.now();
        }
        // while the answer is arriving, each repeat would put all its small slots on the slow link again
        boolean isSlow = source.contact.transit.isSlow(host.now());
        long wait = Math.max(
                host.settings.retry() << Math.min(unanswered + 1, 3), isSlow ? host.settings.patience() / 4 : 0);
        if ((takesPart && host.now() - behindSince < host.settings.retry())
                || (source == asked && host.now() - askedAt < wait)) {
            return;
        }
        unanswered = source == asked && !isSlow ? unanswered + 1 : 0;
        if (unanswered > MOST_UNANSWERED) {
            unanswered = 0;
            source = after(source);
        }
        ask(source);
    }

    /** The next member in turn that is ahead, which may be the same. */
    private ReplicaPeer after(ReplicaPeer silent) {
        List<ReplicaPeer> ahead = peers.all().stream().filter(this::isAhead).toList();
        return ahead.get((ahead.indexOf(silent) + 1) % ahead.size());
    }

    private boolean isAhead(ReplicaPeer peer) {
        return peer.commit > state.slot
                && peer.commit >= snapshots.lost
                && peer.isUp()
                && (!state.isBlank() || isCurrent(peer));
    }

    /** After a recovery, a member with an old folder may answer first. So the others get a moment to speak. */
    private boolean isCurrent(ReplicaPeer peer) {
        boolean listens = host.now() - openedAt < Math.min(host.settings.timeout(), MOST_LISTENING_NANOS);
        return peers.all().stream()
                .noneMatch(other -> LogLineage.replaces(other.lineage, peer.lineage)
                        || (listens && other.isMember && other.lineage == 0 && other.contact.reachable));
    }

    private void ask(ReplicaPeer source) {
        wanted = source == asked ? Math.min(wanted, source.commit) : source.commit;
        asked = source;
        askedAt = host.now();
        if (download != null && download.first.slot() <= state.slot) {
            discard();
        }
        if (download == null) {
            peers.send(source, snapshots.lost < 0 ? new LogMessage.Fetch() : new LogMessage.FetchPiece(wanted, 0));
        } else if (download.received < download.first.size()) {
            peers.send(source, new LogMessage.FetchPiece(download.first.slot(), download.received));
        } else {
            install(download);
        }
    }

    void fetched(ReplicaPeer from) {
        if (from == asked) {
            asked = null;
            discard();
        }
    }

    void piece(ReplicaPeer from, LogMessage.Piece piece) {
        if (from != asked || piece.slot() <= state.slot || !fitsVotes(from, piece)) {
            return;
        }
        if (piece.offset() == 0 && (download == null || !download.isOf(piece))) {
            discard();
            download = new Download(piece, host.store.draft(replica.log, piece.slot()));
        }
        if (download == null || !download.isOf(piece) || piece.offset() != download.received) {
            return;
        }
        try {
            download.draft.out().write(piece.bytes());
        } catch (IOException e) {
            replica.notice("the snapshot from " + from.name() + " cannot be stored: " + e.getMessage());
            discard();
            return;
        }
        download.received += piece.bytes().length;
        unanswered = 0;
        ask(from);
    }

    /** What replaces a lost snapshot must reach the stored votes, and be of the group in which they were cast. */
    private boolean fitsVotes(ReplicaPeer from, LogMessage.Piece piece) {
        if (snapshots.lost < 0 || piece.offset() > 0) {
            return true;
        }
        boolean isSeated = state.isSeatedIn(piece.bytes(), host.disk);
        if (!isSeated && piece.slot() >= wanted) {
            throw new ReplicaHaltException("the snapshot is damaged, and this folder has no seat in the log of "
                    + from.name() + "; " + StoreRepairAdvice.REPLACE);
        }
        return isSeated && piece.slot() >= snapshots.lost;
    }

    private void install(Download whole) {
        if (whole.draft.checksum() != whole.first.checksum()) {
            replica.notice("the snapshot of slot " + whole.first.slot() + " arrived damaged, and is fetched again");
            discard();
        } else if (!snapshots.isWriting()) {
            download = null;
            snapshots.write(whole.first.slot(), whole.draft, out -> {}, () -> {
                asked = null;
                replica.restore();
            });
        }
    }

    void discard() {
        if (download != null) {
            download.draft.discard();
            download = null;
        }
    }
}
