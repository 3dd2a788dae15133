package dev.earshot.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.member.ArchivedResults;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultArchiveTest {
    private static final int GROUPS = 3;

    @TempDir
    Path folder;

    private byte[] checkpoint = {};

    private ResultArchive open() {
        ResultArchive archive = new ResultArchive(
                StorageVolume.of(folder),
                result -> result.toString().getBytes(StandardCharsets.UTF_8),
                bytes -> new String(bytes, StandardCharsets.UTF_8));
        archive.open(checkpoint);
        return archive;
    }

    private void checkpoint(ResultArchive archive) throws IOException {
        checkpoint = archive.commit();
        archive.apply();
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
            ResultArchive archive = open();
            int group = random.nextInt(GROUPS);
            ArchivedResults actual = archive.of(group);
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
                    checkpoint(archive);
                    stored.set(group, new TreeMap<>(expected));
                }
                random.longs(10, 1, 3500).forEach(number -> assertSame(expected, actual, number));
            }
        }
    }

    @Tag("medium")
    @Test
    void the_space_of_removed_results_is_used_again() throws IOException {
        ResultArchive archive = open();
        ArchivedResults results = archive.of(0);
        for (long i = 1; i <= 60_000; i++) {
            results.add(i, "x".repeat(100));
            if (i > 2000) {
                results.remove(i - 2000);
            }
            if (i % 1000 == 0) {
                checkpoint(archive);
            }
        }

        assertThat(Files.size(folder.resolve("results"))).isLessThan(60_000 * 100 / 3);
    }

    @Tag("medium")
    @Test
    void a_flipped_bit_never_gives_another_result() throws IOException {
        ResultArchive archive = open();
        ArchivedResults written = archive.of(0);
        for (long i = 1; i <= 300; i++) {
            written.add(i, "result " + i);
        }
        checkpoint(archive);
        checkpoint(archive);
        byte[] sound = Files.readAllBytes(folder.resolve("results"));
        int refused = 0;

        for (int at = 0; at < sound.length; at += sound[at] == 0 ? 101 : 13) {
            byte[] damaged = sound.clone();
            damaged[at] ^= (byte) (1 << at % 8);
            Files.write(folder.resolve("results"), damaged);
            try {
                ArchivedResults read = open().of(0);
                for (long i = 1; i <= 300; i++) {
                    assertThat(read.get(i)).isIn("result " + i, null);
                }
            } catch (RefusedException e) {
                refused++;
            }
        }

        assertThat(refused).isGreaterThan(100);
    }
}
