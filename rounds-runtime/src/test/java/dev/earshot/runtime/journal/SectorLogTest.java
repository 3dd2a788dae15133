package dev.earshot.runtime.journal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SectorLogTest {
    private static final int BLOCK = 4096;
    /** They take the blocks 0 to 2, 3, and 4, of 9. A first record begins with the format. */
    private static final List<String> RECORDS = List.of("\2" + text(8000), "a", text(600));

    private static final int LAST = 4 * BLOCK;
    private static final int END = 5 * BLOCK;

    private static String text(int length) {
        StringBuilder text = new StringBuilder();
        new Random(length).ints(length, 'a', 'z').forEach(text::appendCodePoint);
        return text.toString();
    }

    private static SectorLog written(Disk disk) throws IOException {
        SectorLog log = new SectorLog(disk, 1 << 16);
        for (String record : RECORDS) {
            append(log, record);
        }
        return log;
    }

    private static byte[] written(String... more) throws IOException {
        MemoryDisk disk = new MemoryDisk();
        SectorLog log = written(disk);
        for (String record : more) {
            append(log, record);
        }
        return disk.read().orElseThrow();
    }

    private static void append(SectorLog log, String record) throws IOException {
        byte[] bytes = record.getBytes(US_ASCII);
        if (!log.append(bytes)) {
            log.replace(bytes, 0);
        }
    }

    private static List<String> read(byte[] file) {
        List<String> records = new ArrayList<>();
        new SectorScan(file).replay((record, offset) -> records.add(new String(record, US_ASCII)));
        return records;
    }

    /** The offset of the damage; -1 if the file opens with all its records. */
    private static int damage(byte[] file) {
        try {
            assertThat(read(file)).isEqualTo(RECORDS);
            return -1;
        } catch (UnreadableException e) {
            assertThat(e.offset).isNotNegative();
            return e.offset;
        }
    }

    private static byte[] garbled(byte[] file, int from, int to) {
        byte[] copy = file.clone();
        byte[] garbage = new byte[to - from];
        new Random(from).nextBytes(garbage);
        System.arraycopy(garbage, 0, copy, from, garbage.length);
        return copy;
    }

    @Test
    void a_flipped_bit_is_an_error_with_its_sector_or_after_the_last_but_one_record_harmless() throws IOException {
        byte[] file = written();
        assertThat(damage(file)).isEqualTo(-1);

        // each byte of each header, and some of each payload
        for (int at = 0; at < file.length; at += at % 512 < 25 ? 1 : Math.min(162, 512 - at % 512)) {
            file[at] ^= (byte) (1 << at % 8);
            assertThat(damage(file)).isEqualTo(at < LAST ? at / 512 * 512 : -1);
            file[at] ^= (byte) (1 << at % 8);
        }
        assertThatThrownBy(() -> read(garbled(file, 600, 601)))
                .hasMessage("is damaged at offset 512: the checksum of a sector is wrong; move it away, and the"
                        + " process joins as a new one; do not put an older copy in its place");
    }

    @Test
    void an_append_changes_only_whole_blocks_that_held_no_record() throws IOException {
        byte[] before = written();
        for (int length : new int[] {0, 1, 488, 7 * 488, 7 * 488 + 1, 8 * 488, 15 * 488}) {
            byte[] after = written(text(length));
            int end = END + (length > 7 * 488 ? 2 : 1) * BLOCK;

            assertThat(Arrays.mismatch(before, after) / 512).isEqualTo(END / 512);
            assertThat(Arrays.equals(before, end, before.length, after, end, after.length))
                    .isTrue();
            assertThat(read(garbled(written(text(length), "next"), end, end + BLOCK)))
                    .hasSize(4)
                    .endsWith(text(length));
        }
    }

    @Test
    void a_torn_record_is_there_whole_or_not_at_all() throws IOException {
        for (int arriving = 0; arriving < 256; arriving++) {
            MemoryDisk disk = new MemoryDisk();
            SectorLog log = written(disk);
            AtomicInteger bits = new AtomicInteger(arriving);
            disk.fail(0, () -> bits.getAndUpdate(it -> it / 2) % 2 == 1);

            assertThatThrownBy(() -> append(log, text(1200))).isInstanceOf(IOException.class);

            List<String> expected = new ArrayList<>(RECORDS);
            // three sectors of data, five of parity
            if (Integer.bitCount(arriving % 8) + Math.min(1, arriving / 8) >= 3) {
                expected.add(text(1200));
            }
            assertThat(read(disk.read().orElseThrow())).isEqualTo(expected);
        }
    }

    @Test
    void a_power_cut_that_tears_a_write_and_garbles_one_of_its_blocks_loses_no_other_record() throws IOException {
        byte[] before = written();
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String record = text(random.nextInt(11_000));
            byte[] file = written(record);
            int blocks = (int) SectorLayout.room(2, record.length()) / BLOCK;
            int lost = seed % 5;
            for (int at = END; at < file.length; at += 512) {
                if (random.nextInt(4) < lost) {
                    System.arraycopy(before, at, file, at, 512);
                }
            }
            int block = END + random.nextInt(blocks) * BLOCK;
            int from = seed % 2 * random.nextInt(BLOCK);

            List<String> found = read(garbled(file, block + from, block + BLOCK));

            assertThat(found.subList(0, 3)).as("seed %d", seed).isEqualTo(RECORDS);
            assertThat(found.subList(3, found.size())).as("seed %d", seed).isIn(List.of(), List.of(record));
        }
    }

    @Test
    void garbage_that_one_write_cannot_explain_is_damage() throws IOException {
        assertThat(damage(garbled(written(), LAST - BLOCK, LAST))).isEqualTo(LAST - BLOCK);
        assertThat(damage(garbled(written(), LAST - BLOCK, END))).isEqualTo(LAST - BLOCK);
        assertThat(damage(garbled(written(), LAST + 512, END + 512))).isEqualTo(LAST + 512);
        assertThat(damage(garbled(written(), LAST, written().length))).isEqualTo(LAST);
    }

    @Test
    void zeros_are_damage_in_any_sector_and_in_any_tail() throws IOException {
        byte[] file = written();
        for (int at = 0; at < file.length; at += 512) {
            for (int end : new int[] {at + 512, file.length}) {
                byte[] zeroed = file.clone();
                Arrays.fill(zeroed, at, end, (byte) 0);

                assertThat(damage(zeroed)).isEqualTo(at);
            }
        }
    }

    @Test
    void a_lost_write_before_the_last_is_damage() throws IOException {
        byte[] file = written();
        System.arraycopy(file, END, file, LAST - BLOCK, BLOCK);

        assertThatThrownBy(() -> read(file)).hasMessageContaining("12288: a record is missing before later ones");
    }

    @Test
    void a_file_that_was_cut_or_extended_is_damaged() throws IOException {
        byte[] file = written();
        for (int length : new int[] {0, 100, 512, LAST, END, file.length - 1, file.length + BLOCK}) {
            assertThat(damage(Arrays.copyOf(file, length))).isEqualTo(length < 512 ? 0 : Math.min(length, file.length));
        }
    }

    @Test
    void a_file_has_the_bytes_of_its_twin_and_one_user_at_a_time(@TempDir Path folder) throws IOException {
        MemoryDisk twin = new MemoryDisk();
        Path own = folder.resolve("a/b");
        try (FileDisk disk = new FileDisk(own);
                FileDisk second = new FileDisk(own)) {
            for (SectorLog log : List.of(written(disk), written(twin))) {
                for (int i = 0; i < 30; i++) {
                    append(log, "\2record " + i);
                }
            }

            assertThatThrownBy(second::read)
                    .hasMessage("the journal " + own.resolve("journal")
                            + " is locked by a process that is running; stop that one first");
        }
        try (FileDisk disk = new FileDisk(own)) {
            assertThat(disk.read().orElseThrow()).isEqualTo(twin.read().orElseThrow());
        }
        assertThat(read(twin.read().orElseThrow())).endsWith("\2record 29").doesNotContain("\2record 0");
    }

    @Test
    void a_sound_sector_of_another_file_or_place_is_damage() throws IOException {
        MemoryDisk other = new MemoryDisk();
        SectorLog log = new SectorLog(other, 1 << 16);
        append(log, "\2" + "d".repeat(8000));
        byte[] foreign = written();
        byte[] misplaced = written();

        System.arraycopy(other.read().orElseThrow(), LAST, foreign, LAST, BLOCK);
        System.arraycopy(misplaced, LAST - BLOCK, misplaced, LAST, BLOCK);

        assertThatThrownBy(() -> read(foreign)).hasMessageContaining("at offset 16384: a sector is of another file");
        assertThatThrownBy(() -> read(misplaced)).hasMessageContaining("at offset 16384: a sector belongs elsewhere");
    }
}
