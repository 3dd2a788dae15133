package dev.earshot.runtime.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Tells whether the folder of a member or a log is a copy. Its store names an empty file beside it, its mark, by a number
 * that depends on the file's inode. The mark is replaced at a start, at a stop, and within a second of each write. So a
 * restored store names a mark that is gone, or that was restored too and has another number.
 *
 * <p>docs/formats/journal.md describes the files. One thread may ask {@link #isDue} while another replaces the mark.
 */
public final class FolderMarks {
    private static final String PREFIX = ".mark-";

    /** The least time between two replacements for writes, in nanoseconds. */
    private static final long LIFE = 1_000_000_000L;

    private static final long MIXER = 0x9E3779B97F4A7C15L;

    /** Makes the store name a mark, durably. */
    public interface Naming {
        void name(long mark) throws IOException;
    }

    /** Changes the folder, in order with the writes of the store. */
    public interface WriteOrder {
        void perform(StorageVolume.Access change) throws IOException;
    }

    private final StorageVolume folder;
    private final WriteOrder order;
    private final LongSupplier position;
    private final long place;
    private volatile long markedAt = -1;
    private boolean wasDue;
    private long lastDue;

    /**
     * Those of a locked folder.
     *
     * @param position changes with each sync of the store, and is never negative
     */
    public FolderMarks(StorageVolume folder, WriteOrder order, LongSupplier position) {
        this.folder = folder;
        this.order = order;
        this.position = position;
        this.place = folder.place();
    }

    /**
     * Whether a store that names this mark may be a copy. It always may if the platform has neither inodes nor times.
     *
     * @param named in a store from before marks, 0 or the {@linkplain StorageVolume#place place} of its folder
     */
    public boolean isCopy(long named) throws IOException {
        if (!folder.revealsCopies()) {
            return true;
        }
        List<String> marks = names();
        for (String mark : marks) {
            // the next JVM may know a time of birth that this one did not
            if (named == number(mark) || named == number(mark, folder.changedAt(mark))) {
                return false;
            }
        }
        return !marks.isEmpty() || (named != 0 && named != place);
    }

    /** A crash during a replacement leaves two. */
    private List<String> names() throws IOException {
        return folder.list().stream()
                .filter(name -> name.matches("\\" + PREFIX + "\\d{1,18}"))
                .toList();
    }

    private long number(String mark) throws IOException {
        long birth = folder.birthStamp(mark);
        return number(mark, birth == 0 ? folder.changedAt(mark) : birth);
    }

    private long number(String mark, long stamp) {
        return (((place + mark.hashCode()) * MIXER) + stamp) * MIXER;
    }

    /** Whether the store has written since it named its mark, or has not named one in this start. */
    public boolean isStale() {
        return position.getAsLong() != markedAt;
    }

    /** Whether the caller is to replace the mark now. It is told so at most once a second. */
    public boolean isDue(long now) {
        if (!isStale() || (wasDue && now - lastDue < LIFE)) {
            return false;
        }
        wasDue = true;
        lastDue = now;
        return true;
    }

    /** Replaces the mark. At each moment, the folder has the one that the store names. */
    public void replace(Naming store) throws IOException {
        List<String> old = names();
        long last = old.stream()
                .mapToLong(name -> Long.parseLong(name.substring(PREFIX.length())))
                .max()
                .orElse(0);
        String mark = PREFIX + (last + 1);
        folder.create(mark).close();
        order.perform(folder::sync);
        store.name(number(mark));
        markedAt = position.getAsLong();
        order.perform(() -> {
            for (String each : old) {
                retire(each);
            }
        });
    }

    /** A backup may have a hard link to the mark. The write changes its number there too. */
    private void retire(String mark) throws IOException {
        try (StorageVolume.File file = folder.open(mark)) {
            file.write(0, ByteBuffer.allocate(1));
        } catch (NoSuchFileException e) {
            // the operator has deleted it
        }
        folder.delete(mark);
    }
}
