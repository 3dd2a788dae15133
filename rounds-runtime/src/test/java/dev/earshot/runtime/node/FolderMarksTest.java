package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.earshot.runtime.journal.FileDisk;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderMarksTest {
    private final AtomicLong stored = new AtomicLong();
    private final FolderMarks marks;

    FolderMarksTest(@TempDir Path folder) {
        FileDisk disk = new FileDisk(folder);
        marks = new FolderMarks(disk, disk.folder().orElseThrow(), 0);
        marks.replace(0, 0, stored::set);
    }

    @Test
    void the_mark_that_a_backup_names_is_gone_after_ten_seconds() {
        long inBackup = stored.get();
        long later = TimeUnit.SECONDS.toNanos(10);

        assertThat(marks.isDue(later - 1)).isFalse();
        assertThat(marks.isDue(later)).isTrue();
        marks.replace(later, 1, stored::set);

        assertThat(marks.found()).containsExactly(stored.get()).doesNotContain(inBackup);
    }

    @Test
    void a_crash_during_the_sync_leaves_both_marks_that_the_journal_may_name() {
        long before = stored.get();

        assertThatIllegalStateException()
                .isThrownBy(() -> marks.replace(0, 1, mark -> {
                    stored.set(mark);
                    throw new IllegalStateException("the power failed");
                }));

        assertThat(marks.found()).containsExactlyInAnyOrder(before, stored.get());
    }
}
