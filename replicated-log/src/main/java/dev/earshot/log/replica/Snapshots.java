package dev.earshot.log.replica;

import dev.earshot.log.data.Batch;
import dev.earshot.log.ports.Application;
import dev.earshot.log.store.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Takes and restores the snapshots of one log. They are written on another thread, while the log goes on. */
final class Snapshots {
    private final Host host;
    private final Replica replica;
    private final State state;

    /** The slot of the last snapshot, or -1. */
    long slot = -1;

    private long size;
    private long appliedSince;
    private boolean isWriting;
    private long notBefore;

    Snapshots(Host host, Replica replica, State state) {
        this.host = host;
        this.replica = replica;
        this.state = state;
        notBefore = host.now();
    }

    /** The weight of the commands between two snapshots. It grows with the state, so their cost for a command does not. */
    long interval() {
        return Math.max(host.settings.snapshotBytes(), size);
    }

    void applied(Batch value) {
        appliedSince += value.weight();
    }

    /** Takes a snapshot if the store has grown enough since the last. */
    void step() {
        if (appliedSince >= interval() && host.store.isDurable()) {
            take();
        }
    }

    /** Begins a snapshot, unless the last one is of this slot or one is being written. */
    void take() {
        if (!isWriting && state.slot > slot && host.now() - notBefore >= 0) {
            appliedSince = 0;
            Application.Capture capture = state.capture();
            write(state.slot, host.store.draft(replica.log, state.slot), capture, () -> {});
        }
    }

    boolean isWriting() {
        return isWriting;
    }

    /** Completes and commits a draft in the background. A failure loses nothing, since the log is trimmed only after it. */
    void write(long of, Store.Draft draft, Application.Capture rest, Runnable then) {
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
        try (Store.Snapshot stored = host.store.snapshot(replica.log)) {
            size = stored == null ? 0 : stored.size();
        }
    }

    /** Replaces the state by the stored snapshot if that is later, and says whether it did. */
    boolean restore() {
        try (Store.Snapshot stored = host.store.snapshot(replica.log)) {
            if (stored == null || stored.slot() <= state.slot) {
                return false;
            }
            state.restore(stored.content());
            slot = stored.slot();
            size = stored.size();
            appliedSince = 0;
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the snapshot of the log " + replica.log + " cannot be read: " + e.getMessage(), e);
        }
    }
}
