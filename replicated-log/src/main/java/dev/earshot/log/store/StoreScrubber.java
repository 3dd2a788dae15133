package dev.earshot.log.store;

import dev.earshot.runtime.storage.ReadFailure;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/** Reads the files of an open store in small steps, while they are written, and sets off the repair of damage. */
final class StoreScrubber {
    private static final int STEP_BYTES = 1 << 20;

    /** What opening a file counts for, so that a step opens few. */
    private static final int FILE_BYTES = 16 << 10;

    /** A segment with its synced length, or a snapshot. */
    private record Target(String name, boolean isSegment, long end) {}

    private final StorageVolume volume;
    private final long secret;
    private final WriteAheadLog segments;
    private final SnapshotStore snapshots;
    private final Consumer<SnapshotStore.Action> exclusively;
    private final ArrayDeque<Target> pass = new ArrayDeque<>();
    private long offset;
    private long budget;

    /** @param exclusively runs an action while no segment is written, unless the store is closed or has failed */
    StoreScrubber(
            StorageVolume volume,
            long secret,
            WriteAheadLog segments,
            SnapshotStore snapshots,
            Consumer<SnapshotStore.Action> exclusively) {
        this.volume = volume;
        this.secret = secret;
        this.segments = segments;
        this.snapshots = snapshots;
        this.exclusively = exclusively;
    }

    /** See {@link StoreIntegrity#scrub}. */
    boolean step(Consumer<String> notices) {
        Consumer<String> found = what -> notices.accept("the log store " + volume + " is damaged: " + what
                + "; keep this member running with its logs open, and it replaces the file from memory");
        if (pass.isEmpty()) {
            exclusively.accept(() -> begin(found));
        }
        for (budget = STEP_BYTES; budget > 0 && !pass.isEmpty(); budget -= FILE_BYTES) {
            Target target = pass.getFirst();
            try {
                if (!(target.isSegment() ? readSegment(target) : readSnapshot(target))) {
                    return false;
                }
            } catch (IOException e) {
                if (ReadFailure.of(e).isOfFile()) {
                    exclusively.accept(() -> condemn(target, DamageException.describe(target.name(), e), found));
                }
            }
            pass.removeFirst();
            offset = 0;
        }
        return pass.isEmpty();
    }

    private void begin(Consumer<String> found) throws IOException {
        try {
            if (!StoreManifest.read(volume).segments().equals(segments.listed())) {
                throw new DamageException(volume, StoreManifest.FILE + " is not the one that was written last");
            }
        } catch (IOException e) {
            if (ReadFailure.of(e).isOfFile()) {
                found.accept(DamageException.describe(StoreManifest.FILE, e));
                segments.checkpoint();
            }
        }
        snapshots.slots().forEach((key, slot) -> pass.add(new Target(SnapshotStore.name(key, slot), false, 0)));
        segments.sound().forEach((name, end) -> pass.add(new Target(name, true, end)));
    }

    /** A file that was freed while it was read may hold anything. */
    private void condemn(Target target, String what, Consumer<String> found) throws IOException {
        if (target.isSegment() && segments.sound().containsKey(target.name())) {
            found.accept(what);
            segments.condemn(target.name());
        } else if (!target.isSegment() && snapshots.condemn(target.name())) {
            found.accept(what);
        }
    }

    private boolean readSegment(Target target) throws IOException {
        long first = secret + WriteAheadLog.position(WriteAheadLog.number(target.name()), 0);
        try (StorageVolume.File file = volume.open(target.name())) {
            long size = Math.min(file.size(), target.end());
            while (offset < target.end() && budget > 0) {
                ByteBuffer entries = WalBlock.read(file, size, offset, first + offset);
                if (entries == null) {
                    throw new DamageException(volume, target.name(), offset, "has lost a block that was synced");
                }
                advance(WalBlock.span(entries.limit()));
            }
        }
        return offset >= target.end();
    }

    private boolean readSnapshot(Target target) throws IOException {
        try (SnapshotFile file = SnapshotFile.open(volume, target.name(), 0)) {
            while (offset < file.size() && budget > 0) {
                advance(file.read(offset, (int) Math.min(SnapshotFile.PIECE, file.size() - offset)).length);
            }
            return offset >= file.size();
        }
    }

    private void advance(int bytes) {
        offset += bytes;
        budget -= bytes;
    }
}
