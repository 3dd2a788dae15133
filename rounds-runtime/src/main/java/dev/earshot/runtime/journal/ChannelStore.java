package dev.earshot.runtime.journal;

import dev.earshot.shaded.h2.mvstore.MVStore;
import dev.earshot.shaded.h2.mvstore.SingleFileStore;
import dev.earshot.shaded.h2.store.fs.FilePath;
import dev.earshot.shaded.h2.store.fs.disk.FilePathDisk;
import java.nio.channels.FileChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The file of an MVStore on a channel. The store starts no thread, and writes only at a commit. */
@NullMarked
final class ChannelStore extends SingleFileStore {
    private static final int CACHE_MEGABYTES = 4;

    /** H2 opens files only by name, so the channel gets a scheme for that moment. */
    private static final class ChannelPath extends FilePathDisk {
        private static final AtomicLong OPENED = new AtomicLong();

        private final String scheme = "earshot" + OPENED.incrementAndGet();
        private final FileChannel channel;

        ChannelPath(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public String getScheme() {
            return scheme;
        }

        @Override
        public FilePathDisk getPath(String path) {
            return this;
        }

        @Override
        public @Nullable FilePath getParent() {
            return null;
        }

        @Override
        public boolean exists() {
            return false;
        }

        @Override
        public FileChannel open(String mode) {
            return channel;
        }
    }

    private ChannelStore() {
        super(new HashMap<>(Map.of("cacheSize", CACHE_MEGABYTES, "cacheConcurrency", 1)));
    }

    static MVStore openStore(FileChannel channel) {
        ChannelStore file = new ChannelStore();
        ChannelPath path = new ChannelPath(channel);
        FilePath.register(path);
        try {
            file.open(path.scheme + ":" + ResultTree.MAP, false, null);
        } finally {
            FilePath.unregister(path);
        }
        MVStore store = new MVStore.Builder()
                .adoptFileStore(file)
                .autoCommitDisabled()
                .autoCommitBufferSize(0)
                .open();
        // by default it keeps dead chunks for a while, in case the newer ones have not reached the disk
        store.setRetentionTime(0);
        return store;
    }

    /**
     * Commits, and names that commit in the file's header, as closing would. Otherwise the next start would search for the
     * last commit, and can stop at an earlier one.
     */
    static void commit(MVStore store) {
        store.commit();
        ((ChannelStore) store.getFileStore()).writeCleanShutdown();
    }
}
