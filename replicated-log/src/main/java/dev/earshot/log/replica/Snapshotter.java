package dev.earshot.log.replica;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.StoreIntegrity;
import dev.earshot.log.store.WalEntry;
import dev.earshot.runtime.storage.ReadFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Takes and restores the snapshots of one log. They are synced on another thread, while the log goes on. */
final class Snapshotter {
    /** About what a slot, and each of its parts, takes on the heap at a restart beyond its weight. */
    private static final int OBJECT_BYTES = 300;

    private final ReplicaHost host;
    private final Replica replica;
    private final ReplicatedState state;

    /** The slot of the last snapshot, or -1. */
    long slot = -1;

    /** The slot of a snapshot that was unreadable at the start, until a peer has replaced it; otherwise -1. */
    long lost = -1;

    private long size;
    private long appliedSince;
    private long replayed;
    private boolean isWriting;
    private long notBefore;

    Snapshotter(ReplicaHost host, Replica replica, ReplicatedState state) {
        this.host = host;
        this.replica = replica;
        this.state = state;
        notBefore = host.now();
    }

    /** The weight of the commands between two snapshots. It grows with the state, so their cost for a command does not. */
    long interval() {
        return Math.max(host.settings.snapshotBytes(), size);
    }

    void applied(LogBatch value) {
        appliedSince += value.weight();
        long heap = value.weight() + OBJECT_BYTES * (value.parts().size() + 1L);
        replayed += heap;
        host.replayed += heap;
    }

    private void countAnew() {
        appliedSince = 0;
        host.replayed -= replayed;
        replayed = 0;
    }

    /** Takes a snapshot if the store has grown enough since the last, or a restart would need too much memory. */
    void step() {
        long memory = host.settings.memory();
        boolean isCrowded =
                host.replayed >= memory && replayed >= memory / host.replicas().size();
        if ((appliedSince >= interval() || isCrowded) && host.store.isDurable()) {
            take();
        }
    }

    /** Begins a snapshot, unless the last one is sound and of this slot, or one is being written. */
    void take() {
        if (!isWriting && !state.isBlank() && (state.slot > slot || isDamaged()) && host.now() - notBefore >= 0) {
            countAnew();
            StateMachinePort.Capture capture = state.capture();
            LogStore.Draft draft = host.store.draft(replica.log, state.slot);
            write(state.slot, draft, state.snapshotsInBackground() ? capture : writeNow(capture, draft), () -> {});
        }
    }

    /** Writes a capture that the next command could change. All that remains of it is its failure, if it has one. */
    private static StateMachinePort.Capture writeNow(StateMachinePort.Capture capture, LogStore.Draft draft) {
        try {
            capture.writeTo(draft.out());
            return out -> {};
        } catch (IOException | RuntimeException e) {
            return out -> {
                throw e;
            };
        }
    }

    boolean isDamaged() {
        StoreIntegrity upkeep = host.store.upkeep();
        return upkeep != null && upkeep.damagedSnapshot(replica.log) >= 0;
    }

    /** Whether the last attempt has failed a moment ago. */
    boolean hasFailed() {
        return host.now() - notBefore < 0;
    }

    /** Opens the last snapshot if it is sound and of this slot or a later one. Otherwise it begins one. */
    LogStore.@Nullable Snapshot open(long least) {
        if (slot < least || isDamaged()) {
            take();
            return null;
        }
        try {
            return host.store.snapshot(replica.log);
        } catch (UncheckedIOException e) {
            readFailed(Objects.requireNonNull(e.getCause()));
            return null;
        }
    }

    /** A read of the last snapshot has failed. Unless the file is at fault, the next one may succeed. */
    void readFailed(IOException e) {
        if (ReadFailure.of(e).isOfFile()) {
            unreadable();
        }
    }

    /** The last snapshot could not be read, so the store will ask for another. */
    void unreadable() {
        StoreIntegrity upkeep = host.store.upkeep();
        if (upkeep != null && !isDamaged()) {
            upkeep.condemnSnapshot(replica.log);
            replica.notice("the snapshot of slot " + slot + " is damaged, and is replaced from memory");
        }
    }

    /** Restores the snapshot at a start, or finds it {@link #lost}. No state machine gets a part of a damaged one. */
    void recover(List<WalEntry> entries) {
        StoreIntegrity upkeep = host.store.upkeep();
        String damage = upkeep == null ? null : upkeep.checkSnapshot(replica.log);
        if (upkeep != null && damage != null) {
            lost = upkeep.damagedSnapshot(replica.log);
        } else if (!restore() && !entries.isEmpty() && entries.stream().noneMatch(WalEntry.Founded.class::isInstance)) {
            damage = "the snapshot before slot " + entries.get(0).slot() + " is missing";
            lost = entries.get(0).slot() - 1;
        }
        if (damage != null && host.founders.size() == 1) {
            String why = "the log " + replica.log + " is damaged: " + damage
                    + "; keep the folder, and list the other members if there are any, or use earshot log restore";
            throw new UncheckedIOException(why, new IOException(why));
        } else if (damage != null) {
            replica.notice("is damaged: " + damage + "; " + replica.diagnosis());
        }
    }

    boolean isWriting() {
        return isWriting;
    }

    /** Completes and commits a draft in the background. A failure loses nothing, since the log is trimmed only after it. */
    void write(long of, LogStore.Draft draft, StateMachinePort.Capture rest, Runnable then) {
        isWriting = true;
        List<Exception> failure = new ArrayList<>();
        host.ports.background(
                () -> {
                    try {
                        rest.writeTo(draft.out());
                        draft.commit();
                    } catch (IOException | RuntimeException e) {
                        failure.add(e);
                        draft.discard();
                    }
                },
                () -> replica.guarded(() -> {
                    isWriting = false;
                    if (failure.isEmpty()) {
                        committed(of);
                        then.run();
                    } else {
                        notBefore = host.now() + 4 * host.settings.timeout();
                        appliedSince = Math.max(appliedSince, interval());
                        replica.notice(
                                "the snapshot of slot " + of + " failed, so the log is not trimmed: " + failure.get(0));
                    }
                }));
    }

    private void committed(long of) {
        slot = Math.max(slot, of);
        host.store.trim(replica.log, slot);
        try (LogStore.Snapshot stored = host.store.snapshot(replica.log)) {
            size = stored == null ? 0 : stored.size();
        } catch (UncheckedIOException e) {
            readFailed(Objects.requireNonNull(e.getCause()));
        }
    }

    /** Replaces the state by the stored snapshot if that is later, and says whether it did. */
    boolean restore() {
        try (LogStore.Snapshot stored = host.store.snapshot(replica.log)) {
            if (stored == null || stored.slot() <= state.slot) {
                return false;
            }
            state.restore(stored.content());
            slot = stored.slot();
            size = stored.size();
            countAnew();
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the snapshot of the log " + replica.log + " cannot be read: " + e.getMessage(), e);
        }
    }
}
