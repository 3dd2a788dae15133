package dev.earshot.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.journal.JournalReport.Verdict;
import dev.earshot.runtime.member.ResultStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Journals of formats 5 and 6 are read with their archives. The folders are frozen. Group 0 has decided the instances 1 to
 * 600, and has given up those to 20. Group 1 has decided every seventh.
 */
class FrozenArchiveTest {
    @TempDir
    Path folder;

    private void unpack(int format) throws IOException {
        unpack("format-" + format + ".zip", folder);
    }

    static void unpack(String name, Path folder) throws IOException {
        try (var zip = new ZipInputStream(FrozenArchiveTest.class.getResourceAsStream("/journal/" + name))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, folder.resolve(entry.getName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private JournalReport report() {
        return JournalReport.of(folder.resolve("journal"), identity -> Optional.empty(), 3);
    }

    private static void assertAll(JournalFile<?> journal) {
        assertThat(journal.results(0).inMemory()).isLessThan(200);
        for (int i = 1; i <= 600; i++) {
            assertThat(journal.results(0).get(i)).isEqualTo(i > 20 ? 10 * i : null);
            assertThat(journal.results(1).get(i)).isEqualTo(i % 7 == 0 ? 10 * i + 1 : null);
        }
    }

    private void start(ObservedFolder.Observer observer) {
        try (Disk disk = ObservedFolder.of(new FileDisk(folder), observer)) {
            JournalFile<?> journal = FrozenAliasesTest.open(disk, ResultStore.ALL);
            assertAll(journal);
            journal.keep();
            assertAll(journal);
        }
    }

    private void assertSound() {
        JournalReport report = report();
        assertThat(report.verdict()).as(report.problem()).isEqualTo(Verdict.SOUND);
        assertThat(report.results(0).count()).isEqualTo(580);
        assertThat(report.results(1).count()).isEqualTo(85);
        assertThat(report.results(1).highest()).containsOnlyKeys(581L, 588L, 595L);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6})
    void all_results_are_read_and_outlast_further_checkpoints(int format) throws IOException {
        unpack(format);

        for (int start = 0; start < 3; start++) {
            start(method -> {});

            assertSound();
            assertThat(report().contents().orElseThrow().format()).isEqualTo(SectorLayout.FORMAT);
            assertThat(folder.resolve("results.next")).doesNotExist();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6})
    void a_report_counts_them_without_the_classes_and_finds_a_flipped_bit(int format) throws IOException {
        unpack(format);
        byte[] results = Files.readAllBytes(folder.resolve("results"));
        assertSound();
        assertThat(folder.resolve("results")).hasBinaryContent(results);
        assertThat(folder.resolve("results.next")).doesNotExist();

        for (int block = 2 * 4096; block < results.length; block += 4096) {
            results[block + 700] ^= 1;
        }
        Files.write(folder.resolve("results"), results);

        assertThat(report().verdict()).isEqualTo(Verdict.DAMAGED);
        assertThat(report().problem()).contains("the file results in " + folder + " is damaged");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_rewriting_outlasts_a_full_disk_or_a_kill_at_each_step(boolean isKilled) throws IOException {
        List<String> changes = List.of("create", "write", "truncate", "force", "sync", "replace", "rename", "delete");
        unpack(5);
        AtomicInteger steps = new AtomicInteger();
        start(method -> steps.addAndGet(changes.contains(method) ? 1 : 0));

        for (int failing = 1; failing <= steps.get(); failing++) {
            unpack(5);
            AtomicInteger left = new AtomicInteger(failing);
            ObservedFolder.Observer observer = method -> {
                if (changes.contains(method) && left.decrementAndGet() <= 0 && (isKilled || left.get() == 0)) {
                    throw new IOException("No space left on device");
                }
            };

            assertThatThrownBy(() -> start(observer))
                    .hasMessageContaining("No space left on device")
                    .hasMessageNotContaining("damaged");
            assertSound();
            start(method -> {});
            assertSound();
            assertThat(folder.resolve("results.next")).doesNotExist();
        }
    }
}
