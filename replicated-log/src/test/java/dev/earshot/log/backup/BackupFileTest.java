package dev.earshot.log.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {
    private static final byte[] CONTENT = {1, 2, 3, 4};

    @TempDir
    Path folder;

    /** Two bytes of the snapshot of this slot. */
    private static byte[] piece(long slot, byte[] request) {
        CRC32C crc = new CRC32C();
        crc.update(CONTENT);
        return ByteBuffer.allocate(BackupSender.HEAD + 2)
                .putLong(slot)
                .putLong(CONTENT.length)
                .putInt((int) crc.getValue())
                .put(CONTENT, (int) ByteBuffer.wrap(request).getLong(8), 2)
                .array();
    }

    private Path saved() throws IOException {
        return BackupDownload.save("a", folder.resolve("a"), false, request -> piece(1, request))
                .path();
    }

    @Test
    void each_changed_byte_and_each_other_length_is_noticed() throws IOException {
        Path file = saved();
        byte[] whole = Files.readAllBytes(file);

        for (int i = 0; i < whole.length; i++) {
            byte[] flipped = whole.clone();
            flipped[i] ^= 4;
            for (byte[] bytes : List.of(flipped, Arrays.copyOf(whole, i))) {
                assertThatThrownBy(() -> BackupFile.read(Files.write(file, bytes)))
                        .isInstanceOf(i < 8 ? RefusedException.class : BackupFile.Damaged.class);
            }
        }
        assertThatThrownBy(() -> BackupFile.read(Files.write(file, Arrays.copyOf(whole, whole.length + 1))))
                .hasMessage(
                        "the backup " + file + " is damaged: its content has 5 bytes instead of 4; use another copy");
    }

    @Test
    void a_later_format_is_refused_as_such() throws IOException {
        Path file = saved();
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).putInt(8, 2);
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 0, bytes.limit() - 8);
        Files.write(file, bytes.putInt(bytes.limit() - 8, (int) crc.getValue()).array());

        assertThatThrownBy(() -> BackupFile.read(file))
                .hasMessage(
                        "the backup " + file
                                + " has format 2, and this Earshot reads format 1; use the release that wrote it or a later one");
    }

    @Test
    void a_download_begins_again_with_another_snapshot_and_a_failed_one_keeps_the_earlier_backup() throws IOException {
        Path file = saved();
        AtomicLong slot = new AtomicLong();

        BackupDownload.save("a", file, false, request -> piece(Math.min(slot.incrementAndGet(), 2), request));
        assertThatThrownBy(
                        () -> BackupDownload.save("a", file, false, request -> piece(slot.incrementAndGet(), request)))
                .hasMessage("the connection broke 8 times");

        assertThat(BackupFile.read(file).slot()).isEqualTo(2);
        assertThat(folder.toFile().list()).containsExactly("a");
    }

    @Test
    void no_other_file_is_replaced() throws IOException {
        Path file = Files.writeString(folder.resolve("a"), "name = production");

        assertThatThrownBy(this::saved).hasMessage(file + " exists, and is not a backup of a log; name another file");
    }

    @Test
    void a_later_or_damaged_backup_or_that_of_another_name_is_replaced_only_on_demand() throws IOException {
        Path file = saved();

        assertThatThrownBy(() -> BackupDownload.save("a", file, false, request -> piece(0, request)))
                .hasMessageContaining("is a backup up to slot 1 of a log that now ends at slot 0");
        assertThatThrownBy(() -> BackupDownload.save("b", file, false, request -> piece(2, request)))
                .hasMessageContaining("is the backup of another log");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 20));
        assertThatThrownBy(this::saved).hasMessageContaining("is a damaged backup");
        BackupDownload.save("b", file, true, request -> piece(0, request));

        assertThat(BackupFile.read(file).log()).isEqualTo("b");
        assertThat(folder.toFile().list()).containsExactly("a");
    }
}
