package dev.earshot.log.store;

import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.storage.FolderMarks;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Fills a folder with a new store that consists of snapshots. While it is incomplete, a marker file keeps members from
 * opening it, and tells a second attempt where the old files are. The folder itself stays, as it may be a mount point.
 */
public final class StoreRebuilder {
    private static final String RESTORING = "unfinished-restore";
    private static final String RECOVERING = "unfinished-recover-";
    private static final int COPIED_AT_ONCE = 1 << 20;

    /** Writes the content of a snapshot. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** The state of a log after a slot. */
    public record Image(String log, long slot, Content content) {}

    /** Computes the logs of the new store from the old one. */
    public interface Rebuild {
        List<Image> from(StoreInspection old) throws IOException;
    }

    private final StorageVolume volume;
    private final StoreManifest meta;

    /** Prepares a store of this member, with a new disk number. The caller closes the volume. */
    public StoreRebuilder(StorageVolume volume, String member, Identity identity, LongSupplier random) {
        this.volume = volume;
        this.meta = StoreManifest.blank(member, identity, random);
    }

    /** The number of the new store. */
    public long disk() {
        return meta.disk();
    }

    static void refuseUnfinished(StorageVolume volume, List<String> files) {
        if (files.contains(RESTORING) || recovery(files) > 0) {
            String command = files.contains(RESTORING) ? "restore" : "recover";
            throw StoreManifest.refusal(
                    volume, "is incomplete, because earshot log " + command + " was interrupted; run it again");
        }
    }

    private static int recovery(List<String> files) {
        return files.stream()
                .filter(name -> name.matches(RECOVERING + "\\d{1,9}"))
                .mapToInt(name -> Integer.parseInt(name.substring(RECOVERING.length())))
                .max()
                .orElse(0);
    }

    /** Writes the store into a folder that has none. */
    public void restore(List<Image> images) throws IOException {
        requireEmpty();
        DiskStore.lock(volume);
        requireEmpty();
        replace(RESTORING, images);
    }

    private void requireEmpty() throws IOException {
        List<String> files = volume.list();
        if (!files.contains(RESTORING)) {
            refuseUnfinished(volume, files);
            DiskStore.refuseForeign(volume, files);
            if (files.stream().anyMatch(StoreInspection::isOfStore)) {
                throw StoreManifest.refusal(
                        volume,
                        "exists, and may be newer than the backup; stop its member and rename the folder, or use earshot log recover");
            }
        }
    }

    /**
     * Replaces the store, after copying its files to the first free archive. Returns the number of that.
     *
     * @param archives the folders for old files, by their numbers from 1
     */
    public int recover(IntFunction<StorageVolume> archives, Rebuild rebuild) throws IOException {
        if (volume.list().isEmpty()) {
            throw StoreManifest.refusal(
                    volume, "does not exist; name a member that has kept its folder, on its own machine");
        }
        DiskStore.lock(volume);
        int begun = recovery(volume.list());
        int number = Math.max(begun, 1);
        while (begun == 0 && !archives.apply(number).list().isEmpty()) {
            number++;
        }
        try (StorageVolume archive = archives.apply(number)) {
            if (begun > 0) {
                DiskStore.lock(archive);
            }
            StoreInspection old = new StoreInspection(begun > 0 ? archive : volume);
            old.requireOwner(meta.member(), meta.identity());
            List<Image> images = rebuild.from(old);
            if (begun == 0) {
                copyTo(archive);
            }
            replace(RECOVERING + number, images);
        }
        return number;
    }

    /** The meta file comes last, so that a partial copy does not pass for a store. */
    private void copyTo(StorageVolume archive) throws IOException {
        DiskStore.lock(archive);
        ByteBuffer bytes = ByteBuffer.allocate(COPIED_AT_ONCE);
        for (String name : volume.list().stream()
                .filter(StoreInspection::isOfStore)
                .sorted(Comparator.comparing(StoreManifest.FILE::equals))
                .toList()) {
            try (StorageVolume.File from = volume.open(name);
                    StorageVolume.File to = archive.create(name)) {
                for (long at = 0; at < from.size(); at += COPIED_AT_ONCE) {
                    from.read(at, bytes.clear().limit((int) Math.min(COPIED_AT_ONCE, from.size() - at)));
                    to.write(at, bytes.flip());
                }
                to.force();
            }
            archive.sync();
        }
    }

    private void replace(String marker, List<Image> images) throws IOException {
        if (!volume.list().contains(marker)) {
            volume.create(marker).close();
        }
        volume.sync();
        for (String name : volume.list()) {
            if (StoreInspection.isOfStore(name)) {
                volume.delete(name);
            }
        }
        SnapshotStore snapshots = new SnapshotStore(volume, List.of(), Map.of());
        for (Image image : images) {
            LogStore.Draft draft = snapshots.draft(image.log(), image.slot());
            try {
                image.content().writeTo(draft.out());
                draft.commit();
            } catch (IOException | RuntimeException e) {
                draft.discard();
                throw e;
            }
        }
        new FolderMarks(volume, StorageVolume.Access::run, () -> 0).replace(mark -> {
            meta.marks().nameFolderMark(mark);
            meta.write(volume, meta.segments(), snapshots.slots());
        });
        volume.delete(marker);
        volume.sync();
    }
}
