package dev.earshot.runtime.node;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Ties a journal to an empty file beside it, its mark, which is replaced again and again. A restored journal names a mark
 * that is gone, or that was restored too and so has another time of change.
 */
@NullMarked
final class FolderMarks {
    private static final String PREFIX = ".mark-";

    /** A mark is replaced before the first sync that comes so many nanoseconds after it. */
    private static final long LIFE = 10_000_000_000L;

    private static final long MIXER = 0x9E3779B97F4A7C15L;

    private final Disk disk;
    private final StorageVolume folder;
    private final long place;
    private long due;

    FolderMarks(Disk disk, StorageVolume folder, long now) {
        this.disk = disk;
        this.folder = folder;
        this.place = folder.place();
        this.due = now;
    }

    /** The numbers of the marks in the folder. A crash during a replacement leaves two. */
    Set<Long> found() {
        try {
            Set<Long> numbers = new HashSet<>();
            for (String name : names()) {
                numbers.add(number(name));
            }
            return numbers;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private List<String> names() throws IOException {
        return folder.list().stream().filter(name -> name.startsWith(PREFIX)).toList();
    }

    private long number(String name) throws IOException {
        return (((place + name.hashCode()) * MIXER) + folder.changedAt(name)) * MIXER;
    }

    boolean isDue(long now) {
        return now - due >= 0;
    }

    /**
     * Replaces the mark.
     *
     * @param position of the journal, which no mark that it names was made at
     * @param store writes the number of the new mark to the journal, and syncs that
     */
    void replace(long now, long position, LongConsumer store) {
        String name = PREFIX + position;
        try {
            folder.delete(name);
            List<String> old = names();
            folder.create(name).close();
            disk.perform(folder::sync);
            store.accept(number(name));
            disk.perform(() -> {
                for (String each : old) {
                    folder.delete(each);
                }
            });
        } catch (IOException e) {
            throw failure(e);
        }
        due = now + LIFE;
    }

    private RefusedException failure(IOException e) {
        return new RefusedException("the folder of the journal " + disk + " cannot be used: " + e.getMessage()
                + "; restart the process when the disk works and has room");
    }
}
