package dev.earshot.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.member.ArchivedResults;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultArchiveTest {
    private static final int GROUPS = 3;
    private static final int BLOCK = 4096;

    @TempDir
    Path folder;

    private byte[] checkpoint = {};

    private ObservedFolder.Observer observer = method -> {};
    private ResultArchive archive;

    @AfterEach
    void close() throws IOException {
        if (archive != null) {
            archive.close();
        }
    }

    private ResultArchive open() throws IOException {
        close();
        archive = new ResultArchive(
                ObservedFolder.of(StorageVolume.of(folder), method -> observer.before(method)),
                result -> result.toString().getBytes(StandardCharsets.UTF_8),
                bytes -> new String(bytes, StandardCharsets.UTF_8));
        archive.open(checkpoint);
        return archive;
    }

    private void checkpoint() throws IOException {
        checkpoint = archive.commit();
        archive.applying().run();
    }

    private static void assertSame(NavigableMap<Long, Object> expected, ArchivedResults actual, long number) {
        Long next = expected.ceilingKey(number);
        assertThat(actual.size()).isEqualTo(expected.size());
        assertThat(actual.get(number)).isEqualTo(expected.get(number));
        assertThat(actual.ceiling(number)).isEqualTo(next == null ? OptionalLong.empty() : OptionalLong.of(next));
        if (next != null) {
            long last = next;
            while (expected.containsKey(last + 1)) {
                last++;
            }
            assertThat(actual.lastOfRun(next)).isEqualTo(last);
        }
    }

    @Tag("medium")
    @Test
    void it_is_a_sorted_map_for_each_group_as_of_the_last_checkpoint() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        List<NavigableMap<Long, Object>> stored =
                new ArrayList<>(List.of(new TreeMap<>(), new TreeMap<>(), new TreeMap<>()));
        for (int start = 0; start < 200; start++) {
            int group = random.nextInt(GROUPS);
            ArchivedResults actual = open().of(group);
            NavigableMap<Long, Object> expected = new TreeMap<>(stored.get(group));
            for (int step = random.nextInt(12); step > 0; step--) {
                long first = random.nextLong(1, 3000);
                boolean adds = random.nextInt(3) > 0;
                for (long i = first + random.nextInt(400); i >= first; i--) {
                    if (adds && expected.putIfAbsent(i, "result " + start + i) == null) {
                        actual.add(i, expected.get(i));
                    } else if (!adds && expected.remove(i) != null) {
                        actual.remove(i);
                    }
                }
                if (random.nextBoolean()) {
                    checkpoint();
                    stored.set(group, new TreeMap<>(expected));
                }
                random.longs(10, 1, 3500).forEach(number -> assertSame(expected, actual, number));
            }
        }
    }

    @Tag("medium")
    @Test
    void the_space_of_removed_results_is_used_again() throws IOException {
        ArchivedResults results = open().of(0);
        for (long i = 1; i <= 60_000; i++) {
            results.add(i, "x".repeat(100));
            if (i > 2000) {
                results.remove(i - 2000);
            }
            if (i % 1000 == 0) {
                checkpoint();
            }
        }

        assertThat(Files.size(folder.resolve("results"))).isLessThan(60_000 * 100 / 3);
    }

    private static String result(String text, long instance) {
        return text + instance % 10;
    }

    /** Adds the results from first to last, and returns the file with them. */
    private byte[] store(String text, long first, long last) throws IOException {
        ArchivedResults results = open().of(0);
        for (long i = first; i <= last; i++) {
            results.add(i, result(text, i));
        }
        checkpoint();
        checkpoint();
        return Files.readAllBytes(folder.resolve("results"));
    }

    private static void assertAll(ArchivedResults results, String text, long count) {
        assertThat(results.size()).isEqualTo(count);
        for (long i = 1; i <= count; i++) {
            assertThat(results.ceiling(i)).hasValue(i);
            assertThat(results.get(i)).isEqualTo(result(text, i));
        }
    }

    /** The file gives all results, or is called damaged. */
    private boolean isRefused(byte[] file, String text, long count) throws IOException {
        Files.write(folder.resolve("results"), file);
        try {
            assertAll(open().of(0), text, count);
            return false;
        } catch (RefusedException e) {
            assertThat(e).hasMessageContaining(" is damaged: ");
            return true;
        }
    }

    @Tag("medium")
    @Test
    void each_flipped_bit_of_a_file_without_dead_blocks_is_found() throws IOException {
        byte[] sound = store("result ", 1, 300);

        for (int at = 0; at < sound.length; at += sound[at] == 0 ? 101 : 13) {
            byte[] damaged = sound.clone();
            damaged[at] ^= (byte) (1 << at % 8);
            assertThat(isRefused(damaged, "result ", 300)).as("offset %d", at).isTrue();
        }
    }

    @Tag("medium")
    @Test
    void a_block_that_is_stale_misplaced_or_foreign_gives_no_wrong_result() throws IOException {
        String text = "a".repeat(3 * BLOCK);
        byte[] foreign = store("b".repeat(3 * BLOCK), 1, 6);
        Files.delete(folder.resolve("results"));
        checkpoint = new byte[0];
        byte[] stale = store(text, 1, 6);
        byte[] sound = store(text, 7, 8);
        byte[] shifted = Arrays.copyOfRange(sound, BLOCK, sound.length);

        for (byte[] other : List.of(foreign, stale, shifted)) {
            assertThat(isRefused(Arrays.copyOf(other, sound.length), text, 8)).isTrue();
            int refused = 0;
            for (int at = 0; at < other.length; at += BLOCK) {
                byte[] mixed = sound.clone();
                System.arraycopy(other, at, mixed, at, BLOCK);
                refused += isRefused(mixed, text, 8) ? 1 : 0;
            }
            assertThat(refused).isPositive();
        }
        assertThat(isRefused(sound, text, 8)).isFalse();
    }

    @Tag("medium")
    @Test
    void a_file_grows_and_shrinks_across_tables_of_checksums() throws IOException {
        String text = "x".repeat(100_000);
        int grown = store(text, 1, 130).length;
        ArchivedResults results = open().of(0);
        assertAll(results, text, 130);

        for (long i = 130; i > 2; i--) {
            results.remove(i);
            checkpoint();
        }

        assertThat(grown).isGreaterThan(12 << 20);
        assertAll(open().of(0), text, 2);
        var unused = store(text, 3, 130);
        assertAll(open().of(0), text, 130);
    }

    @Test
    void a_read_needs_no_free_descriptor() throws IOException {
        var unused = store("result ", 1, 3000);
        ArchivedResults results = open().of(0);

        observer = method -> {
            if (List.of("open", "list").contains(method)) {
                throw new FileSystemException("results", null, "Too many open files");
            }
        };

        assertAll(results, "result ", 3000);
        assertThatThrownBy(this::open)
                .hasMessage("the file results in " + folder + " cannot be read: results: Too many open files;"
                        + " keep the folder, and start again when that has passed");
    }

    @Test
    void an_interrupt_fails_no_read_and_no_commit_and_stays_set() throws IOException {
        var unused = store("result ", 1, 3000);
        AtomicInteger reads = new AtomicInteger();
        observer = method -> {
            if (method.equals("read") && reads.incrementAndGet() % 2 == 1) {
                Thread.currentThread().interrupt();
                throw new ClosedByInterruptException();
            }
        };

        try {
            ArchivedResults results = open().of(0);
            assertAll(results, "result ", 3000);
            for (long i = 3000; i > 100; i--) {
                results.remove(i);
                if (i % 500 == 1) {
                    checkpoint();
                }
            }
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void an_error_of_the_device_is_no_damage_wherever_the_store_meets_it() throws IOException {
        var unused = store("result ", 1, 100);
        unused = store("result ", 101, 200);
        AtomicInteger left = new AtomicInteger();
        observer = method -> {
            if (method.equals("read") && left.decrementAndGet() == 0) {
                throw new IOException("Input/output error");
            }
        };
        assertAll(open().of(0), "result ", 200);

        for (int failing = -left.get(); failing > 0; failing--) {
            left.set(failing);
            assertThatThrownBy(() -> assertAll(open().of(0), "result ", 200))
                    .hasMessageContaining("cannot be read: Input/output error; keep the folder");
        }
    }
}
