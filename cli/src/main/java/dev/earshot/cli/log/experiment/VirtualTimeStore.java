package dev.earshot.cli.log.experiment;

import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.MemoryStore;
import dev.earshot.log.store.WalEntry;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A durable store whose syncs take virtual time, one after the other. No member restarts, so it keeps no entries. */
final class VirtualTimeStore implements LogStore {
    private final MemoryStore snapshots;
    private final Consumer<Runnable> disk;
    private long appended;
    private long wanted;
    private long begun;
    private long synced;

    /** The disk takes what is to run at the end of a sync. */
    VirtualTimeStore(long number, Consumer<Runnable> disk) {
        this.snapshots = new MemoryStore(number);
        this.disk = disk;
    }

    @Override
    public long append(String log, WalEntry entry) {
        return ++appended;
    }

    @Override
    public void sync() {
        wanted = appended;
        if (begun == synced && wanted > synced) {
            begun = appended;
            disk.accept(() -> {
                synced = begun;
                if (wanted > synced) {
                    sync();
                }
            });
        }
    }

    @Override
    public long synced() {
        return synced;
    }

    @Override
    public long disk() {
        return snapshots.disk();
    }

    @Override
    public boolean isDurable() {
        return true;
    }

    @Override
    public List<WalEntry> recover(String log) {
        return List.of();
    }

    @Override
    public @Nullable Snapshot snapshot(String log) {
        return snapshots.snapshot(log);
    }

    @Override
    public Draft draft(String log, long slot) {
        return snapshots.draft(log, slot);
    }

    @Override
    public void trim(String log, long slot) {}

    @Override
    public Collection<String> overdue() {
        return List.of();
    }

    @Override
    public void close() {}
}
