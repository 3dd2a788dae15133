package dev.earshot.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SectorLogTest {
    private static final List<String> RECORDS = List.of("c".repeat(1500), "a", "b".repeat(600));

    private static SectorLog written(Disk disk) throws IOException {
        SectorLog log = new SectorLog(disk);
        log.replay((record, offset) -> {});
        for (String record : RECORDS) {
            append(log, record);
        }
        return log;
    }

    private static void append(SectorLog log, String record) throws IOException {
        byte[] bytes = record.getBytes(StandardCharsets.US_ASCII);
        log.append(bytes, () -> bytes);
    }

    private static List<String> read(Disk disk) throws IOException {
        List<String> records = new ArrayList<>();
        new SectorLog(disk).replay((record, offset) -> records.add(new String(record, StandardCharsets.US_ASCII)));
        return records;
    }

    @Test
    void a_flipped_bit_in_any_byte_is_an_error_with_its_sector() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        written(disk);
        assertThat(read(disk)).isEqualTo(RECORDS);

        for (int at = disk.read().orElseThrow().length - 1; at >= 0; at--) {
            disk.flip(8 * at + at % 8);
            assertThatThrownBy(() -> read(disk))
                    .hasMessage("the journal in memory is damaged at offset " + at / 512 * 512
                            + ": the checksum of a sector is wrong; move it away, and the process joins as a new one;"
                            + " do not put an older copy in its place");
            disk.flip(8 * at + at % 8);
        }
    }

    @Test
    void a_torn_record_is_there_whole_or_not_at_all() throws IOException {
        for (int arriving = 0; arriving < 8; arriving++) {
            MemoryDisk disk = new MemoryDisk();
            SectorLog log = written(disk);
            AtomicInteger bits = new AtomicInteger(arriving);
            disk.fail(0, () -> bits.getAndUpdate(it -> it / 2) % 2 == 1);

            assertThatThrownBy(() -> append(log, "t".repeat(1200))).isInstanceOf(IOException.class);

            assertThat(read(disk)).containsAll(RECORDS).hasSize(arriving == 7 ? 4 : 3);
        }
    }

    @Test
    void a_blank_sector_before_the_last_record_is_damage() throws IOException {
        for (int sector = 0; sector < 5; sector++) {
            MemoryDisk disk = new MemoryDisk();
            written(disk);
            disk.write(sector * 512, new byte[512]);

            assertThatThrownBy(() -> read(disk)).hasMessageContaining("is damaged at offset");
        }
    }

    @Test
    void a_file_that_was_cut_is_damaged() throws IOException {
        for (int length : new int[] {0, 100, 512, 2048, 2560, 6143}) {
            MemoryDisk disk = new MemoryDisk();
            written(disk);
            disk.replace(disk.read().orElseThrow(), length);

            assertThatThrownBy(() -> read(disk)).hasMessageContaining("is damaged at offset");
        }
    }

    @Test
    void a_file_has_the_bytes_of_its_twin_and_one_user_at_a_time(@TempDir Path folder) throws IOException {
        MemoryDisk twin = new MemoryDisk();
        Path own = folder.resolve("a/b");
        try (FileDisk disk = new FileDisk(own);
                FileDisk second = new FileDisk(own)) {
            for (SectorLog log : List.of(written(disk), written(twin))) {
                for (int i = 0; i < 100; i++) {
                    append(log, "record " + i);
                }
            }

            assertThatThrownBy(second::read)
                    .hasMessage("the journal " + own.resolve("journal")
                            + " is locked by a process that is running; stop that one first");
        }
        try (FileDisk disk = new FileDisk(own)) {
            assertThat(disk.read().orElseThrow()).isEqualTo(twin.read().orElseThrow());
        }
        assertThat(read(twin)).endsWith("record 99").doesNotContain("record 0");
    }

    @Test
    void a_sound_sector_of_another_file_is_damage() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        MemoryDisk other = new MemoryDisk();
        written(disk);
        SectorLog log = new SectorLog(other);
        append(log, "d".repeat(1500));
        append(log, "x");

        disk.write(2048, Arrays.copyOfRange(other.read().orElseThrow(), 2048, 2560));

        assertThatThrownBy(() -> read(disk)).hasMessageContaining("at offset 2048: a sector is of another file");
    }
}
