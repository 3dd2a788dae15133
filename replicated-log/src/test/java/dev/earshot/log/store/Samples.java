package dev.earshot.log.store;

import dev.earshot.log.data.Batch;
import dev.earshot.log.data.BatchFormat;
import dev.earshot.log.data.Chunk;
import dev.earshot.log.data.Config;
import dev.earshot.log.data.Part;
import dev.earshot.log.data.Seat;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.identity.Identity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/** Entries and snapshots whose content follows from their slot. */
final class Samples {
    static final Identity IDENTITY = identity("log");
    static final int SEGMENT = 16 << 10;
    static final Entry FOUNDED =
            new Entry.Founded(77, new Config(List.of(new Seat("p0", "localhost:1", 5, Seat.Role.VOTER)), "p0", 3));

    private Samples() {}

    static Identity identity(String group) {
        return Identity.of(group, 1, 1, SlotProtocol.standard().protocol(), Integer.class);
    }

    /** A store that syncs within the call of {@code sync}. */
    static DiskStore open(Volume volume, long segmentBytes) {
        return DiskStore.open(volume, "p0", IDENTITY, () -> 42, Runnable::run, () -> {}, segmentBytes);
    }

    static byte[] bytes(long seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    static Batch batch(long slot, int length) {
        Part chunk = Chunk.of(1, 2, slot, 0, Chunk.Kind.COMMAND, new byte[][] {bytes(slot, length)});
        return new Batch(slot, length, "p0", List.of(chunk));
    }

    static Entry voted(long slot, Batch... values) {
        return new Entry.Voted(slot, 2, bytes(slot, 5), List.of(values));
    }

    static Entry chosen(long slot, int length) {
        return new Entry.Chosen(slot, batch(slot, length));
    }

    static void sync(Store store, String log, Entry entry) {
        store.append(log, entry);
        store.sync();
    }

    static void snapshot(Store store, String log, long slot, int length) throws IOException {
        Store.Draft draft = store.draft(log, slot);
        draft.out().write(bytes(slot, length));
        draft.commit();
        store.trim(log, slot);
    }

    static Store.Snapshot latest(Store store, String log) {
        return Objects.requireNonNull(store.snapshot(log), log);
    }

    /** Entries as text that covers the content of their values, which {@link Batch#equals} does not. */
    static List<String> texts(List<Entry> entries) {
        return entries.stream().map(Samples::text).toList();
    }

    static String text(Entry entry) {
        if (entry instanceof Entry.Voted voted) {
            return "voted " + voted.slot() + " " + voted.round() + Arrays.toString(voted.state())
                    + voted.values().stream().map(Samples::text).toList();
        }
        return entry instanceof Entry.Chosen chosen
                ? "chosen " + chosen.slot() + " " + text(chosen.value())
                : entry.toString();
    }

    private static String text(Batch batch) {
        ByteBuffer bytes = ByteBuffer.allocate(BatchFormat.size(batch));
        BatchFormat.write(batch, bytes);
        return batch + ":" + Arrays.hashCode(bytes.array());
    }
}
