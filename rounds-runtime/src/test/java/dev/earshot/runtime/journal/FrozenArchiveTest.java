package dev.earshot.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.member.ResultStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A journal of format 5 is read with its archive. The folder is frozen. Group 0 has decided the instances 1 to 600, and has
 * given up those to 20. Group 1 has decided every seventh.
 */
class FrozenArchiveTest {
    @TempDir
    Path folder;

    private void unpack() throws IOException {
        try (var zip = new ZipInputStream(getClass().getResourceAsStream("/journal/format-5.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, folder.resolve(entry.getName()));
            }
        }
    }

    @Test
    void all_results_are_read_and_outlast_further_checkpoints() throws IOException {
        unpack();

        for (int start = 0; start < 3; start++) {
            try (FileDisk disk = new FileDisk(folder)) {
                JournalFile<?> journal = FrozenAliasesTest.open(disk, ResultStore.ALL);

                assertThat(journal.results(0).inMemory()).isLessThan(200);
                for (int i = 1; i <= 600; i++) {
                    assertThat(journal.results(0).get(i)).isEqualTo(i > 20 ? 10 * i : null);
                    assertThat(journal.results(1).get(i)).isEqualTo(i % 7 == 0 ? 10 * i + 1 : null);
                }
                journal.keep();
            }
        }
    }

    @Test
    void a_report_counts_them_without_the_classes_and_finds_a_flipped_bit() throws IOException {
        unpack();
        JournalReport sound = JournalReport.of(folder.resolve("journal"), identity -> Optional.empty(), 3);
        assertThat(sound.verdict()).isEqualTo(JournalReport.Verdict.SOUND);
        assertThat(sound.results(0).count()).isEqualTo(580);
        assertThat(sound.results(1).highest()).containsOnlyKeys(581L, 588L, 595L);

        byte[] results = Files.readAllBytes(folder.resolve("results"));
        for (int block = 2 * 4096; block < results.length; block += 4096) {
            results[block + 700] ^= 1;
        }
        Files.write(folder.resolve("results"), results);
        JournalReport damaged = JournalReport.of(folder.resolve("journal"), identity -> Optional.empty(), 3);

        assertThat(damaged.verdict()).isEqualTo(JournalReport.Verdict.DAMAGED);
        assertThat(damaged.problem()).contains("the file results in " + folder + " is damaged");
    }
}
