package dev.earshot.log.store;

import static dev.earshot.log.store.Samples.IDENTITY;
import static dev.earshot.log.store.Samples.chosen;
import static dev.earshot.log.store.Samples.sync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A fault for each guard, in a store whose process died after three syncs of two pages each. */
class StoreDamageTest {
    private static final String FIRST = "segment-0000000000000001";
    private static final int PAGE = WalBlock.PAGE;
    private static final int LAST = 5 * PAGE;
    private static final String LOST = " has lost a block that was synced";

    private final SimulatedVolume volume = new SimulatedVolume(1);

    @BeforeEach
    void write() {
        DiskStore store = open();
        for (int slot = 1; slot <= 3; slot++) {
            sync(store, "a", chosen(slot, 5000));
        }
        volume.kill();
    }

    private DiskStore open() {
        return Samples.open(volume, 1 << 20);
    }

    private List<Long> recovered() {
        try (DiskStore store = open()) {
            return store.recover("a").stream().map(WalEntry::slot).toList();
        }
    }

    private byte[] read(String name) throws IOException {
        volume.lock();
        try (volume;
                StorageVolume.File file = volume.open(name)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
            return bytes.array();
        }
    }

    private void delete(String name) throws IOException {
        volume.lock();
        volume.delete(name);
        volume.close();
    }

    private void replace(String name, byte[] bytes) throws IOException {
        delete(name);
        volume.lock();
        volume.create(name).write(0, ByteBuffer.wrap(bytes));
        volume.close();
    }

    private void overwrite(String name, int offset, byte[] part) throws IOException {
        replace(name, ByteBuffer.wrap(read(name)).put(offset, part).array());
    }

    private void flip(String name, int offset) throws IOException {
        overwrite(name, offset, new byte[] {(byte) (read(name)[offset] ^ 1)});
    }

    private void removeSeal() throws IOException {
        overwrite(FIRST, LAST + 2 * PAGE, new byte[PAGE]);
    }

    private static String damage(String what) {
        return "the log store (simulated) is damaged: " + what + "; " + StoreRepairAdvice.REPLACE;
    }

    private void assertDamaged(String what) {
        long operations = volume.operations();
        assertThatThrownBy(this::open).isInstanceOf(UncheckedIOException.class).hasMessage(damage(what));
        assertThat(volume.operations()).as("changes of a refused store").isEqualTo(operations);
    }

    private void assertRefused(String member, Identity identity, String why) {
        assertThatThrownBy(() -> DiskStore.open(volume, member, identity, () -> 1, Runnable::run, () -> {}, 1 << 20))
                .isInstanceOf(RefusedException.class)
                .hasMessage("the log store (simulated) " + why);
    }

