package dev.earshot.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.wire.InstanceBar;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** A journal of format 4 is read with its bar. The file is frozen: that of format 3 with a bar and two results. */
class FrozenBarTest {
    @Test
    void the_bar_is_read_and_outlasts_the_next_checkpoint() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("/journal/format-4.gz"))) {
            byte[] file = in.readAllBytes();
            disk.replace(file, file.length);
        }

        for (int start = 0; start < 2; start++) {
            JournalFile<?> journal = FrozenAliasesTest.open(disk);

            assertThat(disk.read().orElseThrow()[24]).isEqualTo((byte) (start == 0 ? 4 : 6));
            assertThat(InstanceBar.read(new ByteReader(journal.bar()), 1).of(0)).hasToString("up to 1, 5, 9");
            assertThat(journal.recovered(0).results()).isEqualTo(Map.of(5L, 50, 9L, 90));
            assertThat(journal.recovered(0).live()).containsOnlyKeys(1L);
            assertThat(journal.remarks())
                    .isEqualTo(start == 0 ? List.of("has migrated its journal from format 4 to 6") : List.of());
            journal.keep();
        }
    }
}
