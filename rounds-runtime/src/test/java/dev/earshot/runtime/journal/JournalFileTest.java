package dev.earshot.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class JournalFileTest {
    private static final Protocol<ToyLastVoting<String>> TOY = Protocol.of(ToyLastVoting<String>::new);
    private static final Identity IDENTITY = Identity.of("g", 3, 1, TOY, String.class);

    private final MemoryDisk disk = new MemoryDisk();

    private JournalFile<ToyLastVoting<String>> open(Identity identity, Class<?> values) {
        return new JournalFile<>(
                disk,
                identity,
                ProcessContext.of(TOY, 3, Pid.of(1), RoundPolicy.timeout(Duration.ofSeconds(1))),
                JournalCodecs.of(TOY, values),
                100,
                32 << 10);
    }

    private JournalFile<ToyLastVoting<String>> open() {
        return open(IDENTITY, String.class);
    }

    private static void decide(JournalFile<?> file, long instance) {
        file.of(0).result(instance, 3, "result " + instance);
        file.of(0).ended(instance);
    }

    @Test
    void the_position_counts_syncs_across_checkpoints_and_starts() {
        JournalFile<?> file = open();
        for (int syncs = 0; syncs < 50; syncs++) {
            file = syncs % 20 == 0 ? open() : file;
            decide(file, syncs + 1);
            assertThat(file.position()).isEqualTo(syncs);
            assertThat(file.nextPosition()).isEqualTo(syncs + 1);

            assertThat(file.keep()).isTrue();
            assertThat(file.keep()).isFalse();

            assertThat(file.nextPosition()).isEqualTo(file.position()).isEqualTo(open().position());
            assertThat(file.openedAt()).isEqualTo(syncs / 20 * 20L);
            assertThat(disk.read().orElseThrow()).hasSizeLessThanOrEqualTo(32 << 10);
        }
        assertThat(open().recovered(0).results()).hasSize(50).containsEntry(50L, "result 50");
    }

    @Test
    void the_result_of_a_live_instance_keeps_its_age_across_checkpoints() {
        JournalFile<?> file = open();
        decide(file, 1);
        file.of(0).result(2, 3, "result 2");
        for (int instance = 3; instance <= 50; instance++) {
            decide(file, instance);
            file.keep();
        }

        JournalFile<?> reopened = open();
        decide(reopened, 2);

        assertThat(List.copyOf(reopened.recovered(0).results().keySet()))
                .hasSize(50)
                .isSorted();
    }

    @Test
    void a_lazy_note_waits_for_the_next_sync() {
        JournalFile<?> file = open();
        file.note(new byte[] {1});
        file.keep();

        file.noteLazily(new byte[5000]);
        assertThat(file.keep()).isFalse();
        assertThat(open().note()).containsExactly(1);
        decide(file, 1);
        file.keep();

        assertThat(open().note()).hasSize(5000);
    }

    @Test
    void the_operator_hears_of_a_dropped_write_and_of_a_rebuilt_record() {
        JournalFile<?> file = open();
        file.keep();
        decide(file, 1);
        file.keep();
        disk.flip(8 * 4096 + 200);

        assertThat(open().position()).isEqualTo(2);
        assertThat(open().recovered(0).results()).containsEntry(1L, "result 1");
        assertThat(open().remarks())
                .containsExactly("has rebuilt the last record of its journal, at offset 4096; unless the machine has"
                        + " crashed, check the disk");

        for (int sector = 1; sector < 8; sector++) {
            disk.flip(8 * (4096 + 512 * sector));
        }

        assertThat(open().position()).isEqualTo(1);
        assertThat(open().remarks()).containsExactly("has dropped an incomplete write at offset 4096 of its journal");
    }

    @Test
    void a_journal_of_a_later_format_is_not_called_damaged() throws IOException {
        ByteWriter later = new ByteWriter();
        later.writeByte(7);
        Codec.of(String.class).write("99.0.0", later);
        checkpoint(later.take());
        // only the first sector is the same in all formats
        disk.write(512, new byte[4096]);

        assertThatThrownBy(this::open)
                .isInstanceOf(RefusedException.class)
                .hasMessage("the journal in memory has format 7, written by Earshot 99.0.0, and this Earshot reads"
                        + " formats 1 to 6; keep the journal, and use that release or a later one");
    }

    @Test
    void neither_is_one_of_other_code() {
        JournalFile<?> file = open();
        decide(file, 1);
        file.keep();

        assertThatThrownBy(() -> open(IDENTITY, Integer.class))
                .isInstanceOf(RefusedException.class)
                .hasMessage("the journal in memory has the right checksums, but was written by other code: its record"
                        + " at offset 0 does not fit the states and results of these classes (a value has 14 bytes"
                        + " more than its type); keep the journal, and use the classes of p1 of 'g' (n=3,"
                        + " ToyLastVoting<String>)");
        assertThatThrownBy(() -> open(Identity.ofText(IDENTITY.text().replace("n=3", "n=5")), String.class))
                .hasMessageStartingWith(
                        "the journal in memory belongs to p1 of 'g' (n=3, ToyLastVoting<String>), and does not"
                                + " fit this process (keep the journal): n is `5` here and `3` there");
    }

    @Test
    void nor_one_whose_owner_cannot_be_read() throws IOException {
        checkpoint(new byte[] {2, 0, 0, 0});

        assertThatThrownBy(this::open)
                .hasMessageStartingWith("the journal in memory has the right checksums, but this Earshot cannot tell")
                .hasMessageEndingWith("keep the journal, and use the program that wrote it");
    }

    /** A reader of format 1 checks these sectors, sees the format, and stops before it can call the rest damaged. */
    @Test
    void a_checkpoint_begins_as_in_format_1() {
        open().keep();
        byte[] file = disk.read().orElseThrow();
        ByteBuffer view = ByteBuffer.wrap(file);

        assertThat(file[24]).isEqualTo((byte) 6);
        for (int at = 0; at < SectorLayout.room(1, view.getInt(16)); at += 512) {
            assertThat(new int[] {view.getInt(at), view.getInt(at + 4), view.getInt(at + 8), view.getInt(at + 12)})
                    .containsExactly(SectorLayout.checksum(file, at), at, file.length, 0);
        }
    }

    private void checkpoint(byte[] record) throws IOException {
        new SectorLog(disk, 0).replace(record, 0);
    }
}
