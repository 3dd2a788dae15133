package dev.earshot.log.store;

import dev.earshot.log.data.LogLimits;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.storage.FolderMarks;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.storage.OperatorAnswer;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A store in a folder, with group commit: entries fill one block while the syncer writes the other. It has no clock,
 * and no thread but the syncer's. docs/formats/log-store.md describes the files.
 */
public final class DiskStore implements LogStore, StoreIntegrity {
    /** The default size of a segment, in bytes. */
    public static final long SEGMENT_BYTES = 64 << 20;

    /** The file that each store has. */
    public static final String MANIFEST = StoreManifest.FILE;

    /** With this many bytes in the filling block, {@link #append} waits for the disk. */
    static final int UNSYNCED = 14 << 20;

    static final Pattern DISPOSABLE = Pattern.compile(WriteAheadLog.NAMES + "|" + SnapshotStore.NAMES + "|draft-\\d+");
    private static final Pattern TOLERATED = Pattern.compile("meta|meta\\.next|lock|lost\\+found|\\..*");

    private final StorageVolume volume;
    private final long disk;
    private final Executor syncer;
    private final Runnable onSynced;
    private final SnapshotStore snapshots;
    private final SyncPointTable marks;
    private final FolderMarks folderMarks;
    private final boolean mayFound;
    private final StoreScrubber scrubber;
    private final WalEntryFormat format = new WalEntryFormat();
    private final Map<String, List<WalEntry>> recovered = new HashMap<>();
    private long requested;
    private volatile long synced;
    private volatile boolean isCopy;
    private volatile @Nullable UncheckedIOException failure;

    // held while the segments are written, and taken before the lock of this object
    private final Object writing = new Object();
    private final WriteAheadLog segments;
    private WalBlock drained;
    private boolean closed;

    // guarded by this object
    private WalBlock filling = new WalBlock();
    private long appended;
    private boolean wantsSync;
    private boolean wantsCheckpoint;
    private boolean isScheduled;

    private DiskStore(
            StorageVolume volume,
            StoreManifest meta,
            Founding founding,
            long start,
            Executor syncer,
            Runnable onSynced,
            long segmentBytes)
            throws IOException {
        this.volume = volume;
        this.disk = meta.disk();
        this.syncer = syncer;
        this.onSynced = onSynced;
        List<String> files = volume.list();
        snapshots = new SnapshotStore(volume, files, meta.snapshots());
        marks = meta.marks();
        segments = new WriteAheadLog(volume, meta, snapshots, segmentBytes);
        drained = segments.scan(files, (entries, slots) -> format.read(entries, snapshots, marks, recovered, slots));
        scrubber = new StoreScrubber(volume, meta.secret(), segments, snapshots, this::attempt);
        boolean hasLog = !recovered.isEmpty() || !snapshots.slots().isEmpty();
        if (hasLog && founding == Founding.DECLARED) {
            throw StoreManifest.refusal(
                    volume, "has run before; start its member without --first-start or firstStart(true)");
        }
        mayFound = hasLog || founding != Founding.NEVER;
        folderMarks = new FolderMarks(
                volume, StorageVolume.Access::run, () -> marks.own().position());
        boolean isNew = !hasLog && meta.segments().isEmpty();
        isCopy = !isNew && folderMarks.isCopy(marks.folderMark());
        OperatorAnswer.MOVE.takeFrom(volume);
        // the names that were read may not be durable yet, and nothing may be deleted on their word before they are
        volume.sync();
        for (String name : files) {
            if (DISPOSABLE.matcher(name).matches() && !meta.segments().containsKey(name) && !snapshots.isLatest(name)) {
                volume.delete(name);
            }
        }
        try {
            writeWithNewMark(() -> segments.start(start, drained));
        } catch (IOException e) {
            segments.close();
            throw e;
        }
    }

    /** A copy gets no new mark, with which it would pass for the original. */
    private void writeWithNewMark(StorageVolume.Access writeOfMeta) throws IOException {
        if (isCopy) {
            writeOfMeta.run();
        } else {
            folderMarks.replace(mark -> {
                marks.nameFolderMark(mark);
                writeOfMeta.run();
            });
        }
    }

    /**
     * Opens or creates the store on a volume, which it closes in the end. All that it recovers is durable.
     *
     * @param random asked only here
     * @param syncer gets one task at a time; no method waits for a task that has not begun
     * @param onSynced called by those tasks when {@link #synced} may have grown, or throws
     * @param segmentBytes from 16 KiB to 1 GiB
     * @throws dev.earshot.runtime.core.RefusedException if the volume is in use, or holds anything but a store of this
     *     member, protocol and format
     * @throws UncheckedIOException if it is damaged, or the disk fails
     */
    public static DiskStore open(
            StorageVolume volume,
            String member,
            Identity identity,
            LongSupplier random,
            Executor syncer,
            Runnable onSynced,
            long segmentBytes) {
        return open(volume, member, identity, false, Founding.IF_EMPTY, random, syncer, onSynced, segmentBytes);
    }

