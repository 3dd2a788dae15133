package dev.earshot.log.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries and snapshots of all logs of a member. One thread calls it, unless a method says otherwise. After a crash
 * it has a prefix of the appended entries that contains all synced ones. A failure of the disk is an
 * {@link java.io.UncheckedIOException}.
 */
public interface LogStore extends AutoCloseable {
    /** A random number other than 0, which was drawn when the store was made. */
    long disk();

    /** Whether it keeps entries. If not, none are appended, and snapshots serve only other members. */
    boolean isDurable();

    /** Whether its member may help to found a log at once: it had a log when it was opened, or this is its first start. */
    default boolean mayFound() {
        return true;
    }

    /** Hands over, once, the entries that the log had when the store was opened, in order. Some may be obsolete. */
    List<WalEntry> recover(String log);

    /** Appends an entry without waiting, and returns its ticket. Tickets grow, from 1. */
    long append(String log, WalEntry entry);

    /** Begins to make all appended entries durable, or does so after the sync that is under way. Does not wait. */
    void sync();

    /** The ticket up to which entries are durable. It throws once a write has failed. */
    long synced();

    /** Opens the snapshot of the log with the highest slot, if there is one. It stays readable until it is closed. */
    @Nullable
    Snapshot snapshot(String log);

    /** Begins a snapshot of the log after this slot. */
    Draft draft(String log, long slot);

    /** The log has a committed snapshot of this slot: older snapshots, and segments that no log needs, can go. */
    void trim(String log, long slot);

    /** The logs that need a snapshot: to replace a damaged file, or to free segments of a store that is too large. */
    Collection<String> overdue();

    /** The checks of its files, if it has files. */
    default @Nullable StoreIntegrity upkeep() {
        return null;
    }

    @Override
    void close();

    /** A complete snapshot. Reading throws if the bytes are damaged. */
    interface Snapshot extends AutoCloseable {
        long slot();

        /** The length of the content. */
        long size();

        /** The CRC-32C of the content. */
        int checksum();

        /** This part of the content, which lies within it. */
        byte[] read(long offset, int length) throws IOException;

        /** The content from its start. */
        InputStream content();

        @Override
        void close();
    }

    /** A snapshot that is being written. Any thread may use it, one at a time. */
    interface Draft {
        /** Takes the content. It is buffered, and closing it does nothing. */
        OutputStream out();

        /** The CRC-32C of the content so far. */
        int checksum();

        /** Returns when the snapshot is durable and {@link LogStore#snapshot} finds it. */
        void commit() throws IOException;

        /** Deletes what was written, unless it is committed. */
        void discard();
    }
}
