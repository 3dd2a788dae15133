package dev.earshot.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
@NullMarked
class FolderMarksTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final AtomicLong stored = new AtomicLong();
    private final AtomicLong position = new AtomicLong();
    private final Path folder;
    private final FolderMarks marks;

    FolderMarksTest(@TempDir Path folder) {
        this.folder = folder;
        this.marks = marksOf(folder);
    }

    private FolderMarks marksOf(Path path) {
        return new FolderMarks(StorageVolume.of(path), StorageVolume.Access::run, position::get);
    }

    @Test
    void the_mark_that_a_backup_names_is_gone_a_second_after_the_next_write() throws IOException {
        assertThat(marks.isDue(0)).isTrue();
        marks.replace(stored::set);
        long inBackup = stored.get();
        position.incrementAndGet();

        assertThat(marks.isDue(SECOND - 1)).isFalse();
        assertThat(marks.isDue(SECOND)).isTrue();
        marks.replace(stored::set);

        assertThat(marks.isCopy(inBackup)).isTrue();
        assertThat(marks.isCopy(stored.get())).isFalse();
        assertThat(marks.isDue(100 * SECOND)).as("without a further write").isFalse();
    }

    @Test
    void a_crash_during_the_sync_leaves_both_marks_that_the_store_may_name() throws IOException {
        marks.replace(stored::set);
        long before = stored.get();

        assertThatIOException()
                .isThrownBy(() -> marks.replace(mark -> {
                    stored.set(mark);
                    throw new IOException("the power failed");
                }));

        assertThat(marks.isCopy(before)).isFalse();
        assertThat(marks.isCopy(stored.get())).isFalse();
    }

    /** No frozen file can show this, since its inodes are part of the number. */
    @Test
    void the_mark_of_a_journal_of_0_10_0_is_accepted_only_in_its_own_folder(@TempDir Path other) throws IOException {
        StorageVolume volume = StorageVolume.of(folder);
        String name = ".mark-17";
        Files.createFile(folder.resolve(name));
        Files.createFile(other.resolve(name));
        long mixer = 0x9E3779B97F4A7C15L;
        long named = (((volume.place() + name.hashCode()) * mixer) + volume.changedAt(name)) * mixer;

        assertThat(marks.isCopy(named)).isFalse();
        assertThat(marksOf(other).isCopy(named)).isTrue();
    }

    @Test
    void a_store_that_names_its_place_or_nothing_is_accepted_until_its_folder_has_a_mark(@TempDir Path other)
            throws IOException {
        long place = StorageVolume.of(folder).place();

        assertThat(marks.isCopy(place)).isFalse();
        assertThat(marks.isCopy(0)).isFalse();
        assertThat(marksOf(other).isCopy(place)).isTrue();

        marks.replace(stored::set);
        assertThat(marks.isCopy(place)).isTrue();
        assertThat(marks.isCopy(0)).isTrue();
    }

    @Test
    void without_inodes_each_start_counts_as_a_copy() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
            assertThat(marksOf(Files.createDirectory(zip.getPath("/p0"))).isCopy(0))
                    .isTrue();
        }
    }
}
