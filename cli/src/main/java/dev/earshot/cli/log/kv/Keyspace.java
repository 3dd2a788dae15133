package dev.earshot.cli.log.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.earshot.log.StateMachine.Snapshot;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The keys that live at the log's time. They are spread over copy-on-write buckets: a snapshot takes the list of
 * buckets, and the first write to a bucket after that copies it.
 */
final class Keyspace {
    /** The deadline of a key that does not expire. */
    static final long NEVER = Long.MAX_VALUE;

    private static final int VERSION = 1;
    private static final int BUCKET_BITS = 12;
    private static final int BUCKETS = 1 << BUCKET_BITS;
    /** About what the objects around a key and its value take. */
    private static final int OVERHEAD = 160;

    /** @param deadline the last millisecond in which the key lives */
    @SuppressWarnings("ArrayRecordComponent") // never changed, never compared
    record Entry(String key, byte[] value, long deadline, long hash) {}

    private final List<Map<String, Entry>> buckets = new ArrayList<>(Collections.nCopies(BUCKETS, Map.of()));
    /** The buckets that no snapshot shares. */
    private final BitSet owned = new BitSet(BUCKETS);

    private final TreeSet<Entry> expiring =
            new TreeSet<>(Comparator.comparingLong(Entry::deadline).thenComparing(Entry::key));
    private long now;
    private long size;
    private long bytes;
    private long digest;

    long now() {
        return now;
    }

    long size() {
        return size;
    }

    /** The sum of the entries' hashes. */
    long digest() {
        return digest;
    }

    long firstDeadline() {
        return expiring.isEmpty() ? NEVER : expiring.first().deadline();
    }

    KeyValueStore.Usage usage() {
        return new KeyValueStore.Usage(size, expiring.size(), bytes, firstDeadline());
    }

    /** Moves the time, and removes the keys that have expired. */
    void advance(long millis) {
        now = millis;
        while (firstDeadline() < now) {
            remove(expiring.first().key());
        }
    }

    @Nullable
    Entry get(String key) {
        return buckets.get(bucket(key)).get(key);
    }

    void put(String key, byte[] value, long deadline) {
        long hash = mix(mix(checksum(key.getBytes(ISO_8859_1)) << 32 | checksum(value)) + deadline);
        Entry entry = new Entry(key, value, deadline, hash);
        forget(writable(key).put(key, entry));
        count(entry, 1);
        if (deadline != NEVER) {
            expiring.add(entry);
        }
    }

    /** Whether the key was there. */
    boolean remove(String key) {
        return forget(writable(key).remove(key));
    }

    private boolean forget(@Nullable Entry entry) {
        if (entry == null) {
            return false;
        }
        count(entry, -1);
        if (entry.deadline() != NEVER) {
            expiring.remove(entry);
        }
        return true;
    }

    private void count(Entry entry, long sign) {
        size += sign;
        bytes += sign * (OVERHEAD + entry.key().length() + entry.value().length);
        digest += sign * entry.hash();
    }

    private Map<String, Entry> writable(String key) {
        int index = bucket(key);
        if (!owned.get(index)) {
            buckets.set(index, new HashMap<>(buckets.get(index)));
            owned.set(index);
        }
        return buckets.get(index);
    }

    private static int bucket(String key) {
        return (int) (mix(key.hashCode()) >>> (Long.SIZE - BUCKET_BITS));
    }

    private static long checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }

    /** The finaliser of SplitMix64. */
    private static long mix(long bits) {
        long z = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    /** Equal states give equal bytes. */
    Snapshot snapshot() {
        List<Map<String, Entry>> shared = List.copyOf(buckets);
        long time = now;
        long count = size;
        owned.clear();
        return stream -> {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
            out.writeByte(VERSION);
            out.writeLong(time);
            out.writeLong(count);
            for (Map<String, Entry> bucket : shared) {
                for (Entry entry : new TreeMap<>(bucket).values()) {
                    out.writeInt(entry.key().length());
                    out.write(entry.key().getBytes(ISO_8859_1));
                    out.writeInt(entry.value().length);
                    out.write(entry.value());
                    out.writeLong(entry.deadline());
                }
            }
            out.flush();
        };
    }

    /** Fills an empty keyspace from a snapshot. */
    void read(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream));
        CommandFormat.requireKnown("snapshot", in.readByte());
        now = in.readLong();
        for (long count = in.readLong(); count > 0; count--) {
            put(new String(bytes(in), ISO_8859_1), bytes(in), in.readLong());
        }
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > KeyValueStore.VALUE_BYTES) {
            throw new IOException("a snapshot of the key-value store has a key or value of " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }
}