    /**
     * Like {@link #open(StorageVolume, String, Identity, LongSupplier, Executor, Runnable, long)}, for a protocol whose states
     * may have aliases. Its store has format 2 before the first alias is written.
     *
     * @param founding whether the member may found a log although its store has none
     */
    public static DiskStore open(
            StorageVolume volume,
            String member,
            Identity identity,
            boolean hasAliases,
            Founding founding,
            LongSupplier random,
            Executor syncer,
            Runnable onSynced,
            long segmentBytes) {
        if (segmentBytes < 16 << 10 || segmentBytes > 1 << 30) {
            throw new IllegalArgumentException("a segment has from 16 KiB to 1 GiB, not " + segmentBytes + " bytes");
        }
        try {
            StoreManifest meta = claim(volume, member, identity, random);
            return new DiskStore(
                    volume,
                    hasAliases ? meta.withAliases() : meta,
                    founding,
                    random.getAsLong() | 1,
                    syncer,
                    onSynced,
                    segmentBytes);
        } catch (IOException | RuntimeException e) {
            try {
                volume.close();
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e instanceof RuntimeException unchecked ? unchecked : explain(volume, e);
        }
    }

    private static StoreManifest claim(StorageVolume volume, String member, Identity identity, LongSupplier random)
            throws IOException {
        List<String> files = volume.list();
        StoreRebuilder.refuseUnfinished(volume, files);
        if (!files.contains(StoreManifest.FILE)) {
            // before the lock, which would leave a file in somebody else's folder
            refuseForeign(volume, files);
        }
        lock(volume);
        files = volume.list();
        if (files.contains(StoreManifest.FILE)) {
            StoreManifest meta = StoreManifest.read(volume).claimedBy(volume, member, identity);
            refuseForeign(volume, files);
            if (meta.marks().rollback() != null) {
                throw rollback(volume, meta.marks());
            }
            return meta;
        }
        if (files.stream().anyMatch(DISPOSABLE.asMatchPredicate())) {
            throw new DamageException(volume, StoreManifest.FILE + " is missing");
        }
        StoreManifest meta = StoreManifest.blank(member, identity, random);
        meta.write(volume, meta.segments(), meta.snapshots());
        return meta;
    }

    static void lock(StorageVolume volume) throws IOException {
        if (!volume.lock()) {
            throw StoreManifest.refusal(
                    volume, "is in use by a member that is running; stop that one, or name another folder");
        }
    }

    private static UncheckedIOException rollback(StorageVolume volume, SyncPointTable marks) {
        String message = "the log store " + volume + " " + marks.rollback()
                + ", so it could vote twice; start the member with its latest folder; if there is none, "
                + StoreRepairAdvice.REPLACE;
        return new UncheckedIOException(message, new IOException(message));
    }

    static void refuseForeign(StorageVolume volume, List<String> files) {
        for (String name : files) {
            if (!DISPOSABLE.matcher(name).matches() && !TOLERATED.matcher(name).matches()) {
                throw StoreManifest.refusal(
                        volume, "has the foreign file '" + name + "'; give the store a folder of its own");
            }
        }
    }

    static UncheckedIOException explain(StorageVolume volume, Throwable e) {
        if (e instanceof DamageException damage) {
            return new UncheckedIOException(damage.getMessage(), damage);
        }
        // the message of such an exception can be a mere path
        Object reason = e instanceof FileSystemException ? e : Objects.requireNonNullElse(e.getMessage(), e);
        return new UncheckedIOException(
                "the log store " + volume + " failed: " + reason
                        + "; check that the folder is writable and its disk is healthy and not full, then restart;"
                        + " synced data is kept",
                e instanceof IOException cause ? cause : new IOException(e));
    }

    @Override
    public long disk() {
        return disk;
    }

    @Override
    public boolean isDurable() {
        return true;
    }

    @Override
    public boolean mayFound() {
        return mayFound;
    }

    @Override
    public List<WalEntry> recover(String log) {
        return Objects.requireNonNullElse(recovered.remove(log), List.of());
    }

    @Override
    public long append(String log, WalEntry entry) {
        if (log.length() > LogLimits.NAME) {
            throw new IllegalArgumentException("the name of a log has at most " + LogLimits.NAME + " characters");
        }
        if (isFull()) {
            attempt(this::flush);
        }
        check();
        synchronized (this) {
            format.write(log, entry, filling);
            return ++appended;
        }
    }

    private synchronized boolean isFull() {
        return filling.length() >= UNSYNCED;
    }

    @Override
    public void sync() {
        if (requested < appended) {
            requested = appended;
            request(false);
        }
    }

    private void request(boolean checkpoint) {
        synchronized (this) {
            wantsSync = true;
            wantsCheckpoint |= checkpoint;
            if (isScheduled || failure != null) {
                return;
            }
            isScheduled = true;
        }
        syncer.execute(this::work);
    }

    private void work() {
        do {
            attempt(this::flush);
            onSynced.run();
            attempt(this::tidy);
            if (failure != null) {
                onSynced.run();
            }
        } while (staysScheduled());
    }

    private synchronized boolean staysScheduled() {
        isScheduled = wantsSync && failure == null;
        return isScheduled;
    }

    private void flush() throws IOException {
        WalBlock full;
        long ticket;
        synchronized (this) {
            wantsSync = false;
            full = filling;
            filling = drained;
            ticket = appended;
        }
        drained = full;
        if (full.length() > 0) {
            marks.writeEntry(full);
            segments.write(full);
            synced = ticket;
        }
    }

    /** What no answer has to wait for. */
    private void tidy() throws IOException {
        boolean checkpoint;
        boolean isIdle;
        synchronized (this) {
            checkpoint = wantsCheckpoint;
            wantsCheckpoint = false;
            isIdle = !wantsSync;
        }
        if (checkpoint) {
            writeWithNewMark(segments::checkpoint);
        } else if (isIdle) {
            segments.seal();
        }
    }

    /** Nothing is written after a failure: a second sync could report success for pages that the first one dropped. */
    private void attempt(SnapshotStore.Action action) {
        synchronized (writing) {
            try {
                if (failure == null) {
                    action.run();
                }
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                failure = explain(volume, e);
            }
        }
    }

    private void check() {
        UncheckedIOException failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    @Override
    public long synced() {
        check();
        return synced;
    }

    @Override
    public @Nullable Snapshot snapshot(String log) {
        try {
            return snapshots.open(log);
        } catch (IOException e) {
            throw explain(volume, e);
        }
    }

    @Override
    public Draft draft(String log, long slot) {
        return snapshots.draft(log, slot);
    }

    @Override
    public void trim(String log, long slot) {
        format.forget(log, slot);
        if (segments.trim(log)) {
            request(true);
        }
    }

    @Override
    public Collection<String> overdue() {
        Collection<String> logs = segments.overdue();
        logs.addAll(snapshots.damagedLogs());
        return logs;
    }

    @Override
    public StoreIntegrity upkeep() {
        return this;
    }

    @Override
    public SyncPointTable marks() {
        return marks;
    }

    @Override
    public UncheckedIOException rolledBack(String witness) {
        marks.rolledBack(witness);
        attempt(segments::checkpoint);
        return rollback(volume, marks);
    }

    @Override
    public boolean isCopy() {
        return isCopy;
    }

    @Override
    public boolean takeConfirmation() {
        try {
            return OperatorAnswer.MOVE.takeFrom(volume);
        } catch (IOException e) {
            throw explain(volume, e);
        }
    }

    @Override
    public String confirmationRequest() {
        return OperatorAnswer.MOVE.request(volume);
    }

    @Override
    public void confirmCopy() {
        isCopy = false;
        request(true);
    }

    @Override
    public void renewMark(long now) {
        if (!isCopy && folderMarks.isDue(now)) {
            request(true);
        }
    }

    @Override
    public boolean scrub(Consumer<String> notices) {
        return scrubber.step(notices);
    }

    @Override
    public @Nullable String checkSnapshot(String log) {
        return snapshots.check(SnapshotStore.key(log));
    }

    @Override
    public void condemnSnapshot(String log) {
        snapshots.condemn(SnapshotStore.name(SnapshotStore.key(log), snapshots.slot(log)));
    }

    @Override
    public long damagedSnapshot(String log) {
        return snapshots.isDamaged(log) ? snapshots.slot(log) : -1;
    }

    /** Syncs what was appended, unless the store has failed, and notes where the log ends. It throws nothing. */
    @Override
    public void close() {
        synchronized (writing) {
            if (closed) {
                return;
            }
            closed = true;
            attempt(() -> {
                flush();
                writeWithNewMark(segments::checkpoint);
                segments.deleteSpares();
            });
            String message = "the log store " + volume + " is closed";
            failure = new UncheckedIOException(message, new IOException(message));
            snapshots.close();
            try (volume) {
                segments.close();
            } catch (IOException e) {
                // all that anybody relies on was synced before
            }
        }
    }
}