    @Test
    void a_flip_in_any_field_of_any_synced_block_is_damage_even_in_the_last() throws IOException {
        for (int block : new int[] {PAGE, 3 * PAGE, LAST}) {
            for (int offset : new int[] {0, 4, 12, 15, 16, 4999}) {
                flip(FIRST, block + offset);
                assertDamaged(FIRST + " at offset " + block + LOST);
                flip(FIRST, block + offset);
            }
        }
        assertThat(recovered()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void a_torn_block_is_cut_and_never_comes_back() throws IOException {
        removeSeal();
        byte[] whole = read(FIRST);
        overwrite(FIRST, LAST + PAGE, new byte[512]);

        assertThat(recovered()).containsExactly(1L, 2L);
        replace(FIRST, whole);
        assertThat(recovered()).containsExactly(1L, 2L);
    }

    @Test
    void a_block_whose_first_sector_did_not_persist_is_cut() throws IOException {
        removeSeal();
        overwrite(FIRST, LAST, new byte[512]);

        assertThat(recovered()).containsExactly(1L, 2L);
    }

    @Test
    void a_whole_block_without_a_seal_is_kept_in_another_place() throws IOException {
        removeSeal();

        assertThat(recovered()).containsExactly(1L, 2L, 3L);
        overwrite(FIRST, LAST, new byte[2 * PAGE]);
        assertThat(recovered()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void a_block_in_the_wrong_place_is_damage() throws IOException {
        overwrite(FIRST, 3 * PAGE, Arrays.copyOfRange(read(FIRST), PAGE, 3 * PAGE));

        assertDamaged(FIRST + " at offset " + 3 * PAGE + LOST);
    }

    @Test
    void a_write_that_the_disk_dropped_is_damage() throws IOException {
        String second = "segment-0000000000000002";
        DiskStore store = open();
        sync(store, "a", chosen(4, 1));
        ByteBuffer seal = ByteBuffer.allocate(PAGE);
        volume.open(second).read(2 * PAGE, seal);
        sync(store, "a", chosen(5, 1));
        volume.kill();
        overwrite(second, 2 * PAGE, seal.array());

        assertDamaged(second + " at offset " + 2 * PAGE + LOST);
    }

    @Test
    void the_end_of_a_closed_store_cannot_be_lost_unnoticed() throws IOException {
        String second = "segment-0000000000000002";
        try (DiskStore store = open()) {
            store.append("a", chosen(4, 1));
        }
        replace(second, Arrays.copyOf(read(second), PAGE));

        assertDamaged(second + " at offset " + PAGE + LOST);
    }

    @Test
    void any_missing_file_is_damage() throws IOException {
        try (DiskStore store = open()) {
            sync(store, "b", chosen(1, 1));
            Samples.snapshot(store, "a", 2, 10);
        }
        open().close();

        List<String> files =
                volume.list().stream().filter(StoreInspection::isOfStore).toList();
        assertThat(files).hasSize(5);
        for (String name : files) {
            byte[] bytes = read(name);
            delete(name);
            if (name.startsWith("snapshot")) {
                assertUnreadable(name + " is missing");
            } else {
                assertDamaged(name + " is missing");
            }
            replace(name, bytes);
        }
    }

    @Test
    void an_old_or_changed_meta_file_is_damage() throws IOException {
        byte[] old = read("meta");
        open().close();
        open().close();

        flip("meta", 11);
        assertDamaged("meta at offset 0 fails its checksum");
        replace("meta", new byte[0]);
        assertDamaged("meta at offset 0 fails its checksum");
        replace("meta", old);
        assertDamaged("meta is older than the segments");
    }

    @Test
    void a_malformed_entry_under_a_right_checksum_is_damage() throws IOException {
        ByteBuffer segment = ByteBuffer.wrap(read(FIRST)).put(PAGE + WalBlock.HEAD + 15, (byte) 9);
        int end = PAGE + WalBlock.HEAD + segment.getInt(PAGE + 12);
        replace(
                FIRST,
                segment.putInt(PAGE, WalBlock.checksum(segment, PAGE + 4, end)).array());

        assertDamaged(FIRST + " at offset 4096 has a malformed entry (an entry is of an unknown kind)");
    }

    @Test
    void a_changed_snapshot_is_damage_when_it_is_read() throws IOException {
        try (DiskStore store = open()) {
            Samples.snapshot(store, "a", 2, 2 * SnapshotFile.PIECE);
        }
        String name = volume.list().get(volume.list().size() - 1);
        byte[] whole = read(name);
        int stride = SnapshotFile.STRIDE;

        flip(name, stride + 7);
        assertUnreadable(name + " at offset " + stride + " fails its checksum");
        overwrite(name, stride, Arrays.copyOf(whole, stride));
        assertUnreadable(name + " at offset " + stride + " fails its checksum");
        replace(name, Arrays.copyOf(whole, 2 * stride));
        assertUnreadable(name + " at offset " + (2 * stride - 16) + " fails its checksum");
        replace(name, Arrays.copyOfRange(whole, stride, whole.length));
        assertUnreadable(name + " at offset " + stride + " states a size that differs from the file's");
        replace(name, new byte[3]);
        assertUnreadable(name + " at offset 0 is cut off");
    }

    private void assertUnreadable(String what) {
        try (DiskStore store = open()) {
            assertThatThrownBy(() -> Samples.latest(store, "a").content().readAllBytes())
                    .hasMessage(damage(what));
        }
    }

    @Test
    void the_store_of_another_member_or_protocol_is_refused_and_kept() {
        Identity other = Samples.identity("other");

        assertRefused("p1", IDENTITY, "belongs to the member 'p0', not to 'p1'; give each member a folder of its own");
        assertRefused(
                "p0",
                other,
                "was written for another group or algorithm (keep the folder): "
                        + other.difference(IDENTITY).orElseThrow());
        assertThat(recovered()).hasSize(3);
    }

    @Test
    void a_later_format_is_refused_as_such_whatever_files_it_has() throws IOException {
        ByteBuffer meta = ByteBuffer.wrap(read("meta")).putInt(8, 3);
        replace(
                "meta",
                meta.putInt(meta.limit() - 4, WalBlock.checksum(meta, 0, meta.limit() - 4))
                        .array());
        replace("index", new byte[1]);

        assertRefused(
                "p0",
                IDENTITY,
                "has format 3, and this Earshot reads formats 1 to 2; keep the folder, and use the release that wrote it or a"
                        + " later one");
    }

    @Test
    void a_foreign_file_is_refused_but_not_what_file_systems_add() throws IOException {
        replace("lost+found", new byte[0]);
        replace(".DS_Store", new byte[0]);
        open().close();
        replace("journal", new byte[0]);

        assertRefused("p0", IDENTITY, "has the foreign file 'journal'; give the store a folder of its own");
    }
}
