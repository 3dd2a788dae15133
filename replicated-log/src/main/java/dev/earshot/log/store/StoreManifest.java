package dev.earshot.log.store;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The manifest of a store: the file that names its owner, and the files that it must have.
 *
 * @param format 2 if stored states may end with aliases, which a release that reads only 1 would drop
 * @param secret a random number in the tags of blocks, so that no command can pass for a block
 * @param segments by file name, the offset up to which each is known to be synced
 * @param snapshots by the {@linkplain SnapshotStore key} of a log, the least slot that its snapshot must have
 */
record StoreManifest(
        int format,
        long disk,
        long secret,
        String member,
        Identity identity,
        SortedMap<String, Long> segments,
        SortedMap<String, Long> snapshots,
        SyncPointTable marks) {
    static final String FILE = "meta";
    static final String NEXT = "meta.next";
    private static final long MAGIC = 0x45617273_684c6f67L;
    private static final int FORMAT = 2;
    private static final int ENVELOPE = Long.BYTES + 2 * Integer.BYTES;
    private static final int LARGEST = 1 << 28;

    /** That of a new store. */
    static StoreManifest blank(String member, Identity identity, LongSupplier random) {
        long drawn = random.getAsLong();
        long disk = drawn == 0 ? 1 : drawn;
        return new StoreManifest(
                1,
                disk,
                random.getAsLong(),
                member,
                identity,
                new TreeMap<>(),
                new TreeMap<>(),
                new SyncPointTable(disk));
    }

    /** Reads the file, or refuses its format. */
    static StoreManifest read(StorageVolume volume) throws IOException {
        ByteBuffer bytes;
        try (StorageVolume.File file = volume.open(FILE)) {
            bytes = ByteBuffer.allocate((int) Math.min(file.size(), LARGEST));
            file.read(0, bytes);
        }
        int end = bytes.limit() - Integer.BYTES;
        if (bytes.limit() < ENVELOPE || bytes.getInt(end) != WalBlock.checksum(bytes, 0, end)) {
            throw new DamageException(volume, FILE, 0, "fails its checksum");
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.array(), 0, end));
        long magic = in.readLong();
        int format = in.readInt();
        if (magic != MAGIC || format < 1 || format > FORMAT) {
            throw refusal(
                    volume,
                    "has format " + format + ", and this Earshot reads formats 1 to " + FORMAT
                            + "; keep the folder, and use the release that wrote it or a later one");
        }
        String owner = in.readUTF();
        Identity identity;
        try {
            identity = Identity.read(in.readNBytes(in.readInt()));
        } catch (MalformedException e) {
            throw new DamageException(volume, FILE, 0, "is malformed: " + e.getMessage());
        }
        long disk = in.readLong();
        return new StoreManifest(
                format,
                disk,
                in.readLong(),
                owner,
                identity,
                readTable(in),
                readTable(in),
                SyncPointTable.read(disk, in));
    }

    /** A copy with the identity of the member that opens the store. Refuses another member, group or protocol. */
    StoreManifest claimedBy(StorageVolume volume, String name, Identity own) {
        if (!member.equals(name)) {
            throw refusal(
                    volume,
                    "belongs to the member '" + member + "', not to '" + name
                            + "'; give each member a folder of its own");
        }
        own.difference(identity).ifPresent(difference -> {
            throw refusal(volume, "was written for another group or algorithm (keep the folder): " + difference);
        });
        return new StoreManifest(format, disk, secret, member, own, segments, snapshots, marks);
    }

    /** A copy in the format that has aliases. */
    StoreManifest withAliases() {
        return new StoreManifest(FORMAT, disk, secret, member, identity, segments, snapshots, marks);
    }

    static RefusedException refusal(StorageVolume volume, String why) {
        return new RefusedException("the log store " + volume + " " + why);
    }

    /** Replaces the file, atomically and durably, by one with these tables. */
    void write(StorageVolume volume, SortedMap<String, Long> ends, SortedMap<String, Long> slots) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeLong(MAGIC);
        out.writeInt(format);
        out.writeUTF(member);
        out.writeInt(identity.bytes().length);
        out.write(identity.bytes());
        out.writeLong(disk);
        out.writeLong(secret);
        writeTable(ends, out);
        writeTable(slots, out);
        marks.write(out);
        out.writeInt(WalBlock.checksum(ByteBuffer.wrap(bytes.toByteArray()), 0, bytes.size()));
        volume.delete(NEXT);
        try (StorageVolume.File file = volume.create(NEXT)) {
            file.write(0, ByteBuffer.wrap(bytes.toByteArray()));
            file.force();
        }
        volume.rename(NEXT, FILE);
        volume.sync();
    }

    private static SortedMap<String, Long> readTable(DataInputStream in) throws IOException {
        SortedMap<String, Long> table = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            table.put(in.readUTF(), in.readLong());
        }
        return table;
    }

    private static void writeTable(SortedMap<String, Long> table, DataOutputStream out) throws IOException {
        out.writeInt(table.size());
        for (Map.Entry<String, Long> row : table.entrySet()) {
            out.writeUTF(row.getKey());
            out.writeLong(row.getValue());
        }
    }
}
