package dev.earshot.log.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.data.LogBatch;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random work on a store, ended at a random change of its volume, and compared with a list of what was appended. */
class StoreCrashTest {
    private static final List<String> LOGS = List.of("a", "b", "seldom");

    @Test
    void a_crash_leaves_a_prefix_with_all_that_was_synced_or_recovered() {
        seeds(0, 30, volume -> volume);
    }

    @Test
    @Tag("heavy")
    void so_it_does_with_many_seeds() {
        seeds(30, 3000, volume -> volume);
    }

    @Test
    @Tag("slow")
    void so_does_a_failure_at_any_change_and_a_power_cut_at_any_change_of_the_next_start() throws IOException {
        long seed = 0;
        for (int first = 0; first < 50; first++) {
            for (int second = 0; second < 14; second++) {
                for (int i = 0; i < 8; i++) {
                    try {
                        new Run(++seed, volume -> volume).twoFaults(first, second);
                    } catch (AssertionError | UncheckedIOException e) {
                        throw new AssertionError("seed " + seed, e);
                    }
                }
            }
        }
    }

    @Test
    void the_check_catches_a_volume_that_does_not_sync_its_folder() {
        assertThatThrownBy(() -> seeds(0, 30, volume -> new Lying(volume, "folder")))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void the_check_catches_each_kind_of_file_that_is_not_forced() {
        for (String kind : List.of("segment", "meta", "draft")) {
            assertThatThrownBy(() -> seeds(0, 30, volume -> new Lying(volume, kind)), kind)
                    .isInstanceOf(AssertionError.class);
        }
    }

    private static void seeds(int from, int to, UnaryOperator<StorageVolume> fault) {
        for (int seed = from; seed < to; seed++) {
            try {
                new Run(seed, fault).lives();
            } catch (AssertionError | IOException | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private record Appended(int log, long slot, String text) {}

    private static final class Run {
        private final SplittableRandom random;
        private final SimulatedVolume disk;
        private final StorageVolume volume;
        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private final List<Appended> appended = new ArrayList<>();
        private final long[] slots = new long[LOGS.size()];
        private final long[] snapshots = new long[LOGS.size()];
        private int durable;

        Run(long seed, UnaryOperator<StorageVolume> fault) {
            random = new SplittableRandom(seed);
            disk = new SimulatedVolume(seed);
            volume = fault.apply(disk);
        }

        void lives() throws IOException {
            for (int life = 0; life < 8; life++) {
                int changes = random.nextInt(random.nextBoolean() ? 20 : 120);
                switch (random.nextInt(6)) {
                    case 0 -> disk.capacity(disk.used() + 1000L * changes);
                    case 1 -> disk.failOnceAfter(changes);
                    default -> disk.failAfter(changes);
                }
                live();
                disk.heal();
            }
            open().close();
            String flipped = disk.flipBit();
            try (DiskStore store = open()) {
                compare(store);
            } catch (IOException | UncheckedIOException e) {
                assertThat(e).hasMessageContaining("is damaged: " + flipped + " at offset");
            }
        }

        void twoFaults(int first, int second) throws IOException {
            DiskStore store = Samples.open(volume, Samples.SEGMENT);
            disk.failAfter(first);
            try {
                for (int slot = 1; slot <= 8; slot++) {
                    WalEntry entry = Samples.chosen(slot, 600);
                    appended.add(new Appended(0, slot, Samples.text(entry)));
                    Samples.sync(store, "a", entry);
                    durable = (int) store.synced();
                    if (slot % 4 == 0) {
                        Samples.snapshot(store, "a", slot - 1, 100);
                        snapshots[0] = slot - 1L;
                    }
                }
            } catch (IOException | UncheckedIOException e) {
                expected(e);
            }
            disk.kill();
            disk.failAfter(second);
            try {
                compare(open());
            } catch (UncheckedIOException e) {
                expected(e);
            }
            disk.crash();
            disk.heal();
            compare(open());
        }

        private DiskStore open() {
            return DiskStore.open(volume, "p0", Samples.IDENTITY, () -> 42, tasks::add, () -> {}, 2L * Samples.SEGMENT);
        }

        private void live() throws IOException {
            DiskStore store;
            try {
                store = open();
            } catch (UncheckedIOException e) {
                expected(e);
                end();
                return;
            }
            compare(store);
            try {
                work(store);
            } catch (IOException | UncheckedIOException e) {
                expected(e);
            }
            if (random.nextInt(4) == 0) {
                store.close();
            }
            end();
            store.close();
        }

        private static void expected(Exception e) {
            assertThat(e.getMessage()).containsAnyOf("Input/output error", "No space left");
        }

        private void end() {
            if (random.nextBoolean()) {
                disk.crash();
            } else {
                disk.kill();
            }
        }

        private void work(LogStore store) throws IOException {
            int before = appended.size();
            for (int steps = random.nextInt(random.nextBoolean() ? 5 : 200); steps > 0; steps--) {
                int log = random.nextInt(20) == 0 ? 2 : random.nextInt(2);
                int choice = random.nextInt(20);
                if (choice < 9) {
                    append(store, log);
                } else if (choice < 14) {
                    store.sync();
                } else if (choice < 19 && !tasks.isEmpty()) {
                    tasks.remove().run();
                } else if (choice == 19 && slots[log] > 0) {
                    long slot = 1 + random.nextLong(slots[log]);
                    Samples.snapshot(store, LOGS.get(log), slot, 100);
                    snapshots[log] = Math.max(slot, snapshots[log]);
                }
                durable = before + (int) store.synced();
            }
        }

        private void append(LogStore store, int log) {
            long slot = slots[log] + 1;
            LogBatch value = Samples.batch(slot, (int) (slot % 3 * 2500) + random.nextInt(2));
            WalEntry entry =
                    random.nextBoolean() ? Samples.voted(slot, value, value) : new WalEntry.Chosen(++slots[log], value);
            store.append(LOGS.get(log), entry);
            appended.add(new Appended(log, slot, Samples.text(entry)));
        }

        private void compare(LogStore store) throws IOException {
            List<Deque<String>> found = new ArrayList<>();
            for (int log = 0; log < LOGS.size(); log++) {
                found.add(new ArrayDeque<>(Samples.texts(store.recover(LOGS.get(log)))));
                try (LogStore.Snapshot snapshot = store.snapshot(LOGS.get(log))) {
                    long slot = snapshot == null ? 0 : snapshot.slot();
                    assertThat(slot).isGreaterThanOrEqualTo(snapshots[log]);
                    snapshots[log] = slot;
                    if (snapshot != null) {
                        assertThat(snapshot.content().readAllBytes()).isEqualTo(Samples.bytes(slot, 100));
                    }
                }
            }
            int kept = 0;
            for (Appended entry : appended) {
                Deque<String> rest = found.get(entry.log());
                if (entry.slot() > snapshots[entry.log()]
                        && !(entry.text().equals(rest.peek()) && rest.poll() != null)) {
                    break;
                }
                kept++;
            }
            assertThat(found.stream().flatMap(Deque::stream).toList())
                    .as("beyond a prefix")
                    .isEmpty();
            assertThat(kept).isGreaterThanOrEqualTo(durable);
            appended.subList(kept, appended.size()).clear();
            durable = kept;
        }
    }

    /** A volume that only pretends to sync its folder, or the files whose names begin so. */
    private record Lying(StorageVolume volume, String about) implements StorageVolume {
        @Override
        public boolean lock() throws IOException {
            return volume.lock();
        }

        @Override
        public List<String> list() throws IOException {
            return volume.list();
        }

        @Override
        public File create(String name) throws IOException {
            return name.startsWith(about) ? new Unforced(volume.create(name)) : volume.create(name);
        }

        @Override
        public File open(String name) throws IOException {
            return volume.open(name);
        }

        @Override
        public void rename(String from, String to) throws IOException {
            volume.rename(from, to);
        }

        @Override
        public void delete(String name) throws IOException {
            volume.delete(name);
        }

        @Override
        public void sync() throws IOException {
            if (!about.equals("folder")) {
                volume.sync();
            }
        }

        @Override
        public void close() throws IOException {
            volume.close();
        }
    }

    private record Unforced(StorageVolume.File file) implements StorageVolume.File {
        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void read(long position, ByteBuffer into) throws IOException {
            file.read(position, into);
        }

        @Override
        public void write(long position, ByteBuffer bytes) throws IOException {
            file.write(position, bytes);
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public void force() {}

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
