package dev.earshot.log.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.LogHost;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.SyncPoint;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a killed member in each format, and the identity that it had. They are never written again. */
class FrozenStoreTest {
    @Test
    void a_store_of_format_1_opens_whole() throws IOException {
        SimulatedVolume volume = new SimulatedVolume(1);
        Identity identity = unpack("format-1.zip", volume);
        LogBatch value = Samples.batch(3, 5000);

        try (DiskStore store = DiskStore.open(volume, "p0", identity, () -> 1, Runnable::run, () -> {}, 1 << 20);
                LogStore.Snapshot snapshot = Samples.latest(store, "Orders/\u20ac")) {
            assertThat(store.disk()).isEqualTo(42);
            assertThat(store.recover("idle")).containsExactly(Samples.FOUNDED);
            assertThat(Samples.texts(store.recover("Orders/\u20ac")))
                    .isEqualTo(Samples.texts(List.of(
                            Samples.voted(3, value, LogBatch.takeover("p1")),
                            new WalEntry.Chosen(3, value),
                            Samples.chosen(4, 9))));
            assertThat(snapshot.slot()).isEqualTo(2);
            assertThat(snapshot.content().readAllBytes()).isEqualTo(new byte[70_000]);
        }
    }

    @Test
    void marks_of_version_1_are_read_from_the_meta_file_and_from_entries() throws IOException {
        SimulatedVolume volume = new SimulatedVolume(1);
        Identity identity = unpack("marks-1.zip", volume);

        try (DiskStore store = DiskStore.open(volume, "p0", identity, () -> 1, Runnable::run, () -> {}, 1 << 20)) {
            long end = WriteAheadLog.position(2, 2 * WalBlock.PAGE);
            assertThat(store.marks().of(5)).isEqualTo(new SyncPoint(5, 6, 7));
            assertThat(store.marks().of(8)).isEqualTo(new SyncPoint(8, 9, 10));
            assertThat(store.marks().has(new SyncPoint(42, 43, end))).isTrue();
            assertThat(store.marks().has(new SyncPoint(42, 43, end + 1))).isFalse();
            assertThat(store.isCopy()).isTrue();
        }
    }

    @Test
    void a_store_of_format_2_opens_with_its_aliases() throws IOException {
        SimulatedVolume volume = new SimulatedVolume(1);
        Identity identity = unpack("format-2.zip", volume);
        var codecs = SlotProtocol.of(Protocol.of(AliasedVotes<LogBatch>::new)).codecs();

        try (DiskStore store = DiskStore.open(volume, "p0", identity, () -> 1, Runnable::run, () -> {}, 1 << 20)) {
            WalEntry.Voted voted = (WalEntry.Voted) store.recover("a").get(1);
            List<Object> lists = Arrays.stream(codecs.readState(voted.state(), voted.values()))
                    .filter(List.class::isInstance)
                    .toList();

            assertThat(lists.get(0)).isEqualTo(voted.values()).isSameAs(lists.get(1));
            assertThat(StoreManifest.read(volume).format()).isEqualTo(2);
        }
    }

    @Test
    void a_store_of_format_1_gets_format_2_before_it_takes_aliases() throws IOException {
        SimulatedVolume volume = new SimulatedVolume(1);
        Identity identity = unpack("format-1.zip", volume);

        try (DiskStore store = DiskStore.open(
                volume, "p0", identity, true, Founding.NEVER, () -> 1, Runnable::run, () -> {}, 1 << 20)) {
            assertThat(StoreManifest.read(volume).format()).isEqualTo(2);
            assertThat(store.recover("idle")).containsExactly(Samples.FOUNDED);
        }
    }

    @Test
    void only_a_protocol_with_mutable_fields_writes_format_2(@TempDir Path plain, @TempDir Path aliased)
            throws IOException {
        LogHost.builder().directory(plain).local(1).close();
        LogHost.builder()
                .protocol(AliasedVotes::new)
                .directory(aliased)
                .local(1)
                .close();

        assertThat(StoreManifest.read(StorageVolume.toRead(plain.resolve("p0"))).format())
                .isEqualTo(1);
        assertThat(StoreManifest.read(StorageVolume.toRead(aliased.resolve("p0")))
                        .format())
                .isEqualTo(2);
    }

    private static Identity unpack(String name, StorageVolume volume) throws IOException {
        volume.lock();
        try (volume;
                ZipInputStream zip =
                        new ZipInputStream(Objects.requireNonNull(FrozenStoreTest.class.getResourceAsStream(name)))) {
            assertThat(zip.getNextEntry()).hasToString("identity");
            Identity identity = Identity.read(zip.readAllBytes());
            for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
                volume.create(file.getName()).write(0, ByteBuffer.wrap(zip.readAllBytes()));
            }
            return identity;
        }
    }
}
