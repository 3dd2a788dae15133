package dev.earshot.log.store;

import dev.earshot.runtime.identity.Identity;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** A store in a folder. */
public abstract class DiskStore implements Store {
    /** The default size of a segment, in bytes. */
    public static final long SEGMENT_BYTES = 64 << 20;

    private DiskStore() {}

    /** Opens or creates the store in a folder, with a sync thread of its own, which calls {@code onSynced}. */
    public static DiskStore open(Path folder, String member, Identity identity, Runnable onSynced) {
        throw new UnsupportedOperationException();
    }

    /** Opens or creates the store on a volume. */
    public static DiskStore open(
            Volume volume,
            String member,
            Identity identity,
            LongSupplier random,
            Executor syncer,
            Runnable onSynced,
            long segmentBytes) {
        throw new UnsupportedOperationException();
    }
}
