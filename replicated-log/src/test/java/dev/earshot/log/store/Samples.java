package dev.earshot.log.store;

import dev.earshot.log.data.BatchFormat;
import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.storage.StorageVolume;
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
    static final WalEntry FOUNDED = new WalEntry.Founded(
            77,
            new MembershipConfig(
                    List.of(new ConfiguredMember("p0", "localhost:1", 5, ConfiguredMember.Role.VOTER)), "p0", 3));

    private Samples() {}

    static Identity identity(String group) {
        return Identity.of(group, 1, 1, SlotProtocol.standard().protocol(), Integer.class);
    }

    /** A store that syncs within the call of {@code sync}. */
    static DiskStore open(StorageVolume volume, long segmentBytes) {
        return DiskStore.open(volume, "p0", IDENTITY, () -> 42, Runnable::run, () -> {}, segmentBytes);
    }

    static byte[] bytes(long seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    static LogBatch batch(long slot, int length) {
        BatchItem chunk = RequestChunk.of(1, 2, slot, 0, RequestChunk.Kind.COMMAND, new byte[][] {bytes(slot, length)});
        return new LogBatch(slot, length, "p0", List.of(chunk));
    }

    static WalEntry voted(long slot, LogBatch... values) {
        return new WalEntry.Voted(slot, 2, bytes(slot, 5), List.of(values));
    }

    static WalEntry chosen(long slot, int length) {
        return new WalEntry.Chosen(slot, batch(slot, length));
    }

    static void sync(LogStore store, String log, WalEntry entry) {
        store.append(log, entry);
        store.sync();
    }

    static void snapshot(LogStore store, String log, long slot, int length) throws IOException {
        LogStore.Draft draft = store.draft(log, slot);
        draft.out().write(bytes(slot, length));
        draft.commit();
        store.trim(log, slot);
    }

    static LogStore.Snapshot latest(LogStore store, String log) {
        return Objects.requireNonNull(store.snapshot(log), log);
    }

    /** Entries as text that covers the content of their values, which {@link LogBatch#equals} does not. */
    static List<String> texts(List<WalEntry> entries) {
        return entries.stream().map(Samples::text).toList();
    }

    static String text(WalEntry entry) {
        if (entry instanceof WalEntry.Voted voted) {
            return "voted " + voted.slot() + " " + voted.round() + Arrays.toString(voted.state())
                    + voted.values().stream().map(Samples::text).toList();
        }
        return entry instanceof WalEntry.Chosen chosen
                ? "chosen " + chosen.slot() + " " + text(chosen.value())
                : entry.toString();
    }

    private static String text(LogBatch batch) {
        ByteBuffer bytes = ByteBuffer.allocate(BatchFormat.size(batch));
        BatchFormat.write(batch, bytes);
        return batch + ":" + Arrays.hashCode(bytes.array());
    }
}
