package dev.earshot.log.store;

import static dev.earshot.log.store.Samples.IDENTITY;
import static dev.earshot.log.store.Samples.SEGMENT;
import static dev.earshot.log.store.Samples.chosen;
import static dev.earshot.log.store.Samples.open;
import static dev.earshot.log.store.Samples.sync;
import static dev.earshot.log.store.Samples.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.data.LogBatch;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskStoreTest {
    private final SimulatedVolume volume = new SimulatedVolume(1);
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private int notified;

    private DiskStore deferred() {
        return DiskStore.open(volume, "p0", IDENTITY, () -> 0, tasks::add, () -> notified++, 1 << 20);
    }

    @Test
    void one_task_syncs_the_entries_of_all_logs() {
        DiskStore store = deferred();
        long before = volume.operations();

        for (int log = 1; log <= 1000; log++) {
            assertThat(store.append("log " + log, chosen(1, 10))).isEqualTo(log);
            store.sync();
        }
        assertThat(volume.operations()).isEqualTo(before);
        assertThat(store.synced()).isZero();
        tasks.remove().run();
        store.sync();

        assertThat(store.synced()).isEqualTo(1000);
        assertThat(tasks).isEmpty();
        assertThat(notified).isEqualTo(1);
        assertThat(store.disk()).isNotZero();
    }

    @Test
    void an_append_waits_for_the_disk_when_too_much_is_unsynced() {
        DiskStore store = deferred();
        LogBatch value = Samples.batch(1, 1 << 20);
        int fitting = DiskStore.UNSYNCED >> 20;

        for (int slot = 1; slot <= fitting + 1; slot++) {
            store.append("a", new WalEntry.Chosen(slot, value));
        }

        assertThat(store.synced()).isEqualTo(fitting);
    }

    @Test
    void a_value_is_written_once_across_segments_and_starts() throws IOException {
        LogBatch value = Samples.batch(2, 100_000);
        List<WalEntry> entries =
                List.of(Samples.voted(2, value), Samples.voted(2, value), new WalEntry.Chosen(2, value));
        for (WalEntry entry : entries) {
            try (DiskStore store = open(volume, SEGMENT)) {
                sync(store, "a", entry);
                Samples.snapshot(store, "a", 1, 0);
            }
        }

        assertThat(volume.written()).isLessThan(200_000);
        try (DiskStore store = open(volume, SEGMENT)) {
            assertThat(texts(store.recover("a"))).isEqualTo(texts(entries));
            assertThat(store.recover("a")).isEmpty();
            Samples.snapshot(store, "a", 2, 0);
        }
        assertThat(volume.used()).isLessThan(10_000);
    }

    @Test
    void small_syncs_seldom_grow_a_file_and_large_ones_are_written_once() {
        DiskStore store = open(volume, 1 << 20);
        assertThat(volume.used()).isLessThan(6000);
        long growing = volume.growingForces();

        for (int slot = 1; slot <= 200; slot++) {
            sync(store, "small", chosen(slot, 100));
        }
        assertThat(volume.growingForces() - growing).isLessThanOrEqualTo(3);

        long written = 0;
        LogBatch value = Samples.batch(1, 1 << 18);
        for (int slot = 1; slot <= 20; slot++) {
            // the store takes a few blocks to notice that they have become large
            written = slot <= 10 ? volume.written() : written;
            sync(store, "large", Samples.voted(slot, value));
            sync(store, "large", new WalEntry.Chosen(slot, value));
        }
        assertThat(volume.written() - written).isBetween(11L << 18, 12L << 18);
    }

    @Test
    void snapshots_of_the_overdue_logs_bound_the_store() throws IOException {
        DiskStore store = open(volume, SEGMENT);
        sync(store, "idle", Samples.FOUNDED);
        assertThat(store.overdue()).isEmpty();

        for (int slot = 1; slot <= 300; slot++) {
            sync(store, "busy", chosen(slot, 100));
            for (String log : store.overdue()) {
                Samples.snapshot(store, log, log.equals("idle") ? 0 : slot, 10);
            }
            assertThat(volume.used()).isLessThan(10L * SEGMENT);
        }

        assertThat(Samples.latest(store, "idle").slot()).isZero();
        long covered = Samples.latest(store, "busy").slot();
        store.close();
        assertThat(open(volume, SEGMENT).recover("busy"))
                .hasSize((int) (300 - covered))
                .allMatch(entry -> entry.slot() > covered);
    }

    @Test
    void a_trim_without_its_snapshot_loses_nothing() {
        try (DiskStore store = open(volume, SEGMENT)) {
            sync(store, "a", chosen(1, SEGMENT));
            sync(store, "a", chosen(2, SEGMENT));
            store.trim("a", 2);
        }

        assertThat(open(volume, SEGMENT).recover("a")).hasSize(2);
    }

    @Test
    void a_failed_write_or_sync_is_never_tried_again() {
        for (int changes = 0; changes < 3; changes++) {
            DiskStore store = deferred();
            volume.failOnceAfter(changes);
            sync(store, "a", chosen(1, 1));
            tasks.remove().run();
            long operations = volume.operations();

            assertThatThrownBy(store::synced).isInstanceOf(UncheckedIOException.class);
            assertThatThrownBy(() -> store.append("a", chosen(2, 1))).isInstanceOf(UncheckedIOException.class);
            store.close();
            assertThat(volume.operations()).isEqualTo(operations);
            assertThat(notified).isGreaterThan(changes);
        }
    }

    @Test
    void a_full_disk_says_so() {
        DiskStore store = open(volume, SEGMENT);
        LogStore.Draft draft = store.draft("a", 1);
        volume.capacity(volume.used());
        String message = "the log store (simulated) failed: No space left on device;"
                + " check that the folder is writable and its disk is healthy and not full, then restart;"
                + " synced data is kept";

        sync(store, "a", chosen(1, 1));
        assertThatThrownBy(store::synced).hasMessage(message);
        assertThatThrownBy(() -> draft.out().write(new byte[100_000])).hasMessage(message);
        volume.heal();
        assertThatThrownBy(draft::commit).hasMessage(message);
        draft.discard();
        assertThat(volume.list()).containsExactly(".mark-1", "meta", "segment-0000000000000001");
    }

    @Test
    void a_draft_that_outlives_its_store_is_not_committed_but_deleted() throws IOException {
        DiskStore store = open(volume, SEGMENT);
        LogStore.Draft draft = store.draft("a", 1);
        draft.out().write(new byte[100_000]);
        LogStore.Draft empty = store.draft("a", 2);
        store.close();
        assertThat(volume.list()).contains("draft-1");

        DiskStore next = open(volume, SEGMENT);

        assertThatThrownBy(empty::commit).isInstanceOf(IOException.class);
        assertThat(next.snapshot("a")).isNull();
        assertThat(volume.list()).containsExactly(".mark-3", "meta", "segment-0000000000000002");
    }

    @Test
    void both_stores_give_back_the_latest_snapshot_in_any_parts() throws IOException {
        for (LogStore store : List.of(new MemoryStore(1), open(volume, SEGMENT))) {
            int slot = 0;
            for (int size : new int[] {0, 1, 65_535, 65_536, 65_537, 140_000}) {
                byte[] content = Samples.bytes(++slot, size);
                CRC32C crc = new CRC32C();
                crc.update(content);
                Samples.snapshot(store, "a", slot, size);
                Samples.snapshot(store, "a", slot - 1, 7);

                try (LogStore.Snapshot snapshot = Samples.latest(store, "a")) {
                    Samples.snapshot(store, "a", ++slot, 7);
                    assertThat(snapshot.size()).isEqualTo(size);
                    assertThat(snapshot.checksum()).isEqualTo((int) crc.getValue());
                    assertThat(snapshot.content().readAllBytes()).isEqualTo(content);
                    assertThat(snapshot.read(size / 3, size - size / 3))
                            .isEqualTo(Arrays.copyOfRange(content, size / 3, size));
                }
            }
        }
        assertThat(volume.list()).hasSize(4);
    }

    @Test
    void logs_of_any_name_are_kept_in_a_real_folder(@TempDir Path parent) throws Exception {
        List<String> logs = List.of("", "../x", "Log", "log", "CON", "\0\n", "\ud800", "?", "\u20ac".repeat(255));
        Path folder = parent.resolve("new/store");
        long disk;
        try (DiskStore store = open(StorageVolume.of(folder), SEGMENT)) {
            disk = store.disk();
            for (String log : logs) {
                Samples.snapshot(store, log, logs.indexOf(log), 1);
                sync(store, log, chosen(10, logs.indexOf(log)));
            }
            assertThatThrownBy(() -> store.append("x".repeat(256), Samples.FOUNDED))
                    .hasMessage("the name of a log has at most 255 characters");
            assertThatThrownBy(() -> open(StorageVolume.of(folder), SEGMENT))
                    .isInstanceOf(RefusedException.class)
                    .hasMessage("the log store " + folder
                            + " is in use by a member that is running; stop that one, or name another folder");
        }

        try (DiskStore store = open(StorageVolume.of(folder), SEGMENT)) {
            assertThat(store.disk()).isEqualTo(disk);
            for (String log : logs) {
                assertThat(texts(store.recover(log))).containsExactly(Samples.text(chosen(10, logs.indexOf(log))));
                try (LogStore.Snapshot snapshot = Samples.latest(store, log)) {
                    assertThat(snapshot.slot()).isEqualTo(logs.indexOf(log));
                }
            }
        }
    }

    @Test
    void a_folder_of_other_files_is_left_as_it_is(@TempDir Path folder) throws IOException {
        Path notes = Files.createFile(folder.resolve("notes.txt"));

        assertThatThrownBy(() -> open(StorageVolume.of(folder), SEGMENT)).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> open(StorageVolume.of(notes), SEGMENT)).hasMessageContaining("NotDirectoryException");
        assertThat(StorageVolume.of(folder).list()).containsExactly("notes.txt");
    }
}
